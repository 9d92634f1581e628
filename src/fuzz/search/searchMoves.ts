/**
 * The moves of the search. A move turns a moment of a running simulation into a few commands, such
 * as "restart the node that has just sent a message".
 */
import type {
  CommandAction,
  InFlightMessage,
  NetworkLinkSettings,
  NodeId,
  WorldView,
} from '../../engine/protocol';
import { hasEdge } from '../../lib/graphs/graphSearch';
import { supportsClientRequests } from '../../scenario/editing/algorithmCompatibility';
import { usesNetworkConnections } from '../../scenario/algorithmFaultTraits';
import { DEFAULT_NETWORK_DELAY_MS, DEFAULT_DISK_WRITE_MS } from '../../scenario/defaultSettings';
import { MAX_CLOCK_DRIFT_PPM } from '../../scenario/limits';
import type { FuzzTrialRandom } from '../trialRandom';
import type { SearchFault } from './searchFaults';
import type { SearchCluster, SearchSpace } from './searchSpace';

export interface MoveContext {
  readonly space: SearchSpace;
  readonly cluster: SearchCluster;
  readonly random: FuzzTrialRandom;
  readonly world: WorldView;
  /** The node to act on. */
  readonly node: NodeId;
  /** The messages to choose from, for a move that acts on one. */
  readonly listMessages: () => readonly InFlightMessage[];
  /** The unit of this run's durations. */
  readonly unitMs: number;
}

export interface MoveEffect {
  readonly now: readonly CommandAction[];
  /** The command that ends the fault. */
  readonly undo?: CommandAction;
  /** When to end the fault. If absent, it lasts until the cluster is repaired. */
  readonly undoAfterMs?: number;
}

export interface Move {
  /** The fault that must be allowed. Null for scheduling and client requests. */
  readonly fault: SearchFault | null;
  /** True if the move counts as manual scheduling, which rules out expected violations. */
  readonly isManual?: true;
  readonly isApplicable?: (space: SearchSpace) => boolean;
  readonly play: (context: MoveContext) => MoveEffect;
}

const NO_EFFECT: MoveEffect = { now: [] };

/** Picks a duration that is well below, near or well above the time to detect a failure. */
function pickDurationMs({ random, unitMs }: MoveContext): number {
  return Math.ceil(random.ms(0.5, 1) * unitMs * random.pick([0.2, 1, 1.5, 3]));
}

/** Ends the fault after a while, or less often leaves it in effect. */
function lastAWhile(context: MoveContext, fault: CommandAction, undo: CommandAction): MoveEffect {
  if (context.random.chance(1, 3)) return { now: [fault], undo };
  return { now: [fault], undo, undoAfterMs: pickDurationMs(context) };
}

function createCrash({ space, random, node }: MoveContext): CommandAction {
  const isPower = usesNetworkConnections(space.algorithm) && random.chance(1, 2);
  return { do: 'crash', node, ...(isPower && { how: 'power' }) };
}

function actOnMessage(
  context: MoveContext,
  create: (selector: { message: string; type: string }) => CommandAction,
): MoveEffect {
  const messages = context.listMessages();
  if (messages.length === 0) return NO_EFFECT;
  const { name, message } = context.random.pick(messages);
  return { now: [create({ message: name, type: message.type })] };
}

/** Changes the links between the node and one or all of the others, or all links. */
function changeLinks(context: MoveContext, change: NetworkLinkSettings): MoveEffect {
  const { cluster, random, node } = context;
  const others = cluster.allNodes.filter((id) => hasEdge(context.world.topology, node, id));
  if (others.length === 0) return NO_EFFECT;
  const other = random.chance(1, 2) ? others : random.pick(others);
  const ends = random.pick([
    { from: node, to: other },
    { from: node, to: other, oneWay: true },
    { from: other, to: node, oneWay: true },
  ]);
  const {
    delayMs = DEFAULT_NETWORK_DELAY_MS,
    loss = 0,
    duplicate = 0,
  } = cluster.scenario.network ?? {};
  const usual = 'delayMs' in change ? { delayMs } : 'loss' in change ? { loss } : { duplicate };
  if (random.chance(1, 4)) {
    return lastAWhile(context, { do: 'set', network: change }, { do: 'set', network: usual });
  }
  return lastAWhile(
    context,
    { do: 'set', link: { ...ends, ...change } },
    { do: 'set', link: { ...ends, ...usual } },
  );
}

function partition(context: MoveContext, side: readonly NodeId[]): MoveEffect {
  const rest = context.cluster.allNodes.filter((id) => !side.includes(id));
  if (rest.length === 0) return NO_EFFECT;
  return lastAWhile(context, { do: 'partition', groups: [side, rest] }, { do: 'heal' });
}

/** Lists the running candidates that do, or do not, consider themselves the leader. */
export function listCandidates(world: WorldView, areLeaders: boolean): readonly NodeId[] {
  return world.candidates.filter((id) => {
    const { up, belief } = world.node(id);
    return up && (belief.leader === id) === areLeaders;
  });
}

function forceTimeouts({ space, world, random }: MoveContext, count: number): MoveEffect {
  const followers = listCandidates(world, false);
  if (followers.length === 0 || !space.forcesTimeouts) return NO_EFFECT;
  return { now: [{ do: 'timeout', node: random.subset(followers, count) }] };
}

