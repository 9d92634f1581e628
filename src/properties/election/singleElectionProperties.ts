/**
 * Properties of textbook algorithms that run one election on a graph and then stop. They need no
 * time limit: the election is over when no message is in flight and no timer is set. Only a fault
 * that precedes a violation can excuse it.
 */
import type { GraphSize, LayerState, NodeId, Step, WorldView } from '../../engine/protocol';
import { getGraphSize } from '../../lib/graphSearch';
import { formatClause } from '../../lib/nodeNames';
import {
  createRewindableList,
  createRewindableValue,
  createStatefulChecker,
  createStatelessChecker,
  createViolation,
} from '../rewindableState';
import type { Checker, FaultStats, Property, Violation } from '../types';

/** The wording and the assumptions of a property. */
export type PropertyDescription = Pick<Property, 'claim' | 'assumes' | 'source' | 'unless'>;

/** For `unless`: a restarted node has forgotten its part in the election. */
export const describeRestart = ({ restarts }: FaultStats): string =>
  restarts > 0 ? 'a node restarted' : '';

/** For `unless`: names a fault that can stop an election in an asynchronous, reliable network. */
export function describeCrashOrLoss({ crashes, lost, cut, blocked, byHand }: FaultStats): string {
  if (crashes > 0) return 'a node crashed';
  if (lost + cut + blocked > 0) return 'a message was lost';
  return byHand > 0 ? 'an event was handled manually' : '';
}

/**
 * Every node that names a leader names the same one, and it has the highest score among the
 * contenders. A node is an initiator once it has become a candidate.
 */
export function createRightWinnerProperty({
  among,
  getScore = (world, node) => world.node(node).priority,
  ...description
}: PropertyDescription & {
  readonly among: 'initiators' | 'all';
  /** Defaults to the node's ID. */
  readonly getScore?: (world: WorldView, node: NodeId) => number;
}): Property {
  const start: Property['start'] = ({ candidates }) => {
    const initiators = createRewindableList<NodeId>();
    const winner = createRewindableValue<NodeId | null>(null);
    const check = (step: Step, node: NodeId, leader: NodeId): Violation | null => {
      const belief =
        node === leader
          ? formatClause`${node} became the leader`
          : formatClause`${node} follows ${leader}`;
      const best = (among === 'all' ? candidates : initiators.items).reduce(
        (a, b) => (getScore(step.world, b) > getScore(step.world, a) ? b : a),
        leader,
      );
      winner.now ??= leader;
      if (best !== leader)
        return createViolation(step, formatClause`${belief}, although ${best} should win`, [
          node,
          best,
        ]);
      if (winner.now === leader) return null;
      return createViolation(step, formatClause`${belief}, although ${winner.now} had won`, [
        node,
        winner.now,
      ]);
    };
    return createStatefulChecker([initiators, winner], {
      see: (step, facts) => {
        for (const fact of facts) {
          if (fact.fact === 'attempt') initiators.push(fact.node);
          if (fact.fact === 'belief' && fact.leader !== null)
            return check(step, fact.node, fact.leader);
        }
        return null;
      },
    });
  };
  return { id: 'rightWinner', kind: 'MUST', ...description, start };
}

/** Follows the parents from `start`, and describes what keeps the path from ending at the root. */
function findTreeDefect(
  world: WorldView,
  start: NodeId,
  root: NodeId,
  getParent: (state: LayerState) => NodeId | null,
): string {
  const visited = new Set<NodeId>();
  // A crashed node's state is gone, so its part of the tree cannot be checked.
  for (let node = start; node !== root && world.node(node).up;) {
    const parent = getParent(world.node(node).state);
    if (parent === null) return formatClause`${node} has no parent`;
    if (visited.has(node)) return formatClause`the parents of ${start} form a cycle`;
    visited.add(node);
    node = parent;
  }
  return '';
}

