/**
 * The run of a scene, played ahead on a session of its own: where the scene opens and ends, and what happens until then.
 * Everything that the page proposes to whoever writes comes from it.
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
/** So much after the scene has opened is looked at, us: as long as a scene goes on that names no end. */
const LOOK_US = 10_000_000;
/** What follows a new leader within this time comes of it, us. */
const AFTER_US = 1_000_000;

export interface Ahead {
  readonly scenario: Scenario;
  /** Computed until a while after the scene has opened. */
  readonly run: Session;
  readonly from: Playhead;
  /** Null: it never comes to what it waits for. */
  readonly until: Playhead | null;
  readonly missing: Missing | null;
}

/** True once somebody has become the leader after all that is done, and what comes of it was seen. */
function hasLeader({ facts, frontier, commands }: Session, from: Playhead | null): boolean {
  const fromUs = Math.max(from?.us ?? 0, ...commands.map(({ us }) => us));
  const toUs = frontier.us - AFTER_US;
  return facts.some(({ fact, us }) => fact === 'seated' && us >= fromUs && us <= toUs);
}

/** What of a scene decides its run. */
export type Stretch = Pick<Scene, 'scenario' | 'from' | 'until'>;

/** Computes a run on to an instant, without moving its playhead. `isWanted`: false once nobody waits for it. */
export async function computeOn(run: Session, us: number, isWanted: () => boolean): Promise<void> {
  await inSlices(() => run.computeTo(us, SLICE_EVENTS) || run.ended !== null, isWanted);
}

/** The run of a scene, not begun. */
export async function runOf(given: Scene['scenario']): Promise<Result<Session>> {
  const read = await loadRun(given, 'file');
  if (!read.ok) return read;
  const { scenario, algorithm } = read.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  return { ok: true, value: createSession(scenario, algorithm) };
}

/** Plays a scene ahead; the problems of its scenario if it has no run. */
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