/** Sends a request to a node that considers itself the leader, even a stale one. */
function sendRequest({ world, random, node }: MoveContext): MoveEffect {
  const leaders = listCandidates(world, true);
  if (leaders.length === 0) return NO_EFFECT;
  const put = ['x', String(random.integer(1, 99))] as const;
  const op = random.chance(1, 8) ? { get: 'x' } : { put };
  return {
    now: [{ do: 'request', node: leaders.includes(node) ? node : random.pick(leaders), op }],
  };
}

export const MOVES = {
  isolate: { fault: 'partition', play: (context) => partition(context, [context.node]) },
  /** Isolates the node until the next partition replaces this one. */
  depose: {
    fault: 'partition',
    play: (context) => {
      const { undoAfterMs: _never, ...lasting } = partition(context, [context.node]);
      return lasting;
    },
  },
  /** The node loses its memory, but misses no message. */
  reboot: {
    fault: 'restart',
    play: (context) => ({ now: [createCrash(context), { do: 'restart', node: context.node }] }),
  },
  crash: { fault: 'crash', play: (context) => ({ now: [createCrash(context)] }) },
  pause: {
    fault: 'pause',
    play: (context) => ({
      now: [
        {
          do: 'pause',
          node: context.node,
          forMs: pickDurationMs(context),
          ...(context.random.chance(1, 3) && { resumeFirst: 'messages' }),
        },
      ],
    }),
  },
  drift: {
    fault: 'drift',
    play: ({ node, random }) => ({
      now: [{ do: 'clock', node, ppm: random.pick([-500_000, -500_000, -200_000, 500_000]) }],
      undo: { do: 'clock', node, ppm: 0 },
    }),
  },
  /** The node's clock runs slow and all others run fast, which is the worst case for a lease. */
  oppositeDrift: {
    fault: 'drift',
    play: ({ node, cluster: { allNodes } }) => ({
      now: [
        { do: 'clock', node: allNodes, ppm: MAX_CLOCK_DRIFT_PPM },
        { do: 'clock', node, ppm: -MAX_CLOCK_DRIFT_PPM },
      ],
      undo: { do: 'clock', node: allNodes, ppm: 0 },
    }),
  },
  duplicate: {
    fault: 'duplicate',
    isManual: true,
    play: (context) => actOnMessage(context, (one) => ({ do: 'duplicate', ...one })),
  },
  drop: {
    fault: 'loss',
    isManual: true,
    play: (context) => actOnMessage(context, (one) => ({ do: 'drop', ...one })),
  },
  delay: {
    fault: 'delay',
    isManual: true,
    play: (context) =>
      actOnMessage(context, (one) => ({ do: 'delay', ...one, byMs: pickDurationMs(context) })),
  },
  outage: {
    fault: 'restart',
    play: (context) => ({
      now: [createCrash(context)],
      undo: { do: 'restart', node: context.node },
      undoAfterMs: pickDurationMs(context),
    }),
  },
  slowLinks: {
    fault: 'delay',
    play: (context) => changeLinks(context, { delayMs: pickDurationMs(context) }),
  },
  lossyLinks: {
    fault: 'loss',
    play: (context) => changeLinks(context, { loss: context.random.pick([0.5, 1, 1]) }),
  },
  split: {
    fault: 'partition',
    play: (context) => partition(context, context.random.some(context.cluster.allNodes)),
  },
  cutLink: {
    fault: 'partition',
    play: (context) => {
      const { node: from, cluster, random } = context;
      const others = cluster.allNodes.filter((id) => hasEdge(context.world.topology, from, id));
      if (others.length === 0) return NO_EFFECT;
      return lastAWhile(context, { do: 'cut', from, to: random.pick(others) }, { do: 'heal' });
    },
  },
  duplicatingLinks: {
    fault: 'duplicate',
    play: (context) => changeLinks(context, { duplicate: 1 }),
  },
  slowDisk: {
    fault: 'delay',
    play: ({ node, cluster, random, space }) => ({
      now: [
        { do: 'set', disk: { node, writeMs: Math.ceil(space.shortestMs * random.pick([0.5, 2])) } },
      ],
      undo: {
        do: 'set',
        disk: { node, writeMs: cluster.scenario.disk?.writeMs ?? DEFAULT_DISK_WRITE_MS },
      },
    }),
  },
  timeout: { fault: null, isManual: true, play: (context) => forceTimeouts(context, 1) },
  twoTimeouts: { fault: null, isManual: true, play: (context) => forceTimeouts(context, 2) },
  request: {
    fault: null,
    isApplicable: ({ algorithm }) => supportsClientRequests(algorithm),
    play: sendRequest,
  },
} as const satisfies Record<string, Move>;

/** Only waits. */
export const NO_MOVE: Move = { fault: null, play: () => NO_EFFECT };

export function isMoveAllowed(space: SearchSpace, { fault, isApplicable }: Move): boolean {
  return (fault === null || space.faults.includes(fault)) && (isApplicable?.(space) ?? true);
}

export function listAllowedMoves(space: SearchSpace): readonly Move[] {
  return Object.values<Move>(MOVES).filter((move) => isMoveAllowed(space, move));
}
