/** Divides a run into elections, each with its start, end, cost and result. `docs/reference/metrics.md` has the rules. */
import { choosesOrder, isIntervention } from '../engine/commands/commandTable';
import type { ElectionResult } from './electionResult';
import { readResult } from './electionResult';
import { countMessages, measureRun } from './measureAtPlayhead';
import type { Totals } from './metrics';
import type { RunRange } from './statusHistory';
import { RUN_START, getStatusAfter, listLeaderChanges } from './statusHistory';
import type { CommandRecord, Playhead, RecordedRunView, TraceView } from './types';

/** It ends where the next one starts, or at the position up to which the run is measured. */
export interface MeasuredElection extends RunRange {
  readonly cost: Totals;
  readonly result: ElectionResult;
}

/** Where a cluster has settled depends on its steps, which `narration` knows. */
export interface Settling {
  /** True if an outcome has between `from` and `to` events before it. */
  hasOutcome(from: number, to: number): boolean;
  isUnstable(position: Playhead): boolean;
}

const flights = new WeakMap<TraceView, { revision: number; known: Map<number, boolean> }>();

/** A message can be delayed or held for any time, so this reads all earlier ones, once for each event. */
function hasElectionMessageInFlight({ trace, revision }: RecordedRunView, event: number): boolean {
  if (flights.get(trace)?.revision !== revision) flights.set(trace, { revision, known: new Map() });
  const { known } = flights.get(trace)!;
  if (known.has(event)) return known.get(event)!;
  const isInFlight = (sent: number): boolean => {
    const { endedBy } = trace.sent(sent);
    return endedBy < 0 || endedBy >= event;
  };
  let sent = trace.countSendsBefore(event) - 1;
  while (sent >= 0 && !(trace.isElectionMessage(sent) && isInFlight(sent))) sent--;
  known.set(event, sent >= 0);
  return sent >= 0;
}

const getPosition = ({ outcome }: CommandRecord): Playhead => ({
  event: outcome!.event,
  us: outcome!.us,
});

/** Lists the interventions that have had an effect in the range, in order. */
export const listInterventions = (
  { commands }: RecordedRunView,
  { from, to }: RunRange,
): readonly CommandRecord[] =>
  commands
    .filter(({ command, outcome }) => outcome?.effect === 'done' && isIntervention(command))
    .filter(({ outcome }) => outcome!.event >= from.event && outcome!.event < to.event)
    .sort((a, b) => a.outcome!.event - b.outcome!.event);

/** Yields the positions before `to` at which no election is under way and something is done, the latest first. */
function* iterateOpenings(
  run: RecordedRunView,
  to: Playhead,
  settling: Settling,
): Generator<Playhead, void> {
  const all = listInterventions(run, { from: RUN_START, to });
  for (let at = all.length - 1; at >= 0; at--) {
    const { command } = all[at]!;
    const position = getPosition(all[at]!);
    const previous = at > 0 ? getPosition(all[at - 1]!) : RUN_START;
    // Whoever delivers the held messages of an election's winner is still playing that election.
    const isAtRest =
      !choosesOrder(command) &&
      command.do !== 'deliver' &&
      getStatusAfter(run.statusChanges, position.event).working !== null &&
      !hasElectionMessageInFlight(run, position.event);
    if (
      isAtRest ||
      (previous.us < position.us && settling.hasOutcome(previous.event + 1, position.event))
    )
      yield position;
  }
  yield RUN_START;
}

/** Returns the election that is under way, or was the last, after the events before `to`. */
export function measureElection(
  run: RecordedRunView,
  to: Playhead,
  settling: Settling,
): MeasuredElection {
  let from: Playhead | undefined;
  for (const earlier of iterateOpenings(run, to, settling)) {
    // Two crashes at once start one election, and not an empty one before it.
    const isApart =
      from !== undefined &&
      (earlier.us < from.us || countMessages(run, { from: earlier, to: from }).election.size > 0);
    if (isApart) break;
    from = earlier;
  }
  const range = { from: from!, to };
  const result: ElectionResult = settling.isUnstable(to)
    ? { kind: 'unstable', changes: listLeaderChanges(run.statusChanges, range).length }
    : readResult(run, to.event);
  return { ...range, cost: measureRun(run, range.from, to), result };
}
