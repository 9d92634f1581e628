/**
 * Checks the invariants that each PaxosLease node keeps under any fault (PL3 to PL7). The checks
 * inspect timers, states and messages, and do not trust the rule IDs that handlers report.
 */
import type { Micros, NodeId, Step, WorldView } from '../../../../engine/protocol';
import { formatNode } from '../../../../lib/nodeNames';
import { formatRoundedTime } from '../../../../lib/textFormats';
import { defineProperty } from '../../../../properties/defineProperty';
import { describeWipe } from '../../../../properties/describeFaults';
import { createRewindableMap } from '../../../../properties/rewindableState';
import { getMajoritySize } from '../../../../properties/stepAccessors';
import type { NodeTransition } from '../../../../properties/stepAccessors';
import type { CheckerRunInfo, FaultStats } from '../../../../properties/types';
import type { LeaseState } from '../../protocol/lease/types';
import type { LeaseParams } from '../../protocol/types';
import {
  findRunningLeaseTimer,
  findSentMessage,
  getBallotProposerPosition,
  getBallotRestartCounter,
  getHandledMessage,
  getTransition,
  isLeaseRun,
} from './stateAccessors';

type Transition = NodeTransition<LeaseState>;

/**
 * The proposer must start its lease timer, for the proposed duration, before it sends the first
 * Propose.
 */
function checkTimerStartsBeforePropose(step: Step, { node }: Transition): string | null {
  let startedUs: Micros = 0;
  for (const effect of step.effects) {
    if (effect.do === 'setTimer' && effect.name === 'lease') startedUs = effect.us;
    if (effect.do !== 'send' || effect.message.type !== 'Propose') continue;
    if (startedUs === effect.message['forUs']) return null;
    return `${formatNode(node)} sends Propose before starting its lease timer`;
  }
  return null;
}

/**
 * A node may acquire the lease only while its lease timer is running, and must give it up when the
 * timer fires.
 */
function checkLeaseEndsWithTimer(step: Step, { node, before, after }: Transition): string | null {
  if (after.held === null) return null;
  const { event, world } = step;
  const isEnd =
    event.kind === 'timer' &&
    event.timer?.name === 'lease' &&
    event.timer.key === before.held?.timer;
  if (isEnd && after.held === before.held)
    return `${formatNode(node)} still holds the lease after its lease timer has expired`;
  if (after.held === before.held || findRunningLeaseTimer(world, node) !== null) return null;
  return `${formatNode(node)} acquires the lease while its lease timer is not running`;
}

export const leaseEndsWithTimer = defineProperty({
  id: 'PL3',
  appliesTo: isLeaseRun,
  isInternal: true,
  claim:
    'A proposer starts its lease timer before sending Propose and steps down when the timer expires.',
  source: 'PaxosLease, section 3, steps 3 to 5',
  holds(step) {
    const transition = getTransition(step);
    if (transition === null) return true;
    return (
      checkTimerStartsBeforePropose(step, transition) ??
      checkLeaseEndsWithTimer(step, transition) ??
      true
    );
  },
});

const REPLY_TYPES: readonly string[] = ['PrepareReply', 'ProposeReply', 'Nack'];

