/**
 * Plans for single runs. A plan says how the cluster starts and which moves follow. It places each
 * move by counting notable events, because a fault at a random time rarely hits an election.
 */
import {
  supportsClientRequests,
  supportsInitialState,
} from '../../scenario/editing/algorithmCompatibility';
import { getCandidatePriorities } from '../../scenario/expandNodeList';
import type { Command, NodeId } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import type { FuzzTrialRandom } from '../trialRandom';
import { MOVES, NO_MOVE, isMoveAllowed, listAllowedMoves } from './searchMoves';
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
  /** The node to act on: the one that handled the last notable event, the newest leader, or any. */
  readonly target: 'actor' | 'leader' | 'any';
  /** If set, only the events of this node count, and the move acts on it. */
  readonly victim?: NodeId;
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
const EARLY_EVENTS = 10;
/** A prime, so that stepping by it visits every placement of faults once, in a scattered order. */
const STRIDE = 7919;
const MAX_RANDOM_MOVES = 8;
const MAX_FAILOVERS = 5;
const MAX_REPEATS = 6;
const UNTIL_QUIET = Infinity;

export const pickRunSeed = (random: FuzzTrialRandom): string => String(random.integer(1, 9999));

function buildStart(
  { algorithm, forcesTimeouts }: SearchSpace,
  { scenario, candidates }: SearchCluster,
  start: Start,
  random: FuzzTrialRandom,
): Scenario {
  const given = { ...scenario, seed: pickRunSeed(random) };
  const { initial: _initial, commands: _commands, ...fresh } = given;
  if (start === 'tie') {
    const timeouts: Command = { atMs: 0, do: 'timeout', node: random.subset(candidates, 2) };
    return forcesTimeouts ? { ...fresh, commands: [timeouts] } : fresh;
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
  const digits = toDigits(number * STRIDE, number < singles ? single : [...single, ...single]);
  const moves: PlannedMove[] = [];
  // A cluster with a leader is idle until a client gives it work.
  if (start === 'led' && supportsClientRequests(space.algorithm)) {
    moves.push({ move: MOVES.request, after: UNTIL_QUIET, patience: 0.2, target: 'leader' });
  }
  for (let at = 0; at < digits.length; at += 2) {
    const move = allowed[digits[at] as number] as Move;
    const target = start === 'led' && random.chance(1, 2) ? 'leader' : 'actor';
    moves.push({ move, after: digits[at + 1] as number, patience: 1.2, target });
  }
  const cluster = pickCluster(space, random);
  const unitMs = space.detectionMs;
  return { cluster, start: buildStart(space, cluster, start, random), moves, unitMs };
}

/** Picks one of the moves that is allowed, or null if none is. */
function pickAllowed(
  space: SearchSpace,
  moves: readonly Move[],
  random: FuzzTrialRandom,
): Move | null {
  const allowed = moves.filter((move) => isMoveAllowed(space, move));
  return allowed.length === 0 ? null : random.pick(allowed);
}

/** Returns a plan in which one node suffers the same fault after each of its early events. */
export function createFlakyNodePlan(space: SearchSpace, random: FuzzTrialRandom): RunPlan {
  const { reboot, duplicate, drop, delay } = MOVES;
  const move = pickAllowed(space, [reboot, reboot, duplicate, duplicate, drop, delay], random);
  if (move === null) return createRandomPlan(space, random);
  const cluster = random.pick(space.clusters);
  const start = buildStart(space, cluster, random.pick(['tie', 'tie', 'given']), random);
  // A node that starts no election is a voter, whose answers decide the outcome.
  const rivals =
    start.commands?.flatMap((command) => ('node' in command ? command.node : [])) ?? [];
  const voters = cluster.allNodes.filter((id) => !rivals.includes(id));
  const victim = random.pick(voters.length > 0 ? voters : cluster.allNodes);
  // Duplication loses no message, so an election still finishes if it affects every node.
  const isEverywhere = move === duplicate && random.chance(3, 4);
  const planned: PlannedMove = {
    move,
    after: 1,
    patience: 0.2,
    target: 'actor',
    ...(!isEverywhere && { victim }),
  };
  const length = isEverywhere ? 2 * cluster.allNodes.length : random.integer(1, MAX_REPEATS);
  const moves = Array.from({ length }, () => planned);
  return { cluster, start, moves, unitMs: space.detectionMs };
}

/**
 * Returns a plan that removes one leader after another. Each either has time to do its work, or
 * is removed as soon as it is elected and is left with a request that it cannot complete.
 */
export function createFailoverPlan(space: SearchSpace, random: FuzzTrialRandom): RunPlan {
  const { depose, outage, pause, request } = MOVES;
  const move = pickAllowed(space, [depose, depose, depose, depose, outage, pause], random);
  if (move === null) return createRandomPlan(space, random);
  const hasRequests = isMoveAllowed(space, request);
  const atOnce = { after: 0, patience: 0, target: 'leader' } as const;
  const moves: PlannedMove[] = [];
  // A lease fails only if the clocks have drifted before its holder is cut off.
  const drift = pickAllowed(space, [MOVES.drift, MOVES.oppositeDrift], random);
  if (drift !== null && random.chance(1, 5)) {
    moves.push({ move: drift, after: 'leader', patience: 2, target: 'leader' });
    moves.push({ move, after: UNTIL_QUIET, patience: 0.3, target: 'leader' });
  }
  for (let left = random.integer(1, MAX_FAILOVERS); left > 0; left--) {
    const isInterrupted = random.chance(3, 5);
    const isRequested = hasRequests && random.chance(isInterrupted ? 4 : 1, 5);
    moves.push({
      move: isRequested ? request : NO_MOVE,
      after: 'leader',
      patience: 2,
      target: 'leader',
    });
    const after = random.pick([UNTIL_QUIET, UNTIL_QUIET, random.integer(1, 6)]);
    moves.push(
      isInterrupted ? { move, ...atOnce } : { move, after, patience: 0.3, target: 'leader' },
    );
  }
  const cluster = pickCluster(space, random);
  const start = buildStart(space, cluster, random.pick(['led', 'led', 'given']), random);
  return { cluster, start, moves, unitMs: space.detectionMs };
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
