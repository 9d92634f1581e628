/**
 * Properties of textbook algorithms that run one election on a graph and then stop. They need no
 * time limit: the election is over when no message is in flight and no timer is set. Only a fault
 * that precedes a violation can excuse it.
 */
import type { GraphSize, Method, NodeId, Step, WorldView } from '../../engine/protocol';
import { getGraphSize } from '../../lib/graphs/graphSearch';
import { formatNode } from '../../lib/nodeNames';
import { defineProperty } from '../defineProperty';
import type { Outcome, PropertyDefinition } from '../defineProperty';
import { createRewindableList, createRewindableValue } from '../rewindableState';
import type { FaultStats, Property } from '../types';

type Assumptions = Pick<Property, 'assumes' | 'unless'>;

/** The wording of a property. Giving `assumes` replaces the default assumptions, including their `unless`. */
type Description = Pick<Property, 'source'> & Partial<Pick<Property, 'claim'> & Assumptions>;

/** For `unless`: a restarted node has forgotten its part in the election. */
export const describeRestart = ({ restarts }: FaultStats): string =>
  restarts > 0 ? 'a node restarted' : '';

/** For `unless`: names a fault that can stop an election in an asynchronous, reliable network. */
export function describeCrashOrLoss({ crashes, lost, cut, blocked, byHand }: FaultStats): string {
  if (crashes > 0) return 'a node crashed';
  if (lost + cut + blocked > 0) return 'a message was lost';
  return byHand > 0 ? 'an event was handled manually' : '';
}

const NO_RESTARTS: Assumptions = {
  assumes: 'No node restarts. Crashes, partitions and lost or duplicated messages are allowed.',
  unless: describeRestart,
};

const NO_CRASH_OR_LOSS: Assumptions = {
  assumes: 'No node crashes, and no message is lost.',
  unless: describeCrashOrLoss,
};

const addDefaultAssumptions = <D extends Description>(description: D, defaults: Assumptions): D =>
  description.assumes === undefined ? { ...defaults, ...description } : description;

/**
 * Every node that names a leader names the same one, and it has the highest score among the
 * contenders. A node is an initiator once it has become a candidate. By default, assumes that no node restarts.
 */
export function createRightWinnerProperty({
  among,
  getScore = (world, node) => world.node(node).priority,
  ...description
}: Description & {
  readonly among: 'initiators' | 'all';
  /** Defaults to the node's ID. Another score needs its own `claim`. */
  readonly getScore?: (world: WorldView, node: NodeId) => number;
}): Property {
  return defineProperty({
    id: 'rightWinner',
    claim: `Only the ${among === 'all' ? 'node' : 'initiator'} with the highest ID can become the leader.`,
    ...addDefaultAssumptions(description, NO_RESTARTS),
    memory: ({ candidates }) => ({
      candidates,
      initiators: createRewindableList<NodeId>(),
      winner: createRewindableValue<NodeId | null>(null),
    }),
    holds({ world }, { candidates, initiators, winner }, facts) {
      for (const fact of facts) {
        if (fact.fact === 'attempt') initiators.push(fact.node);
        if (fact.fact !== 'belief' || fact.leader === null) continue;
        const { node, leader } = fact;
        const belief =
          node === leader
            ? `${formatNode(node)} became the leader`
            : `${formatNode(node)} follows ${formatNode(leader)}`;
        const best = (among === 'all' ? candidates : initiators.items).reduce(
          (a, b) => (getScore(world, b) > getScore(world, a) ? b : a),
          leader,
        );
        winner.now ??= leader;
        if (best !== leader)
          return {
            why: `${belief}, although ${formatNode(best)} should win`,
            nodes: [node, best],
          };
        if (winner.now === leader) return true;
        const why = `${belief}, although ${formatNode(winner.now)} had won`;
        return { why, nodes: [node, winner.now] };
      }
      return true;
    },
  });
}

/** Reads the parent from a node's state. */
type ParentGetter = Method<[state: object], NodeId | null>;

/** Follows the parents from `start`, and describes what keeps the path from ending at the root. */
function findTreeDefect(
  world: WorldView,
  start: NodeId,
  root: NodeId,
  getParent: ParentGetter,
): string {
  const visited = new Set<NodeId>();
  // A crashed node's state is gone, so its part of the tree cannot be checked.
  for (let node = start; node !== root && world.node(node).up;) {
    const parent = getParent(world.node(node).state);
    if (parent === null) return `${formatNode(node)} has no parent`;
    if (visited.has(node)) return `the parents of ${formatNode(start)} form a cycle`;
    visited.add(node);
    node = parent;
  }
  return '';
}

