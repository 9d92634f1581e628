/**
 * The cluster states that screenshots and layout tests use, for any algorithm and size: steady,
 * mid-election, partitioned, two leaders and crashed leader.
 */
import { loadAlgorithm } from '../../src/algorithms/registry';
import { selectAlgorithmVariant } from '../../src/engine/algorithmVariants';
import type { Command, InFlightMessage } from '../../src/engine/protocol';
import { supportsInitialState } from '../../src/scenario/editing/algorithmCompatibility';
import type { Scenario } from '../../src/scenario/types';
import type { MomentPredicateInput, RunMomentWithShareLink } from './runMomentShareLinks';
import { getSelfDeclaredLeaders, findHighestScoringMoment } from './runMomentShareLinks';
import {
  getCoordinationServiceTestSettings,
  getFirstLeaderDeadlineMs,
} from './serviceTestSettings';

const TEST_CLUSTER_STATES = ['rest', 'election', 'partitioned', 'two-leaders', 'crashed'] as const;

export type TestClusterStateName = (typeof TEST_CLUSTER_STATES)[number];

const crash = (atMs: number): Command => ({ atMs, do: 'crash', node: 'leader' });

/**
 * Creates a partition that puts the leader in the minority, together with up to two other nodes.
 */
function createPartition(atMs: number, nodes: number): Command {
  const others = Math.min(2, Math.max(0, Math.floor(nodes / 2) - 1));
  const side = ['leader' as const, ...Array.from({ length: others }, () => 'any' as const)];
  return { atMs, do: 'partition', groups: [side, ['rest']] };
}

function getCommandsForState(
  state: TestClusterStateName,
  atMs: number,
  nodes: number,
): readonly Command[] {
  if (state === 'rest') return [];
  return [
    state === 'partitioned' || state === 'two-leaders' ? createPartition(atMs, nodes) : crash(atMs),
  ];
}

/** Returns how far a message has traveled, from 0 to 1. */
function getFlightProgress(
  us: number,
  { sentUs, arrivesUs }: { sentUs: number; arrivesUs: number },
): number {
  return (us - sentUs) / Math.max(1, arrivesUs - sentUs);
}

/**
 * How much simulated time to search. Some algorithms take a long time to detect a failed leader.
 */
const SEARCH_LIMIT_US = 20_000_000;

/**
 * Scores how well a moment in a run illustrates the wanted cluster state. The search stops at a
 * score of `enough`.
 */
interface MomentScorer {
  readonly enough: number;
  score(instant: MomentPredicateInput): number;
}

function countMidFlight(us: number, list: readonly InFlightMessage[]): number {
  return list.filter((one) => getFlightProgress(us, one) > 0.3 && getFlightProgress(us, one) < 0.9)
    .length;
}

/**
 * Creates a scoring function that prefers moments when election messages are about halfway to their
 * receivers. At most three messages count.
 */
function createElectionScorer(nodes: number): MomentScorer {
  return {
    enough: Math.max(1, Math.min(3, nodes - 2)),
    score: ({ us, world, story }) =>
      world.leaderships.length === 0 ? countMidFlight(us, story()) : 0,
  };
}

const createPredicateScorer = (
  predicate: (instant: MomentPredicateInput) => boolean,
): MomentScorer => ({
  enough: 1,
  score: (instant) => Number(predicate(instant)),
});

function getScorer(state: TestClusterStateName, nodes: number): MomentScorer {
  switch (state) {
    case 'rest':
      return createPredicateScorer(
        ({ us, world, flights }) =>
          world.leaderships.length === 1 && countMidFlight(us, flights()) > 0,
      );
    case 'crashed':
      return createPredicateScorer(({ world }) => world.leaderships.length === 0);
    case 'election':
      return createElectionScorer(nodes);
    case 'partitioned':
      return createPredicateScorer(
        ({ us, world, flights }) => world.groups.length > 1 && countMidFlight(us, flights()) > 0,
      );
    case 'two-leaders':
      // Look for a moment when a new leader is established and the old leader still believes that
      // it leads.
      return createPredicateScorer(
        ({ world }) =>
          world.groups.length > 1 &&
          getSelfDeclaredLeaders(world).length > 1 &&
          world.leaderships.length > 0,
      );
  }
}

async function supportsInitialLeader(id: string, params: Scenario['params']): Promise<boolean> {
  const algorithm = await loadAlgorithm(id);
  return algorithm !== null && supportsInitialState(selectAlgorithmVariant(algorithm, params));
}

/**
 * Returns the first moment when the cluster is in the given state, or null if that never happens.
 * `nodes` must be at least 3. For an algorithm that elects only once, the first election is used.
 */
export async function tryFindMomentInClusterState(
  state: TestClusterStateName,
  algorithm: string,
  nodes: number,
  overrides: Partial<Scenario> = {},
): Promise<RunMomentWithShareLink | null> {
  const faultMs = getFirstLeaderDeadlineMs(algorithm);
  const extras = { ...getCoordinationServiceTestSettings(algorithm), ...overrides };
  const commands = getCommandsForState(state, faultMs, nodes);
  const plain: Scenario = { v: 2, algorithm, nodes, seed: '3', ...extras };
  const scenario: Scenario = {
    v: 2,
    algorithm,
    nodes,
    seed: '3',
    // Large clusters start with a leader already elected, because a first election among many nodes
    // behaves differently.
    ...(nodes > 9 &&
      (await supportsInitialLeader(algorithm, extras.params)) && {
        initial: { leader: `n${nodes}` },
      }),
    ...(commands.length > 0 && { commands }),
    ...extras,
  };
  const { score, enough } = getScorer(state, nodes);
  const scoreAfterFault = (instant: MomentPredicateInput): number =>
    instant.us < faultMs * 1000 ? 0 : score(instant);
  const found = await findHighestScoringMoment(scenario, scoreAfterFault, enough, SEARCH_LIMIT_US);
  if (found !== null || (state !== 'election' && state !== 'rest')) return found;
  return findHighestScoringMoment(plain, score, enough, SEARCH_LIMIT_US);
}

/** Returns the first moment in the given cluster state, and throws if the run never reaches it. */
export async function findMomentInClusterState(
  state: TestClusterStateName,
  algorithm: string,
  nodes: number,
  extras: Partial<Scenario> = {},
): Promise<RunMomentWithShareLink> {
  const moment = await tryFindMomentInClusterState(state, algorithm, nodes, extras);
  if (moment === null) throw new Error(`${algorithm} never comes to ${state}`);
  return moment;
}
