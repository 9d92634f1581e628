/**
 * Creates links that open a run at a chosen event. The kernel runs in Node until a condition holds,
 * and the link points to exactly that event.
 */
import { Kernel } from '../../src/engine/kernel';
import type { Algorithm, Flight, NodeId, WorldView } from '../../src/engine/protocol';
import { assemble } from '../../src/scenario/assemble';
import { encodeLink } from '../../src/scenario/link';
import { versionsNow } from '../../src/scenario/versions';
import { loadWithWorkload } from '../../src/scenario/withWorkload';
import type { Versions, Scenario } from '../../src/scenario/types';

/** A position in a run, with a link to it. */
export interface Moment {
  readonly scenario: Scenario;
  /** The number of events handled so far. */
  readonly event: number;
  readonly us: number;
  readonly hash: string;
  /** The share link (`#s=...`) that opens at this event. */
  readonly fragment: string;
}

/** The state passed to a predicate after each event. */
export interface Instant {
  readonly us: number;
  readonly events: number;
  readonly world: WorldView;
  /** Computed on demand. */
  readonly flights: () => readonly Flight[];
  /** The messages in flight, excluding routine traffic. */
  readonly story: () => readonly Flight[];
}

/** Bounds the search for a moment. */
const MOST_EVENTS = 300_000;

async function algorithmOf(scenario: Scenario): Promise<Algorithm> {
  const algorithm = await loadWithWorkload(scenario.algorithm, scenario.workload?.kind);
  if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
  return algorithm;
}

function instantOf(kernel: Kernel, algorithm: Algorithm): Instant {
  const flights = (): readonly Flight[] => kernel.flights();
  return {
    us: kernel.us,
    events: kernel.events,
    world: kernel.view,
    flights,
    story: () => flights().filter(({ message }) => !algorithm.face.routine(message)),
  };
}

/**
 * Returns a share link to a scenario, and to one of its events if `at` is given. `made` overrides
 * the recorded versions.
 */
export async function linkTo(
  scenario: Scenario,
  at?: { readonly event: number; readonly hash: string },
  made?: Versions,
): Promise<string> {
  const algorithm = await algorithmOf(scenario);
  const link = encodeLink({ scenario, ...(at && { at }), made: made ?? versionsNow(algorithm) });
  if (!link.ok) throw new Error(`no link: ${JSON.stringify(link.problems)}`);
  return link.value;
}

/** Throws if the predicate never holds. */
export async function momentOf(
  scenario: Scenario,
  seen: (instant: Instant) => boolean,
): Promise<Moment> {
  const moment = await bestMoment(scenario, (instant) => Number(seen(instant)), 1);
  if (moment !== null) return moment;
  throw new Error(`the run of ${scenario.algorithm} never shows what was asked for`);
}

/**
 * Returns the first moment that reaches `targetScore`, or else the first with the highest score
 * before `untilUs`. Returns null if all scores are 0.
 */
export async function bestMoment(
  scenario: Scenario,
  score: (instant: Instant) => number,
  enough: number,
  untilUs = Infinity,
): Promise<Moment | null> {
  const spec = assemble(scenario, await algorithmOf(scenario));
  const kernel = new Kernel(spec);
  let best = { score: 0, event: 0, us: 0, hash: '' };
  while (kernel.events < MOST_EVENTS && best.score < enough && kernel.step()) {
    if (kernel.us > untilUs) break;
    const now = score(instantOf(kernel, spec.algorithm));
    if (now > best.score) {
      best = { score: now, event: kernel.events, us: kernel.us, hash: kernel.hash() };
    }
  }
  if (best.score === 0) return null;
  const { event, us, hash } = best;
  return { scenario, event, us, hash, fragment: await linkTo(scenario, { event, hash }) };
}

/** Returns the running nodes that believe they are the leader. */
export function believers(world: WorldView): readonly NodeId[] {
  return world.candidates.filter((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader === id;
  });
}
