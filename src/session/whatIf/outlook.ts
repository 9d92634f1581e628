/** Simulates ahead to see how a run would go on without another command, and names the phases. */
import type { Command, Micros, NodeId } from '../../engine/protocol';
import { RUN_START, findOutageStart, getStatusAfter } from '../../measure/statusHistory';
import { MAX_TIME_MS } from '../../scenario/limits';
import { createSession } from '../createSession';
import { getSettleUs } from '../settleTime';
import type { Playhead, Session } from '../types';
import type { OriginalRun } from './types';

const EVENTS_PER_SLICE = 200;
/** A cluster that finds no lasting leader is followed for this many settle times, or events. */
const PATIENCE = { settleTimes: 8, events: 30_000 };

export interface Outlook {
  readonly run: Session;
  /** The node that the next election makes the leader. */
  readonly winner: NodeId | null;
  /**
   * The events at which the phases begin: the last command, the first election message, the winner's
   * first one, its claim, and the end of the election. A phase that does not occur is empty.
   */
  readonly marks: readonly [Playhead, Playhead, Playhead, Playhead, Playhead];
}

/** Has no property checks, which would take most of its time. */
export const createCopy = ({ scenario, algorithm }: OriginalRun): Session =>
  createSession(scenario, algorithm, 0, () => []);

export function* simulateTo(run: Session, us: Micros): Generator<void, void> {
  while (!run.computeTo(us, EVENTS_PER_SLICE)) yield;
}

export function* seek(run: Session, { event, us }: Playhead): Generator<void, void> {
  yield* simulateTo(run, us);
  run.seekEvent(event);
  run.advanceTo(us, 0);
}

/** Simulates up to the last command, and returns its event. Without one, that is -1. */
export function* simulateCommands(run: Session): Generator<void, Playhead> {
  yield* simulateTo(run, Math.max(0, ...run.commands.map(({ us }) => us)));
  const last = run.commands
    .map(({ outcome }) => outcome ?? RUN_START)
    .toSorted((a, b) => a.event - b.event);
  return last.at(-1) ?? { event: -1, us: 0 };
}

/** `next` is the command that will follow. While a script lasts, textbook timing suspends no timer. */
export function* lookAhead(
  { scenario: { untilMs: _, ...scenario }, algorithm }: OriginalRun,
  next?: Command,
): Generator<void, Outlook> {
  const branch = next?.origin === 'hand' ? {} : { branch: { scriptEndMs: MAX_TIME_MS } };
  const run = createCopy({ scenario: { ...scenario, ...branch }, algorithm });
  const start = yield* simulateCommands(run);
  const { trace, statusChanges } = run;
  const settleUs = getSettleUs(run);
  const { handoverUs = 0 } = algorithm.presentation.periods(run.params);
  const limitUs = start.us + PATIENCE.settleTimes * settleUs + handoverUs;
  const getChange = (): Playhead =>
    statusChanges.findLast((one) => one.event > start.event) ?? start;
  const listLeaders = (events = trace.length): readonly NodeId[] => {
    const { working, conflicting } = getStatusAfter(statusChanges, events);
    return [...conflicting, working ?? []].flat();
  };
  const getEndUs = (): Micros =>
    listLeaders().length === 0 ? limitUs : Math.min(limitUs, getChange().us + settleUs);
  const maxEvents = trace.length + PATIENCE.events;
  while (run.ended === null && run.frontier.us < getEndUs() && trace.length < maxEvents) {
    run.computeTo(Math.min(getEndUs(), run.frontier.us + settleUs), EVENTS_PER_SLICE);
    yield;
  }

  const from = findOutageStart(statusChanges, { ...start, event: start.event + 1 }) ?? start;
  const findSend = (sender?: NodeId): Playhead | undefined => {
    for (let at = trace.countSendsBefore(Math.max(0, from.event)); at < trace.sends; at++) {
      const sent = trace.isElectionMessage(at) ? trace.sent(at) : null;
      if (sent && sent.from === (sender ?? sent.from))
        return { event: sent.sentBy, us: sent.sentUs };
    }
    return undefined;
  };
  const noticed = findSend();
  const failedUs = Math.max(start.us, noticed?.us ?? 0) + settleUs;
  const end =
    listLeaders().length > 0 ? getChange() : { event: trace.countAt(failedUs), us: failedUs };
  const winner = listLeaders().findLast((id) => !listLeaders(start.event + 1).includes(id)) ?? null;
  const claim = run.facts.findLast(
    (one) => one.fact === 'belief' && one.node === winner && one.event <= end.event,
  );
  const clamp = (mark: Playhead | undefined, last: Playhead): Playhead =>
    mark === undefined || mark.event > last.event ? last : mark.event < start.event ? start : mark;
  const claimed = clamp(claim, end);
  const stood = clamp(winner === null ? undefined : findSend(winner), claimed);
  return { run, winner, marks: [start, clamp(noticed, stood), stood, claimed, end] };
}
