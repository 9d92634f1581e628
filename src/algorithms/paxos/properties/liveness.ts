/**
 * Checks that Paxos makes progress while a majority is up (property P7). A proposer without
 * competition must reach a decision. In Multi-Paxos, a leader must be elected and get its requests
 * chosen.
 */
import type {
  MultiPaxosParams,
  MultiPaxosNodeState,
  SingleDecreeParams,
  SingleDecreeNodeState,
} from '../protocol/types';
import type { Fact, NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import { findLargestLiveGroup } from '../../../properties/livenessConditionHelpers';
import type { RewindableValue, RewindableMap } from '../../../properties/rewindableState';
import type {
  Violation,
  Checker,
  FaultStats,
  Property,
  CheckerRunInfo,
} from '../../../properties/types';
import {
  isFaultOrManualStep,
  getMaxRoundTripUs,
  describeTimingInterference,
  describeQuorumProblem,
} from './livenessAssumptions';
import { getPaxosConsensusVariant } from './stateAccessors';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';

/** The time limit for electing a leader, as a multiple of the longest retry timeout. */
const MAX_TIMEOUTS_WITHOUT_LEADER = 50;

interface ProgressState {
  readonly quietSince: RewindableValue<Micros>;
  /** Nodes that are proposing or have a timer set to propose. */
  readonly active: RewindableMap<NodeId, boolean>;
  /**
   * The time since which exactly one node has been proposing. Null if no node or several nodes are
   * proposing, and undefined before the first step.
   */
  readonly aloneSince: RewindableValue<Micros | null | undefined>;
  /**
   * The oldest request that the leader is still waiting to see chosen, or null if there is none.
   */
  readonly open: RewindableValue<{ node: NodeId; ballot: number; slot: number; us: Micros } | null>;
}

function createViolation(world: WorldView, why: string, nodes: readonly NodeId[]): Violation {
  return { event: world.events - 1, us: world.us, why, nodes };
}

/** True if the node is proposing or has a timer set to propose. */
function isActiveProposer(world: WorldView, node: NodeId): boolean {
  const { up, state, timers } = world.node(node);
  const { chosen, phase } = state as SingleDecreeNodeState;
  if (!up || chosen !== null) return false;
  return phase !== 'idle' || timers.some(({ name }) => name === 'propose' || name === 'retry');
}

/**
 * Returns the nodes that handled an event or crashed in this step. The first call returns all
 * nodes, because checking may start mid-run.
 */
function getAffectedNodes(
  { aloneSince }: ProgressState,
  step: Step,
  facts: readonly Fact[],
): readonly NodeId[] {
  if (aloneSince.now === undefined) return step.world.candidates;
  const crashed = facts.flatMap((fact) => (fact.fact === 'crashed' ? [fact.node] : []));
  return step.node === null ? crashed : [...crashed, step.node];
}

function watchProposers(memory: ProgressState, step: Step, facts: readonly Fact[]): void {
  const { active, aloneSince } = memory;
  for (const node of getAffectedNodes(memory, step, facts)) {
    const is = isActiveProposer(step.world, node);
    if (aloneSince.now !== undefined && (active.get(node) ?? false) === is) continue;
    active.set(node, is);
    const count = step.world.candidates.filter((id) => active.get(id) === true).length;
    aloneSince.now = count === 1 ? step.event.us : null;
  }
}

/** Reports a violation if the only proposer has had enough time and still has no decision. */
function checkLoneProposerDecides(
  memory: ProgressState,
  run: CheckerRunInfo,
  world: WorldView,
  ledger: FaultStats,
): Violation | null {
  const since = memory.aloneSince.now;
  if (since === null || since === undefined) return null;
  const { proposeAtUs } = run.params as SingleDecreeParams;
  const retryUs = getMaxRetryUs(world);
  const firstUs = Math.max(...proposeAtUs);
  const fromUs = Math.max(since, memory.quietSince.now, firstUs);
  // The time limit allows for two ballots: one that is rejected, and a higher one that succeeds.
  if (world.us - fromUs <= 4 * getMaxRoundTripUs(ledger) + 3 * retryUs) return null;
  const node = world.candidates.find((id) => memory.active.get(id) === true);
  if (node === undefined || !findLargestLiveGroup(world).includes(node)) return null;
  const ms = (world.us - fromUs) / 1000;
  return createViolation(
    world,
    formatClause`${node} has been the only proposer for ${ms} ms without reaching a decision`,
    [node],
  );
}

// Tracks the oldest request that the Multi-Paxos leader has not yet seen chosen.

function watchRequests({ open }: ProgressState, step: Step): void {
  const { node, after } = step;
  if (node === null || after === null) return;
  const { role, ballot, stable, nextSlot, proposals } = after as MultiPaxosNodeState;
  const { now } = open;
  const isOver = now?.node === node && (role !== 'leader' || stable.ledger.length >= now.slot);
  if (isOver || (now !== null && role === 'leader' && ballot > now.ballot)) open.now = null;
  if (open.now !== null || step.event.kind !== 'request' || role !== 'leader') return;
  const slot = nextSlot - 1;
  if (proposals.some((one) => one.slot === slot)) {
    open.now = { node, ballot, slot, us: step.event.us };
  }
}

function checkLeaderElected(memory: ProgressState, world: WorldView): Violation | null {
  const waitedUs = world.us - memory.quietSince.now;
  if (
    world.leaderships.length > 0 ||
    waitedUs <= MAX_TIMEOUTS_WITHOUT_LEADER * getMaxRetryUs(world)
  )
    return null;
  return createViolation(
    world,
    formatClause`there has been no leader for ${waitedUs / 1000} ms, even though a majority is running and connected`,
    [],
  );
}

function checkRequestChosen(
  memory: ProgressState,
  world: WorldView,
  ledger: FaultStats,
): Violation | null {
  const { now } = memory.open;
  if (now === null) return null;
  const waitedUs = world.us - Math.max(now.us, memory.quietSince.now);
  const isEstablishedLeader = world.leaderships.some(
    ({ node, attempt }) => node === now.node && attempt === now.ballot,
  );
  const { heartbeatUs } = world.node(now.node).params as MultiPaxosParams;
  if (!isEstablishedLeader || waitedUs <= 4 * heartbeatUs + 4 * getMaxRoundTripUs(ledger))
    return null;
  return createViolation(
    world,
    formatClause`${now.node}’s proposal for slot ${now.slot} has been pending for ${waitedUs / 1000} ms`,
    [now.node],
  );
}

/** Returns the longest retry timeout used at any point in the run. */
function getMaxRetryUs(world: WorldView): Micros {
  return Math.max(...listParamSets<SingleDecreeParams>(world).map((one) => one.retryUsMax));
}

/** A node's election timeout must allow for the heartbeat interval of any Multi-Paxos leader. */
function withSlowestHeartbeat(
  own: MultiPaxosParams,
  all: readonly MultiPaxosParams[],
): MultiPaxosParams {
  if (getPaxosConsensusVariant(own) === 'single') return own;
  return { ...own, heartbeatUs: Math.max(...all.map(({ heartbeatUs }) => heartbeatUs)) };
}

/** Describes the timing assumption that failed, or returns an empty string if all held. */
function findBrokenTimingAssumption(params: object, ledger: FaultStats): string {
  const { retryUsMin, retryUsMax, nack } = params as SingleDecreeParams | MultiPaxosParams;
  const round = getMaxRoundTripUs(ledger);
  if (getPaxosConsensusVariant(params) === 'single') {
    if (!nack) return 'without Nacks, a proposer cannot learn how high its next ballot must be';
    return retryUsMin > 2 * round ? '' : 'the retry timeout does not allow for two round trips';
  }
  const { heartbeatUs } = params as MultiPaxosParams;
  if (round * 5 > retryUsMin)
    return 'a round trip took more than one fifth of the shortest election timeout';
  if (heartbeatUs + 2 * round > retryUsMin)
    return 'heartbeats are too infrequent for the shortest election timeout';
  if (retryUsMax - retryUsMin < 3 * round)
    return 'the election timeout range is too narrow to prevent dueling proposers';
  return '';
}

function recordStep(
  memory: ProgressState,
  run: CheckerRunInfo,
  step: Step,
  facts: readonly Fact[],
): void {
  const { quietSince } = memory;
  if (isFaultOrManualStep(step, facts)) quietSince.now = step.event.us;
  if (getPaxosConsensusVariant(step.params) === 'single') watchProposers(memory, step, facts);
  else watchRequests(memory, step);
}

function createProgressChecker(run: CheckerRunInfo): Checker {
  const memory: ProgressState = {
    quietSince: createRewindableValue<Micros>(0),
    active: createRewindableMap(),
    aloneSince: createRewindableValue<Micros | null | undefined>(undefined),
    open: createRewindableValue<ProgressState['open']['now']>(null),
  };
  const { quietSince, active, aloneSince, open } = memory;
  const isSingle = getPaxosConsensusVariant(run.params) === 'single';
  return createStatefulChecker([quietSince, active, aloneSince, open], {
    see: (step, facts) => {
      recordStep(memory, run, step, facts);
      return null;
    },
    judge: (world, ledger) => {
      if (describeQuorumProblem(world) !== '') return null;
      if (isSingle) return checkLoneProposerDecides(memory, run, world, ledger);
      return checkLeaderElected(memory, world) ?? checkRequestChosen(memory, world, ledger);
    },
    assumed: (ledger, world) => {
      const slow = explainForAnyParams(listParamSets(world, withSlowestHeartbeat), (one) =>
        findBrokenTimingAssumption(one, ledger),
      );
      const why = describeQuorumProblem(world) || describeTimingInterference(world, ledger) || slow;
      return { held: why === '', why };
    },
    remark: describeQuorumProblem,
  });
}

/**
 * A checker that never reports anything. Used for PaxosLease, whose liveness is checked separately.
 */
const noOpChecker: Checker = { see: () => null, mark: () => null, rewind: () => undefined };

export const paxosLivenessProperty: Property = {
  id: 'P7',
  kind: 'IF',
  liveness: true,
  claim: 'Progress: a proposer that is not preempted soon reaches a decision.',
  assumes:
    'A majority is running and fully connected, no messages are lost or held, and message delays are short.',
  source: 'Lamport, Paxos Made Simple, section 2.4: Progress',
  start: (run) =>
    getPaxosConsensusVariant(run.params) === null ? noOpChecker : createProgressChecker(run),
};
