/**
 * Simulates a scene in a separate session to find where it starts and ends and what happens in
 * between. All of the editor's suggestions are based on this preview.
 */
import type { Scene } from '../../../lessons';
import { loadRun, rehearse } from '../../../lessons';
import type { Missing } from '../../../lessons';
import type { Problem, Result, Scenario } from '../../../scenario/types';
import { loadProperties } from '../../../properties/registry';
import { createSession } from '../../../session/createSession';
import type { Playhead, Session } from '../../../session/types';
import { inSlices } from '../../lib/inSlices';

const SLICE_EVENTS = 1_000;
/**
 * How far past the scene's start to simulate. Equals the length of a scene with no explicit end.
 */
const LOOK_US = 10_000_000;
/** Events within this time after a new leader is established count as its consequences. */
const AFTER_US = 1_000_000;

export interface Ahead {
  readonly scenario: Scenario;
  /** Computed to some time after the scene's start. */
  readonly run: Session;
  readonly from: Playhead;
  /** Null if the scene's end condition is never met. */
  readonly until: Playhead | null;
  readonly missing: Missing | null;
}

/**
 * True once a leader was established after the last command, and the run has continued for
 * `SETTLE_US` since.
 */
function hasLeader({ facts, frontier, commands }: Session, from: Playhead | null): boolean {
  const fromUs = Math.max(from?.us ?? 0, ...commands.map(({ us }) => us));
  const toUs = frontier.us - AFTER_US;
  return facts.some(({ fact, us }) => fact === 'seated' && us >= fromUs && us <= toUs);
}

/** The fields of a scene that determine its run. */
export type Stretch = Pick<Scene, 'scenario' | 'from' | 'until'>;

/**
 * Computes a run up to `us` without moving its playhead. Stops early when `isWanted` returns false.
 */
export async function computeOn(run: Session, us: number, isWanted: () => boolean): Promise<void> {
  await inSlices(() => run.computeTo(us, SLICE_EVENTS) || run.ended !== null, isWanted);
}

/** Creates an unstarted session for a scene's scenario. */
export async function runOf(given: Scene['scenario']): Promise<Result<Session>> {
  const read = await loadRun(given, 'file');
  if (!read.ok) return read;
  const { scenario, algorithm } = read.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  return { ok: true, value: createSession(scenario, algorithm) };
}

/** Returns the scene's preview, or the validation errors if its scenario cannot be run. */
export async function playAhead(stretch: Stretch): Promise<Ahead | readonly Problem[]> {
  const { scenario: given, from, until } = stretch;
  const made = await runOf(given);
  if (!made.ok) return made.problems;
  const run = made.value;
  const { scenario, algorithm } = run;
  const scene: Scene = {
    title: '',
    scenario: given,
    ...(from && { from }),
    ...(until && { until }),
  };
  const rehearsal = rehearse({ scene, scenario, algorithm }, run);
  await inSlices(() => rehearsal.goOn());
  if (rehearsal.from === null) {
    const why = rehearsal.missing?.why ?? '';
    return [{ path: 'from', problem: why, hint: '' }];
  }
  const lookUs = rehearsal.from.us + LOOK_US;
  await inSlices(
    () =>
      hasLeader(run, rehearsal.from) || run.computeTo(lookUs, SLICE_EVENTS) || run.ended !== null,
  );
  const { from: opens, until: ends, missing } = rehearsal;
  return { scenario, run, from: opens, until: ends, missing };
}