export const waitsAfterRestart = defineProperty({
  id: 'PL4',
  appliesTo: isLeaseRun,
  isInternal: true,
  claim: 'A restarted acceptor does not reply until the configured wait (M) has elapsed.',
  source: 'PaxosLease, section 3: acceptors wait M before they rejoin',
  memory: () => ({
    /** The end of each node's restart wait, on its local clock. */
    until: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { until }) {
    const { event, node, world } = step;
    if (node === null || step.after === null) return true;
    const { localUs } = world.node(node).clock;
    const { restartWaitUs } = step.params as LeaseParams;
    if (event.kind === 'restart' && restartWaitUs !== null) {
      until.set(node, localUs + restartWaitUs);
    }
    if (event.kind === 'timer' && event.timer?.name === 'silence' && step.byHand) {
      until.delete(node);
    }
    const dueUs = until.get(node);
    const answer = REPLY_TYPES.find((type) => findSentMessage(step, type) !== null);
    if (dueUs === undefined || answer === undefined || localUs >= dueUs) return true;
    return `${formatNode(node)} sends a ${answer} ${formatRoundedTime((dueUs - localUs) / 1000)} before its restart wait ends`;
  },
});

/**
 * Checks that an acceptor never lowers its promised ballot or replies against its promise. It may
 * drop an accepted proposal only when the proposal is replaced, released or expired.
 */
function checkPromiseKept(step: Step, { node, before, after }: Transition): string | null {
  if (step.event.kind === 'restart') return null;
  if (after.promised < before.promised) return `${formatNode(node)} lowers its promised ballot`;
  const asked = getHandledMessage(step, 'Prepare') ?? getHandledMessage(step, 'Propose');
  const answer = findSentMessage(step, 'PrepareReply') ?? findSentMessage(step, 'ProposeReply');
  if (asked !== null && answer !== null && Number(asked['b']) < before.promised)
    return `${formatNode(node)} agrees to a ballot lower than the one it promised`;
  if (findSentMessage(step, 'ProposeReply') !== null && after.promised < Number(asked?.['b']))
    return `${formatNode(node)} accepts a ballot without promising it`;
  if (before.accepted === null || after.accepted === before.accepted) return null;
  const isReplaced = getHandledMessage(step, 'Propose') !== null;
  const isReleased = getHandledMessage(step, 'Release')?.['b'] === before.accepted.ballot;
  const isOver = step.event.kind === 'timer' && step.event.timer?.name === 'accepted';
  if (isReplaced || isReleased || isOver) return null;
  return `${formatNode(node)} discards an accepted proposal before it expires`;
}

/** An acceptor must keep an accepted proposal for at least the proposed duration. */
function checkGrantDuration(step: Step, { node }: Transition): string | null {
  const proposal = getHandledMessage(step, 'Propose');
  if (proposal === null || findSentMessage(step, 'ProposeReply') === null) return null;
  const isKept = step.effects.some(
    (one) =>
      one.do === 'setTimer' && one.name === 'accepted' && one.us >= Number(proposal['forUs']),
  );
  return isKept ? null : `${formatNode(node)} grants the lease for less time than was proposed`;
}

export const keepsPromisesAndGrants = defineProperty({
  id: 'PL5',
  appliesTo: isLeaseRun,
  isInternal: true,
  claim: 'An acceptor never breaks a promise or revokes a lease before it expires.',
  source: 'PaxosLease, sections 3 and 7',
  holds(step) {
    const transition = getTransition(step);
    if (transition === null) return true;
    return checkPromiseKept(step, transition) ?? checkGrantDuration(step, transition) ?? true;
  },
});

const describeErasedCounter = (faultStats: FaultStats, world: WorldView): string =>
  describeWipe(faultStats, world.candidates, 'which erased the restart counter');

export const uniqueBallots = defineProperty({
  id: 'PL6',
  appliesTo: isLeaseRun,
  isInternal: true,
  claim: 'No ballot is ever used twice.',
  unless: describeErasedCounter,
  source: 'PaxosLease, section 2: ballot numbers are globally unique',
  memory: ({ candidates }) => ({
    candidates,
    /** The highest ballot sent, keyed by message type, proposer and restart counter. */
    highest: createRewindableMap<string, number>(),
  }),
  holds(step, { candidates, highest }) {
    const { node } = step;
    if (node === null) return true;
    for (const type of ['Prepare', 'Propose']) {
      const b = findSentMessage(step, type)?.['b'];
      if (typeof b !== 'number') continue;
      if (candidates[getBallotProposerPosition(b) - 1] !== node)
        return `${formatNode(node)} uses another proposer’s ballot`;
      const key = `${type} ${node} ${getBallotRestartCounter(b)}`;
      if (b <= (highest.get(key) ?? 0)) return `${formatNode(node)} reuses one of its ballots`;
      highest.set(key, b);
    }
    return true;
  },
});

const createReplyMemory = (run: CheckerRunInfo) => ({
  needed: getMajoritySize(run.candidates),
  /**
   * The acceptors that replied yes, keyed by message type and ballot. Only each proposer's latest
   * ballot is kept.
   */
  positiveReplies: createRewindableMap<string, readonly NodeId[]>(),
  current: createRewindableMap<NodeId, number>(),
});

type ReplyMemory = ReturnType<typeof createReplyMemory>;

function recordReply(type: string, step: Step, { positiveReplies, current }: ReplyMemory): void {
  const message = getHandledMessage(step, type);
  const { from, node } = step;
  if (message === null || from === null || node === null) return;
  const { b, owner = null } = message;
  if (b !== current.get(node) || (owner !== null && owner !== node)) return;
  const key = `${type} ${String(b)}`;
  const known = positiveReplies.get(key) ?? [];
  if (!known.includes(from)) positiveReplies.set(key, [...known, from]);
}

/** Discards the replies to a proposer's previous round when it starts a new one. */
function trackNewRound(step: Step, node: NodeId, { positiveReplies, current }: ReplyMemory): void {
  const b = findSentMessage(step, 'Prepare')?.['b'];
  if (typeof b !== 'number') return;
  const last = current.get(node);
  if (last !== undefined) {
    positiveReplies.delete(`PrepareReply ${last}`);
    positiveReplies.delete(`ProposeReply ${last}`);
  }
  current.set(node, b);
}

export const requiresMajority = defineProperty({
  id: 'PL7',
  appliesTo: isLeaseRun,
  isInternal: true,
  claim: 'No node acquires the lease without a majority.',
  unless: describeErasedCounter,
  source: 'PaxosLease, section 3, steps 3 and 5; section 6',
  memory: createReplyMemory,
  holds(step, memory) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const { needed, positiveReplies } = memory;
    const count = (type: string, b: number): number =>
      positiveReplies.get(`${type} ${b}`)?.length ?? 0;
    recordReply('PrepareReply', step, memory);
    recordReply('ProposeReply', step, memory);
    const b = findSentMessage(step, 'Propose')?.['b'];
    if (typeof b === 'number' && count('PrepareReply', b) < needed)
      return `${formatNode(node)} sends Propose although it needs ${needed} positive replies and has only ${count('PrepareReply', b)}`;
    const { held } = after;
    const isInitialState = step.event.kind === 'start';
    if (held !== null && held !== before.held && !isInitialState) {
      const accepted = count('ProposeReply', held.ballot);
      if (accepted < needed)
        return `${formatNode(node)} acquires the lease although it needs ${needed} acceptances and has only ${accepted}`;
    }
    trackNewRound(step, node, memory);
    return true;
  },
});