/**
 * When a node becomes the root of a finished tree, every node's chain of parents ends at it. By default, assumes that no
 * node restarts.
 */
export function createSpanningTreeProperty({
  getParent,
  completesTree,
  ...description
}: Description & {
  readonly claim: string;
  readonly getParent: ParentGetter;
  /** True if the step's node has just learned that its tree is complete. */
  readonly completesTree: (step: Step) => boolean;
}): Property {
  return defineProperty({
    id: 'spanningTree',
    ...addDefaultAssumptions(description, NO_RESTARTS),
    holds(step) {
      const { node: root, world } = step;
      if (root === null || !completesTree(step)) return true;
      for (const node of world.candidates) {
        const defect = findTreeDefect(world, node, root, getParent);
        if (defect === '') continue;
        const why = `${formatNode(root)} considers its tree complete, but ${defect}`;
        return { why, nodes: [root, node] };
      }
      return true;
    },
  });
}

/** What an election took. */
interface FinishedElection extends GraphSize {
  readonly initiators: number;
  readonly messages: number;
  readonly params: object;
}

/** Defines a property whose `check` is called once, when the election is over. */
function defineFinalProperty({
  check,
  ...description
}: Omit<PropertyDefinition<object>, 'memory' | 'holds'> & {
  readonly check: (election: FinishedElection, world: WorldView) => Outcome;
}): Property {
  return defineProperty({
    ...description,
    memory: () => ({
      started: createRewindableValue(0),
      initiators: createRewindableValue(0),
      arrived: createRewindableValue(0),
      /** A node's pending messages to itself, which `event.sends` leaves out. */
      toSelf: createRewindableValue(0),
      /** The algorithm's own messages. `event.sends` also counts those of a workload. */
      messages: createRewindableValue(0),
      isOver: createRewindableValue(false),
    }),
    holds({ event, effects, world }, memory, facts) {
      const { started, initiators, arrived, toSelf, messages, isOver } = memory;
      if (isOver.now) return true;
      const [, sent] = event.sends;
      if (event.kind === 'start') started.now += 1;
      if (event.message !== null && event.kind !== 'arrive') arrived.now += 1;
      for (const { fact } of facts) if (fact === 'attempt') initiators.now += 1;
      if (event.kind === 'deliver' && event.message === null) toSelf.now -= 1;
      for (const effect of effects)
        if (effect.do === 'send') (effect.sent < 0 ? toSelf : messages).now += 1;
      if (arrived.now < sent || toSelf.now > 0 || initiators.now === 0) return true;
      const nodes = world.candidates.map(world.node);
      if (started.now < nodes.filter(({ up }) => up).length) return true;
      if (nodes.some(({ timers }) => timers.length > 0)) return true;
      isOver.now = true;
      const election = {
        ...getGraphSize(nodes.length, world.topology),
        initiators: initiators.now,
        messages: messages.now,
        params: world.params,
      };
      return check(election, world);
    },
    // The fuzzer also starts checkers in the middle of a run, where these counts mean nothing.
    occurred: ({ started }) => started.now > 0,
    remark: ({ isOver }) => (isOver.now ? '' : 'the election is not over'),
  });
}

/** When the election is over, every live node knows a leader. By default, assumes no crash and no lost message. */
export function createTerminationProperty(description: Description): Property {
  return defineFinalProperty({
    id: 'termination',
    kind: 'IF',
    liveness: true,
    claim: 'When the last message has arrived, every node knows the leader.',
    ...addDefaultAssumptions(description, NO_CRASH_OR_LOSS),
    check(_election, { candidates, node }) {
      const undecided = candidates.filter((id) => node(id).up && node(id).belief.leader === null);
      if (undecided.length === 0) return true;
      const why = `no messages remain, but ${formatNode(undecided[0])} knows no leader`;
      return { why, nodes: undecided };
    },
  });
}

/** The number of messages in the election lies within the published bounds. */
export function createMessageCountProperty({
  getBounds,
  ...description
}: Pick<Property, 'claim' | 'source'> & {
  readonly getBounds: (election: FinishedElection) => readonly [min: number, max: number];
}): Property {
  return defineFinalProperty({
    id: 'messageCount',
    kind: 'COUNT',
    assumes: 'No node crashes, and no message is lost or duplicated.',
    unless: (faultStats) =>
      faultStats.duplicated > 0 ? 'a message was duplicated' : describeCrashOrLoss(faultStats),
    ...description,
    check(election) {
      const { messages } = election;
      const [min, max] = getBounds(election);
      if (messages >= min && messages <= max) return true;
      const expected = min === max ? `${min}` : `${min} to ${max}`;
      return { why: `the election took ${messages} messages instead of ${expected}`, nodes: [] };
    },
  });
}
