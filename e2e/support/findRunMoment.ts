/**
 * Creates links that open a run at a chosen event. The kernel runs in Node until a condition holds,
 * and the link points to exactly that event.
 */
import { Kernel } from '../../src/engine/kernel';
import type { Algorithm, InFlightMessage, NodeId, WorldView } from '../../src/engine/protocol';
import { buildRunSpec } from '../../src/scenario/buildRunSpec';
import { encodeShareLink } from '../../src/scenario/shareLink';
import { getCurrentVersions } from '../../src/scenario/simulatorVersions';
import { loadAlgorithmWithWorkload } from '../../src/scenario/loadWorkload';
import type { SimulatorVersions, Scenario } from '../../src/scenario/types';

/** A position in a run, with a link to it. */
export interface RunMoment {
  readonly scenario: Scenario;
  /** The number of events handled so far. */
  readonly event: number;
  readonly us: number;
  readonly hash: string;
  /** The share link (`#s=...`) that opens at this event. */
  readonly fragment: string;
}

/** The state passed to a predicate after each event. */
export interface MomentPredicateInput {
  readonly us: number;
  readonly events: number;
  readonly world: WorldView;
  /**
   * Returns the messages in flight. It is a function so that the list is computed only when needed.
   */
  readonly flights: () => readonly InFlightMessage[];
  /** The messages in flight, excluding routine traffic. */
  readonly story: () => readonly InFlightMessage[];
}

/** Bounds the search for a moment. */
const MAX_EVENTS = 300_000;

async function loadScenarioAlgorithm(scenario: Scenario): Promise<Algorithm> {
  const algorithm = await loadAlgorithmWithWorkload(scenario.algorithm, scenario.workload?.kind);
  if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
  return algorithm;
}

function getKernelState(kernel: Kernel, algorithm: Algorithm): MomentPredicateInput {
  const flights = (): readonly InFlightMessage[] => kernel.flights();
  return {
    us: kernel.us,
    events: kernel.events,
    world: kernel.view,
    flights,
    story: () => flights().filter(({ message }) => !algorithm.presentation.routine(message)),
  };
}

/**
 * Returns a share link to a scenario, and to one of its events if `at` is given. `made` overrides
 * the recorded versions.
 */
export async function createShareLink(
  scenario: Scenario,
  at?: { readonly event: number; readonly hash: string },
  made?: SimulatorVersions,
): Promise<string> {
  const algorithm = await loadScenarioAlgorithm(scenario);
  const link = encodeShareLink({
    scenario,
    ...(at && { at }),
    made: made ?? getCurrentVersions(algorithm),
  });
  if (!link.ok) throw new Error(`no link: ${JSON.stringify(link.problems)}`);
  return link.value;
}

/** Throws if the predicate never holds. */
export async function findFirstMatchingMoment(
  scenario: Scenario,
  predicate: (state: MomentPredicateInput) => boolean,
): Promise<RunMoment> {
  const moment = await findHighestScoringMoment(scenario, (state) => Number(predicate(state)), 1);
  if (moment !== null) return moment;
  throw new Error(`the run of ${scenario.algorithm} never shows what was asked for`);
}

/**
 * Returns the first moment that reaches `targetScore`, or else the first with the highest score
 * before `untilUs`. Returns null if all scores are 0.
 */
export async function findHighestScoringMoment(
  scenario: Scenario,
  score: (state: MomentPredicateInput) => number,
  targetScore: number,
  untilUs = Infinity,
): Promise<RunMoment | null> {
  const spec = buildRunSpec(scenario, await loadScenarioAlgorithm(scenario));
  const kernel = new Kernel(spec);
  let best = { score: 0, event: 0, us: 0, hash: '' };
  while (kernel.events < MAX_EVENTS && best.score < targetScore && kernel.step()) {
    if (kernel.us > untilUs) break;
    const now = score(getKernelState(kernel, spec.algorithm));
    if (now > best.score) {
      best = { score: now, event: kernel.events, us: kernel.us, hash: kernel.hash() };
    }
  }
  if (best.score === 0) return null;
  const { event, us, hash } = best;
  return { scenario, event, us, hash, fragment: await createShareLink(scenario, { event, hash }) };
}

/** Returns the running nodes that believe they are the leader. */
export function getSelfDeclaredLeaders(world: WorldView): readonly NodeId[] {
  return world.candidates.filter((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader === id;
  });
}
