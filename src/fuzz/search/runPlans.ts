/**
 * Plans for single runs. A plan says how the cluster starts and which moves follow. It places each
 * move by counting notable events, because a fault at a random time rarely hits an election.
 */
import {
  supportsClientRequests,
  supportsInitialState,
} from '../../scenario/algorithmCompatibility';
import { getCandidatePriorities } from '../../scenario/expandNodeList';
import type { Command, Scenario } from '../../scenario/types';
import type { FuzzTrialRandom } from '../trialRandom';
import { MOVES, listAllowedMoves } from './searchMoves';
import type { Move } from './searchMoves';
import type { SearchCluster, SearchSpace } from './searchSpace';

export interface PlannedMove {
  readonly move: Move;
  /**
   * The number of notable events to wait for, or `leader` to wait until a node declares itself the
   * leader. The wait also ends once nothing notable has happened for `patience` units.
   */
  readonly after: number | 'leader';
  readonly patience: number;
  /** The node to act on: the one that handled the last notable event, a leader, or any. */
  readonly target: 'actor' | 'leader' | 'any';
}

export interface RunPlan {
  readonly cluster: SearchCluster;
  /** The cluster with its seed, its starting state and the commands at 0 ms. */
  readonly start: Scenario;
  readonly moves: readonly PlannedMove[];
  readonly unitMs: number;
}

/** `tie`: two nodes time out together. `led`: there is a leader. `given`: as in the user's scenario. */
const STARTS = ['tie', 'led', 'given'] as const;
type Start = (typeof STARTS)[number];

/** The systematic search places its faults at this many of a run's first notable events. */
const EARLY_EVENTS = 12;
/** A prime, so that stepping by it visits every pair of faults once, in a scattered order. */
const PAIR_STRIDE = 7919;
const MAX_RANDOM_MOVES = 10;
const UNTIL_QUIET = Infinity;

export const pickRunSeed = (random: FuzzTrialRandom): string => String(random.integer(1, 9999));

function buildStart(
  { algorithm }: SearchSpace,
  { scenario, candidates }: SearchCluster,
  start: Start,
  random: FuzzTrialRandom,
): Scenario {
  const given = { ...scenario, seed: pickRunSeed(random) };
  const { initial: _initial, ...fresh } = given;
  if (start === 'tie') {
    const timeouts: Command = { atMs: 0, do: 'timeout', node: random.subset(candidates, 2) };
    return { ...fresh, commands: [timeouts] };
  }
  if (start === 'given') return given;
  if (!supportsInitialState(algorithm)) return fresh;
  const priorities = getCandidatePriorities(scenario.nodes);
  const leader = candidates[priorities.indexOf(Math.max(...priorities))];
  return { ...fresh, ...(leader !== undefined && { initial: { leader } }) };
}

/** Prefers the smallest cluster, where runs are cheap and counterexamples are short. */
export function pickCluster({ clusters }: SearchSpace, random: FuzzTrialRandom): SearchCluster {
  return random.pick(random.chance(1, 2) ? clusters.slice(0, 1) : clusters);
}

/** Splits a number into digits with the given bases, least significant first. */
function toDigits(value: number, bases: readonly number[]): readonly number[] {
  let rest = value;
  return bases.map((base) => {
    const digit = rest % base;
    rest = Math.floor(rest / base);
    return digit;
  });
}

/**
 * Returns the systematic plan with this index. For each starting state, the plans first try every
 * move at each early event, and then pairs of moves.
 */
export function createSystematicPlan(
  space: SearchSpace,
  index: number,
  random: FuzzTrialRandom,
): RunPlan {
  const allowed = listAllowedMoves(space);
  const single = [allowed.length, EARLY_EVENTS];
  const singles = allowed.length * EARLY_EVENTS;
  const start = STARTS[index % STARTS.length] as Start;
  const number = Math.floor(index / STARTS.length);
  const digits =
    number < singles
      ? toDigits(number, single)
      : toDigits(number * PAIR_STRIDE, [...single, ...single]);
  const moves: PlannedMove[] = [];
  // A cluster with a leader is idle until a client gives it work.
  if (start === 'led' && supportsClientRequests(space.algorithm)) {
    moves.push({ move: MOVES.request, after: UNTIL_QUIET, patience: 0.2, target: 'leader' });
  }
  for (let at = 0; at < digits.length; at += 2) {
    const move = allowed[digits[at] as number] as Move;
    const target = start === 'led' && random.chance(1, 2) ? 'leader' : 'actor';
    moves.push({ move, after: (digits[at + 1] as number) + 1, patience: 1.2, target });
  }
  const cluster = pickCluster(space, random);
  const unitMs = space.detectionMs;
  return { cluster, start: buildStart(space, cluster, start, random), moves, unitMs };
}

/** Returns a longer plan that draws its moves from a random subset, as swarm testing does. */
export function createRandomPlan(space: SearchSpace, random: FuzzTrialRandom): RunPlan {
  const isManualAllowed = random.chance(2, 3);
  const allowed = listAllowedMoves(space).filter(({ isManual }) => isManualAllowed || !isManual);
  const enabled = allowed.length === 0 ? [] : [...random.some(allowed, 5)];
  // Logs differ only if clients write between the faults.
  if (allowed.includes(MOVES.request) && random.chance(2, 3)) {
    enabled.push(...enabled.filter((_, index) => index % 2 === 0).map(() => MOVES.request));
  }
  const count = enabled.length === 0 ? 0 : random.integer(2, MAX_RANDOM_MOVES);
  const moves = Array.from({ length: count }, (): PlannedMove => ({
    move: random.pick(enabled),
    after: random.pick([0, 1, random.integer(1, 4), random.integer(1, 10), 'leader', UNTIL_QUIET]),
    patience: random.pick([0.2, 1.2, 1.2]),
    target: random.pick(['actor', 'actor', 'leader', 'any']),
  }));
  const cluster = pickCluster(space, random);
  return {
    cluster,
    start: buildStart(space, cluster, random.pick(STARTS), random),
    moves,
    unitMs: random.chance(1, 4) ? space.longestMs : space.detectionMs,
  };
}