/** When a node becomes the root of a finished tree, every node's chain of parents ends at it. */
export function createSpanningTreeProperty({
  getParent,
  completesTree,
  ...description
}: PropertyDescription & {
  readonly getParent: (state: LayerState) => NodeId | null;
  /** True if the step's node has just learned that its tree is complete. */
  readonly completesTree: (step: Step) => boolean;
}): Property {
  const see: Checker['see'] = (step) => {
    const { node: root, world } = step;
    if (root === null || !completesTree(step)) return null;
    for (const node of world.candidates) {
      const defect = findTreeDefect(world, node, root, getParent);
      if (defect !== '')
        return createViolation(
          step,
          formatClause`${root} considers its tree complete, but ${defect}`,
          [root, node],
        );
    }
    return null;
  };
  return {
    id: 'spanningTree',
    kind: 'MUST',
    ...description,
    start: () => createStatelessChecker(see),
  };
}

/** What an election took. */
export interface FinishedElection extends GraphSize {
  readonly initiators: number;
  readonly params: object;
}

/** Calls `check` once, when the election is over, with the number of messages sent. */
function createEndChecker(
  check: (step: Step, messages: number, election: FinishedElection) => Violation | null,
): Checker {
  const started = createRewindableValue(0);
  const initiators = createRewindableValue(0);
  const arrived = createRewindableValue(0);
  const isOver = createRewindableValue(false);
  /** A node's pending messages to itself, which `event.sends` leaves out. */
  const toSelf = createRewindableValue(0);
  /** The algorithm's own messages. `event.sends` also counts those of a workload. */
  const messages = createRewindableValue(0);
  return createStatefulChecker([started, initiators, arrived, toSelf, messages, isOver], {
    see: (step, facts) => {
      if (isOver.now) return null;
      const { event, world } = step;
      const [, sent] = event.sends;
      if (event.kind === 'start') started.now += 1;
      if (event.message !== null && event.kind !== 'arrive') arrived.now += 1;
      for (const { fact } of facts) if (fact === 'attempt') initiators.now += 1;
      if (event.kind === 'deliver' && event.message === null) toSelf.now -= 1;
      for (const effect of step.effects)
        if (effect.do === 'send') (effect.sent < 0 ? toSelf : messages).now += 1;
      if (arrived.now < sent || toSelf.now > 0 || initiators.now === 0) return null;
      const nodes = world.candidates.map(world.node);
      if (started.now < nodes.filter(({ up }) => up).length) return null;
      if (nodes.some(({ timers }) => timers.length > 0)) return null;
      isOver.now = true;
      const size = getGraphSize(nodes.length, world.topology);
      return check(step, messages.now, {
        ...size,
        initiators: initiators.now,
        params: world.params,
      });
    },
    // The fuzzer also starts checkers in the middle of a run, where these counts mean nothing.
    occurred: () => started.now > 0,
    remark: () => (isOver.now ? '' : 'the election is not over'),
  });
}

/** When the election is over, every live node knows a leader. */
export function createTerminationProperty(description: PropertyDescription): Property {
  const check = (step: Step): Violation | null => {
    const { candidates, node } = step.world;
    const undecided = candidates.filter((id) => node(id).up && node(id).belief.leader === null);
    if (undecided.length === 0) return null;
    const why = formatClause`no messages remain, but ${undecided[0]} knows no leader`;
    return createViolation(step, why, undecided);
  };
  const start = (): Checker => createEndChecker(check);
  return { id: 'termination', kind: 'IF', liveness: true, ...description, start };
}

/** The number of messages in the election lies within the published bounds. */
export function createMessageCountProperty({
  getBounds,
  ...description
}: Pick<Property, 'claim' | 'source'> & {
  readonly getBounds: (election: FinishedElection) => readonly [min: number, max: number];
}): Property {
  const check = (step: Step, messages: number, election: FinishedElection): Violation | null => {
    const [min, max] = getBounds(election);
    if (messages >= min && messages <= max) return null;
    const expected = min === max ? `${min}` : `${min} to ${max}`;
    return createViolation(
      step,
      `the election took ${messages} messages instead of ${expected}`,
      [],
    );
  };
  return {
    id: 'messageCount',
    kind: 'COUNT',
    assumes: 'No node crashes, and no message is lost or duplicated.',
    unless: (faultStats) =>
      faultStats.duplicated > 0 ? 'a message was duplicated' : describeCrashOrLoss(faultStats),
    ...description,
    start: () => createEndChecker(check),
  };
}
