/**
 * The nodes agree on the leader. In a stable cluster they all follow the highest live node (B1), and they agree within
 * a time bound (B2, and B8 for the Garcia-Molina variant). Each side of a partition follows its own highest node (B5).
 */
import type { Fact, Micros, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import type { Outcome } from '../../../properties/defineProperty';
import { createRewindableValue } from '../../../properties/rewindableState';
import type { CheckerRunInfo, FaultStats, Violation } from '../../../properties/types';
import {
  ASSUMPTIONS,
  createAssumptionMemory,
  findUnmetAssumption,
  findUnmetAssumptionExceptPartitions,
  trackAssumptions,
} from './assumptions';
import type { AssumptionMemory } from './assumptions';
import { getGarciaMolinaState, isElectionMessage, isGarciaMolina } from './stateAccessors';
import type { AnyParams, Rank } from './stateAccessors';
import { getMaxConvergenceUs, getMaxDetectionUs } from './timeBounds';
import { formatClaimants } from '../../../properties/formatClaimants';

/** Kinds of recorded events after which the nodes need time to agree on a leader again. */
const DISRUPTIVE_FACTS: readonly Fact['fact'][] = ['crashed', 'up', 'paused', 'resumed', 'links'];

function hasDisruption(facts: readonly Fact[]): boolean {
  return facts.some(
    (fact) =>
      DISRUPTIVE_FACTS.includes(fact.fact) || (fact.fact === 'command' && fact.effect === 'done'),
  );
}

function hasElectionActivityOrFault(step: Step, facts: readonly Fact[]): boolean {
  if (isElectionMessage(step.message?.type) || hasDisruption(facts)) return true;
  if (facts.some((fact) => fact.fact === 'belief')) return true;
  return step.effects.some(
    (effect) => effect.do === 'send' && isElectionMessage(effect.message.type),
  );
}

/** A live node that does not follow the highest live node of its partition. */
interface Disagreement {
  readonly node: NodeId;
  readonly believedLeader: NodeId | null;
  readonly highest: NodeId;
}

/** Returns null if every node in the group is down. */
function findHighestLiveNode(
  world: WorldView,
  group: readonly NodeId[],
  rank: Rank,
): NodeId | null {
  let best: NodeId | null = null;
  for (const id of group) {
    if (world.node(id).up && (best === null || rank(id) > rank(best))) best = id;
  }
  return best;
}

/**
 * Under textbook timing, a node notices that it has no live coordinator only if the scenario tells
 * it to. Until then, it cannot be expected to follow the highest node.
 */
function isWaitingToBeTold(world: WorldView, id: NodeId): boolean {
  const { role, belief } = world.node(id);
  if (role !== 'follower') return false;
  return belief.leader === null || !world.node(belief.leader).up;
}

/**
 * Returns the first node that does not follow the live node with the highest ID among the given
 * nodes, or null if all of them do.
 */
function findDisagreement(
  world: WorldView,
  group: readonly NodeId[],
  run: CheckerRunInfo,
  excusesWaiting = (run.params as AnyParams).waitsToStart,
): Disagreement | null {
  const highest = findHighestLiveNode(world, group, run.rank);
  if (highest === null) return null;
  for (const node of group) {
    const { up, belief } = world.node(node);
    if (!up || belief.leader === highest) continue;
    if (excusesWaiting && isWaitingToBeTold(world, node)) continue;
    return { node, believedLeader: belief.leader, highest };
  }
  return null;
}

function isLeader(world: WorldView, id: NodeId): boolean {
  const { up, belief } = world.node(id);
  return up && belief.leader === id;
}

/** The cluster counts as stable once it has been idle for longer than the failure detection time. */
function isStable(world: WorldView, idleUs: Micros, { longest }: AssumptionMemory): boolean {
  return idleUs > getMaxDetectionUs(longest.now, world.candidates.length);
}

function describeLastingDisagreement(
  world: WorldView,
  changeUs: Micros,
  memory: AssumptionMemory,
): string {
  const { run, inFlight } = memory;
  if (!isStable(world, world.us - changeUs, memory) || inFlight.now > 0) return '';
  const found = findDisagreement(world, run.candidates, run);
  // A node that is still holding an election is not stable yet. Slow elections are reported by
  // the time-bound property (B2).
  if (found === null || found.believedLeader === null) return '';
  const leaders = run.candidates.filter((id) => isLeader(world, id));
  if (leaders.length === 2) {
    return `${formatClaimants(leaders)} remain coordinators, and neither is aware of the other`;
  }
  return `${formatNode(found.node)} ${describeLeaderBelief(found.node, found.believedLeader)}, even though ${formatNode(found.highest)} is the highest live node`;
}

export const agreement = defineProperty({
  id: 'B1',
  kind: 'IF',
  claim:
    'Once the cluster is stable, all live nodes agree that the live node with the highest ID is the coordinator.',
  assumes: ASSUMPTIONS,
  source: 'Garcia-Molina 1982; Coulouris et al., election properties E1 and E2',
  memory: (run) => ({
    ...createAssumptionMemory(run),
    changeUs: createRewindableValue(0),
    /** The last `changeUs` that was checked. Prevents checking the same idle period twice. */
    checkedUs: createRewindableValue<Micros | null>(null),
  }),
  holds(step, memory, facts) {
    trackAssumptions(step, memory);
    const { world, event } = step;
    const { run, changeUs, checkedUs } = memory;
    if (hasElectionActivityOrFault(step, facts)) changeUs.now = event.us;
    if (checkedUs.now === changeUs.now) return true;
    if (!isStable(world, event.us - changeUs.now, memory)) return true;
    checkedUs.now = changeUs.now;
    const why = describeLastingDisagreement(world, changeUs.now, memory);
    return why === '' || { why, nodes: run.candidates };
  },
  judge(memory, world) {
    const why = describeLastingDisagreement(world, memory.changeUs.now, memory);
    return toFinalViolation(why, world, memory.run);
  },
  findUnmetAssumption,
  // Without failure detection, an exercise can end in any state. That does not confirm the claim.
  remark({ run }, world) {
    const { waitsToStart } = run.params as AnyParams;
    const found = waitsToStart ? findDisagreement(world, run.candidates, run, false) : null;
    if (found === null) return '';
    const { node, believedLeader, highest } = found;
    return `the nodes have not settled on ${formatNode(highest)}, the highest live node: ${formatNode(node)} ${describeLeaderBelief(node, believedLeader)}`;
  },
});

/** Reports `why` for all nodes at the last event of the run, unless it is empty. */
function toFinalViolation(why: string, world: WorldView, run: CheckerRunInfo): Violation | null {
  return why === '' ? null : { event: world.events - 1, us: world.us, why, nodes: run.candidates };
}

/** The memory of a property that requires `find` to return null soon after the last fault. */
function createConvergenceMemory(
  run: CheckerRunInfo,
  find: (world: WorldView) => Disagreement | null,
) {
  return {
    ...createAssumptionMemory(run),
    find,
    faultUs: createRewindableValue(0),
    /** The number of crashes since the nodes last agreed. Each extends the time bound. */
    crashes: createRewindableValue(0),
    changeEvent: createRewindableValue(0),
    /** The last `changeEvent` that was checked. */
    checkedEvent: createRewindableValue<number | null>(null),
  };
}

type ConvergenceMemory = ReturnType<typeof createConvergenceMemory>;

function isOverdue(world: WorldView, nowUs: Micros, memory: ConvergenceMemory): boolean {
  const { longest, faultUs, crashes } = memory;
  const limitUs = getMaxConvergenceUs(longest.now, crashes.now, world.candidates.length);
  return nowUs - faultUs.now > limitUs;
}

function describeLeaderBelief(node: NodeId, believedLeader: NodeId | null): string {
  if (believedLeader === node) return 'considers itself the coordinator';
  return believedLeader === null ? 'has no coordinator' : `follows ${formatNode(believedLeader)}`;
}

function describeNonConvergence(
  world: WorldView,
  nowUs: Micros,
  memory: ConvergenceMemory,
): string {
  const found = isOverdue(world, nowUs, memory) ? memory.find(world) : null;
  if (found === null) return '';
  const waitedUs = nowUs - memory.faultUs.now;
  const { node, believedLeader, highest } = found;
  return `${formatNode(node)} ${describeLeaderBelief(node, believedLeader)} after ${Math.round(waitedUs / 1000)} ms without a new fault, even though ${formatNode(highest)} is up and has the highest ID`;
}

function convergesInTime(step: Step, memory: ConvergenceMemory, facts: readonly Fact[]): Outcome {
  trackAssumptions(step, memory);
  const { world, event } = step;
  const { run, find, faultUs, crashes, changeEvent, checkedEvent } = memory;
  if (hasDisruption(facts)) {
    faultUs.now = event.us;
    crashes.now += facts.filter(({ fact }) => fact === 'crashed').length;
  }
  if (hasElectionActivityOrFault(step, facts)) changeEvent.now = event.number;
  const hasNewStatus = facts.some(({ fact }) => fact === 'belief' || fact === 'role');
  if (hasNewStatus && find(world) === null) crashes.now = 0;
  if (!isOverdue(world, event.us, memory) || checkedEvent.now === changeEvent.now) return true;
  checkedEvent.now = changeEvent.now;
  const why = describeNonConvergence(world, world.us, memory);
  return why === '' || { why, nodes: run.candidates };
}

/** True if a node is waiting for an announcement and has no timer that could end the wait. */
function hasDeadlockedNode(world: WorldView): boolean {
  return world.candidates.some((id) => {
    const { up, paused, role, timers } = world.node(id);
    return up && !paused && role === 'waiting' && timers.length === 0;
  });
}

function judgeConvergence(
  memory: ConvergenceMemory,
  world: WorldView,
  _faultStats: FaultStats,
  endUs = world.us,
): Violation | null {
  // A deadlock produces no more events, so its duration is measured to the end of the run.
  const why = describeNonConvergence(world, hasDeadlockedNode(world) ? endUs : world.us, memory);
  return toFinalViolation(why, world, memory.run);
}

/** The limit is the failure detection time, plus one OK timeout and one COORDINATOR timeout per crash during the election. */
export const eventualAgreement = defineProperty({
  id: 'B2',
  kind: 'IF',
  liveness: true,
  claim: 'Soon after the last fault, all live nodes agree on a coordinator.',
  assumes: ASSUMPTIONS,
  source:
    'Coulouris et al., bully algorithm: every reply arrives within T = 2 × delay + processing time',
  memory: (run) =>
    createConvergenceMemory(run, (world) => findDisagreement(world, run.candidates, run)),
  holds: convergesInTime,
  judge: judgeConvergence,
  findUnmetAssumption,
});

/**
 * True if the network is split cleanly: every link within a partition is up, and every link between
 * partitions is down.
 */
function isCleanPartition(world: WorldView): boolean {
  const groupOf = new Map<NodeId, number>();
  world.groups.forEach((group, i) => group.forEach((id) => groupOf.set(id, i)));
  return world.candidates.every((a) =>
    world.candidates.every((b) => {
      const isInside = groupOf.get(a) === groupOf.get(b);
      return a === b || world.linked(a, b) === isInside;
    }),
  );
}

function findDisagreementOnAnySide(world: WorldView, run: CheckerRunInfo): Disagreement | null {
  for (const group of world.groups) {
    const side = group.filter((id) => run.candidates.includes(id));
    const found = findDisagreement(world, side, run);
    if (found !== null) return found;
  }
  return null;
}

/**
 * Applies only to a run's first partition, and only if no link crosses it. In a later partition, nodes may still follow
 * leaders elected during an earlier one.
 */
export const leaderPerPartition = defineProperty({
  id: 'B5',
  kind: 'IF',
  liveness: true,
  claim: 'During a network partition, each side elects its own highest live node.',
  assumes: 'The partition does not change, and there are no faults within any side.',
  source: 'Follows from the rules, because a node cannot distinguish a partition from a crash',
  memory(run) {
    const linkChanges = createRewindableValue(0);
    const isPartitioned = createRewindableValue(false);
    const find = (world: WorldView): Disagreement | null =>
      isPartitioned.now && linkChanges.now === 1 ? findDisagreementOnAnySide(world, run) : null;
    return { ...createConvergenceMemory(run, find), linkChanges, isPartitioned };
  },
  holds(step, memory, facts) {
    if (facts.some(({ fact }) => fact === 'links')) {
      memory.linkChanges.now += 1;
      memory.isPartitioned.now = step.world.groups.length > 1 && isCleanPartition(step.world);
    }
    return convergesInTime(step, memory, facts);
  },
  judge: judgeConvergence,
  findUnmetAssumption: findUnmetAssumptionExceptPartitions,
  remark: ({ linkChanges }) => (linkChanges.now === 0 ? 'the network was never partitioned' : ''),
});

/** Returns the first live node that is not in the NORMAL state under the highest live node. */
function findNodeNotNormal(world: WorldView, run: CheckerRunInfo): Disagreement | null {
  const highest = findHighestLiveNode(world, run.candidates, run.rank);
  if (highest === null) return null;
  for (const node of run.candidates) {
    const { s, c } = getGarciaMolinaState(world, node);
    if (!world.node(node).up || (s === 'NORMAL' && c === highest)) continue;
    return { node, believedLeader: s === 'NORMAL' ? c : null, highest };
  }
  return null;
}

export const eventuallyNormal = defineProperty({
  id: 'B8',
  kind: 'IF',
  liveness: true,
  claim:
    'Soon after the last fault, all live nodes are in the NORMAL state, with the highest live node as their coordinator.',
  assumes: ASSUMPTIONS,
  source:
    'Garcia-Molina 1982, Bully algorithm, second assertion; the time bound is derived from the number of calls',
  appliesTo: (run) => isGarciaMolina(run.params),
  memory: (run) => createConvergenceMemory(run, (world) => findNodeNotNormal(world, run)),
  holds: convergesInTime,
  judge: judgeConvergence,
  findUnmetAssumption,
});
