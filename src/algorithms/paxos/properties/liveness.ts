/**
 * Checks that Paxos makes progress while a majority is up (property P7). A proposer without
 * competition must reach a decision. In Multi-Paxos, a leader must be elected and get its requests
 * chosen.
 */
import type { Fact, Micros, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { findLargestLiveGroup } from '../../../properties/livenessConditionHelpers';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { CheckerRunInfo, FaultStats, Violation } from '../../../properties/types';
import type { MultiState } from '../protocol/multi/types';
import type { SingleState } from '../protocol/single/types';
import type { CommonParams, MultiParams, SingleParams } from '../protocol/types';
import {
  describeQuorumProblem,
  describeTimingInterference,
  getMaxRoundTripUs,
  isFaultOrManualStep,
} from './livenessAssumptions';
import { getVariant } from './stateAccessors';

/** The time limit for electing a leader, as a multiple of the longest retry timeout. */
const MAX_TIMEOUTS_WITHOUT_LEADER = 50;

const createMemory = (run: CheckerRunInfo) => ({
  run,
  quietSince: createRewindableValue<Micros>(0),
  /** Nodes that are proposing or have a timer set to propose. */
  active: createRewindableMap<NodeId, boolean>(),
  /**
   * The time since which exactly one node has been proposing. Null if no node or several nodes are
   * proposing, and undefined before the first step.
   */
  aloneSince: createRewindableValue<Micros | null | undefined>(undefined),
  /** The oldest request that the leader is still waiting to see chosen, or null if there is none. */
  open: createRewindableValue<{ node: NodeId; ballot: number; slot: number; us: Micros } | null>(
    null,
  ),
});

type Memory = ReturnType<typeof createMemory>;

function createViolation(world: WorldView, why: string, nodes: readonly NodeId[]): Violation {
  return { event: world.events - 1, us: world.us, why, nodes };
}

/** True if the node is proposing or has a timer set to propose. */
function isActiveProposer(world: WorldView, node: NodeId): boolean {
  const { up, state, timers } = world.node(node);
  const { chosen, phase } = state as SingleState;
  if (!up || chosen !== null) return false;
  return phase !== 'idle' || timers.some(({ name }) => name === 'propose' || name === 'retry');
}

/**
 * Returns the nodes that handled an event or crashed in this step. The first call returns all
 * nodes, because checking may start mid-run.
 */
function getAffectedNodes(
  { aloneSince }: Memory,
  step: Step,
  facts: readonly Fact[],
): readonly NodeId[] {
  if (aloneSince.now === undefined) return step.world.candidates;
  const crashed = facts.flatMap((fact) => (fact.fact === 'crashed' ? [fact.node] : []));
  return step.node === null ? crashed : [...crashed, step.node];
}

function watchProposers(memory: Memory, step: Step, facts: readonly Fact[]): void {
  const { active, aloneSince } = memory;
  for (const node of getAffectedNodes(memory, step, facts)) {
    const isActive = isActiveProposer(step.world, node);
    if (aloneSince.now !== undefined && (active.get(node) ?? false) === isActive) continue;
    active.set(node, isActive);
    const count = step.world.candidates.filter((id) => active.get(id) === true).length;
    aloneSince.now = count === 1 ? step.event.us : null;
  }
}

/** Reports a violation if the only proposer has had enough time and still has no decision. */
function checkLoneProposerDecides(
  memory: Memory,
  world: WorldView,
  faultStats: FaultStats,
): Violation | null {
  const since = memory.aloneSince.now;
  if (since === null || since === undefined) return null;
  const { proposeAtUs } = memory.run.params as SingleParams;
  const retryUs = getMaxRetryUs(world);
  const firstUs = Math.max(...proposeAtUs);
  const fromUs = Math.max(since, memory.quietSince.now, firstUs);
  // The time limit allows for two ballots: one that is rejected, and a higher one that succeeds.
  if (world.us - fromUs <= 4 * getMaxRoundTripUs(faultStats) + 3 * retryUs) return null;
  const node = world.candidates.find((id) => memory.active.get(id) === true);
  if (node === undefined || !findLargestLiveGroup(world).includes(node)) return null;
  const ms = (world.us - fromUs) / 1000;
  const why = `${formatNode(node)} has been the only proposer for ${formatRoundedTime(ms)} without reaching a decision`;
  return createViolation(world, why, [node]);
}

/** Tracks the oldest request that the Multi-Paxos leader has not yet seen chosen. */
function watchRequests({ open }: Memory, step: Step): void {
  const { node, after } = step;
  if (node === null || after === null) return;
  const { role, ballot, stable, nextSlot, proposals } = after as MultiState;
  const { now } = open;
  const isOver = now?.node === node && (role !== 'leader' || stable.ledger.length >= now.slot);
  if (isOver || (now !== null && role === 'leader' && ballot > now.ballot)) open.now = null;
  if (open.now !== null || step.event.kind !== 'request' || role !== 'leader') return;
  const slot = nextSlot - 1;
  if (proposals.some((one) => one.slot === slot)) {
    open.now = { node, ballot, slot, us: step.event.us };
  }
}

function checkLeaderElected(memory: Memory, world: WorldView): Violation | null {
  const waitedUs = world.us - memory.quietSince.now;
  if (
    world.leaderships.length > 0 ||
    waitedUs <= MAX_TIMEOUTS_WITHOUT_LEADER * getMaxRetryUs(world)
  )
    return null;
  const why = `there has been no leader for ${formatRoundedTime(waitedUs / 1000)}, even though a majority is running and connected`;
  return createViolation(world, why, []);
}

function checkRequestChosen(
  memory: Memory,
  world: WorldView,
  faultStats: FaultStats,
): Violation | null {
  const { now } = memory.open;
  if (now === null) return null;
  const waitedUs = world.us - Math.max(now.us, memory.quietSince.now);
  const isEstablishedLeader = world.leaderships.some(
    ({ node, attempt }) => node === now.node && attempt === now.ballot,
  );
  const { heartbeatUs } = world.node(now.node).params as MultiParams;
  if (!isEstablishedLeader || waitedUs <= 4 * heartbeatUs + 4 * getMaxRoundTripUs(faultStats))
    return null;
  const why = `${formatNode(now.node)}’s proposal for slot ${now.slot} has been pending for ${formatRoundedTime(waitedUs / 1000)}`;
  return createViolation(world, why, [now.node]);
}

/** Returns the longest retry timeout used at any point in the run. */
function getMaxRetryUs(world: WorldView): Micros {
  return Math.max(...listParamSets<CommonParams>(world).map(({ retryUs: [, maxUs] }) => maxUs));
}

/** A node's election timeout must allow for the heartbeat interval of any Multi-Paxos leader. */
function withSlowestHeartbeat(own: MultiParams, all: readonly MultiParams[]): MultiParams {
  return { ...own, heartbeatUs: Math.max(...all.map(({ heartbeatUs }) => heartbeatUs)) };
}

/** Describes the timing assumption that failed, or returns an empty string if all held. */
function explainSingleTiming(
  { retryUs: [minUs], nack }: SingleParams,
  roundTripUs: Micros,
): string {
  if (!nack) return 'without Nacks, a proposer cannot learn how high its next ballot must be';
  return minUs > 2 * roundTripUs ? '' : 'the retry timeout does not allow for two round trips';
}

function explainMultiTiming(
  { retryUs: [minUs, maxUs], heartbeatUs }: MultiParams,
  roundTripUs: Micros,
): string {
  if (roundTripUs * 5 > minUs)
    return 'a round trip took more than one fifth of the shortest election timeout';
  if (heartbeatUs + 2 * roundTripUs > minUs)
    return 'heartbeats are too infrequent for the shortest election timeout';
  if (maxUs - minUs < 3 * roundTripUs)
    return 'the election timeout range is too narrow to prevent dueling proposers';
  return '';
}

export const progress = defineProperty({
  id: 'P7',
  kind: 'IF',
  liveness: true,
  claim: 'Progress: a proposer that is not preempted soon reaches a decision.',
  assumes:
    'A majority is running and fully connected, no messages are lost or held, and message delays are short.',
  source: 'Lamport, Paxos Made Simple, section 2.4: Progress',
  rules: ['MPM2'],
  memory: createMemory,
  holds(step, memory, facts) {
    if (getVariant(step) === 'lease') return true;
    if (isFaultOrManualStep(step, facts)) memory.quietSince.now = step.event.us;
    if (getVariant(step) === 'single') watchProposers(memory, step, facts);
    else watchRequests(memory, step);
    return true;
  },
  judge(memory, world, faultStats) {
    const variant = getVariant(memory.run);
    if (variant === 'lease' || describeQuorumProblem(world) !== '') return null;
    if (variant === 'single') return checkLoneProposerDecides(memory, world, faultStats);
    return checkLeaderElected(memory, world) ?? checkRequestChosen(memory, world, faultStats);
  },
  findUnmetAssumption({ run }, faultStats, world) {
    if (getVariant(run) === 'lease') return '';
    const roundTripUs = getMaxRoundTripUs(faultStats);
    const timing =
      getVariant(run) === 'single'
        ? explainForAnyParams(listParamSets<SingleParams>(world), (one) =>
            explainSingleTiming(one, roundTripUs),
          )
        : explainForAnyParams(listParamSets(world, withSlowestHeartbeat), (one) =>
            explainMultiTiming(one, roundTripUs),
          );
    return describeQuorumProblem(world) || describeTimingInterference(world, faultStats) || timing;
  },
  remark: ({ run }, world) => (getVariant(run) === 'lease' ? '' : describeQuorumProblem(world)),
});
