/**
 * Checks the invariants that each PaxosLease node keeps under any fault (PL3 to PL7). The checks
 * inspect timers, states and messages, and do not trust the rule IDs that handlers report.
 */
import type { NodeId, Step, Micros } from '../../../../engine/protocol';
import { formatClause } from '../../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../../properties/rewindableState';
import type { Violation, Property } from '../../../../properties/types';
import {
  getHandledMessage,
  usToMs,
  restrictToLeaseVariant,
  findRunningLeaseTimer,
  getLeaseParams,
  getBallotProposerPosition,
  getBallotRestartCounter,
  findSentMessage,
  getLeaseNodeTransition,
} from './stateAccessors';
import type { LeaseNodeTransition } from './stateAccessors';
import { getMajoritySize } from '../../../../properties/stepAccessors';
import { describeWipe } from '../../../../properties/describeFaults';

/**
 * The proposer must start its lease timer, for the proposed duration, before it sends the first
 * Propose.
 */
function checkTimerStartsBeforePropose(
  step: Step,
  { node }: LeaseNodeTransition,
): Violation | null {
  let startedUs: Micros = 0;
  for (const effect of step.effects) {
    if (effect.do === 'setTimer' && effect.name === 'lease') startedUs = effect.us;
    if (effect.do !== 'send' || effect.message.type !== 'Propose') continue;
    if (startedUs === effect.message['forUs']) return null;
    return createViolation(
      step,
      formatClause`${node} sends Propose before starting its lease timer`,
      [node],
    );
  }
  return null;
}

/**
 * A node may acquire the lease only while its lease timer is running, and must give it up when the
 * timer fires.
 */
function checkLeaseEndsWithTimer(
  step: Step,
  { node, before, after }: LeaseNodeTransition,
): Violation | null {
  if (after.held === null) return null;
  const { event, world } = step;
  const isEnd =
    event.kind === 'timer' &&
    event.timer?.name === 'lease' &&
    event.timer.key === before.held?.timer;
  if (isEnd && after.held === before.held) {
    return createViolation(
      step,
      formatClause`${node} still holds the lease after its lease timer has expired`,
      [node],
    );
  }
  if (after.held === before.held || findRunningLeaseTimer(world, node) !== null) return null;
  return createViolation(
    step,
    formatClause`${node} acquires the lease while its lease timer is not running`,
    [node],
  );
}

export const leaseEndsWithTimerProperty: Property = restrictToLeaseVariant({
  id: 'PL3',
  kind: 'MUST',
  isInternal: true,
  claim:
    'A proposer starts its lease timer before sending Propose and steps down when the timer expires.',
  assumes: '',
  source: 'PaxosLease, section 3, steps 3 to 5',
  start: () =>
    createStatelessChecker((step) => {
      const transition = getLeaseNodeTransition(step);
      return transition === null
        ? null
        : (checkTimerStartsBeforePropose(step, transition) ??
            checkLeaseEndsWithTimer(step, transition));
    }),
});

const REPLY_TYPES: readonly string[] = ['PrepareReply', 'ProposeReply', 'Nack'];

export const acceptorWaitsAfterRestartProperty: Property = restrictToLeaseVariant({
  id: 'PL4',
  kind: 'MUST',
  isInternal: true,
  claim: 'A restarted acceptor does not reply until the configured wait (M) has elapsed.',
  assumes: '',
  source: 'PaxosLease, section 3: acceptors wait M before they rejoin',
  start: () => {
    /** The end of each node's restart wait, on its local clock. */
    const until = createRewindableMap<NodeId, Micros>();
    return createStatefulChecker([until], {
      see: (step) => {
        const { event, node, world } = step;
        if (node === null || step.after === null) return null;
        const { localUs } = world.node(node).clock;
        const { restartWaitUs } = getLeaseParams(step);
        if (event.kind === 'restart' && restartWaitUs !== null) {
          until.set(node, localUs + restartWaitUs);
        }
        if (event.kind === 'timer' && event.timer?.name === 'silence' && step.byHand) {
          until.delete(node);
        }
        const dueUs = until.get(node);
        const answer = REPLY_TYPES.find((type) => findSentMessage(step, type) !== null);
        if (dueUs === undefined || answer === undefined || localUs >= dueUs) return null;
        const why = formatClause`${node} sends a ${answer} ${usToMs(dueUs - localUs)} ms before its restart wait ends`;
        return createViolation(step, why, [node]);
      },
    });
  },
});

/**
 * Checks that an acceptor never lowers its promised ballot or replies against its promise. It may
 * drop an accepted proposal only when the proposal is replaced, released or expired.
 */
function checkPromiseKept(
  step: Step,
  { node, before, after }: LeaseNodeTransition,
): Violation | null {
  if (step.event.kind === 'restart') return null;
  if (after.promised < before.promised) {
    return createViolation(step, formatClause`${node} lowers its promised ballot`, [node]);
  }
  const asked = getHandledMessage(step, 'Prepare') ?? getHandledMessage(step, 'Propose');
  const answer = findSentMessage(step, 'PrepareReply') ?? findSentMessage(step, 'ProposeReply');
  if (asked !== null && answer !== null && Number(asked['b']) < before.promised) {
    return createViolation(
      step,
      formatClause`${node} agrees to a ballot lower than the one it promised`,
      [node],
    );
  }
  if (findSentMessage(step, 'ProposeReply') !== null && after.promised < Number(asked?.['b'])) {
    return createViolation(step, formatClause`${node} accepts a ballot without promising it`, [
      node,
    ]);
  }
  if (before.accepted === null || after.accepted === before.accepted) return null;
  const isReplaced = getHandledMessage(step, 'Propose') !== null;
  const isReleased = getHandledMessage(step, 'Release')?.['b'] === before.accepted.ballot;
  const isOver = step.event.kind === 'timer' && step.event.timer?.name === 'accepted';
  if (isReplaced || isReleased || isOver) return null;
  return createViolation(
    step,
    formatClause`${node} discards an accepted proposal before it expires`,
    [node],
  );
}

/** An acceptor must keep an accepted proposal for at least the proposed duration. */
function checkGrantDuration(step: Step, { node }: LeaseNodeTransition): Violation | null {
  const proposal = getHandledMessage(step, 'Propose');
  if (proposal === null || findSentMessage(step, 'ProposeReply') === null) return null;
  const isKept = step.effects.some(
    (one) =>
      one.do === 'setTimer' && one.name === 'accepted' && one.us >= Number(proposal['forUs']),
  );
  return isKept
    ? null
    : createViolation(
        step,
        formatClause`${node} grants the lease for less time than was proposed`,
        [node],
      );
}

export const acceptorKeepsPromisesProperty: Property = restrictToLeaseVariant({
  id: 'PL5',
  kind: 'MUST',
  isInternal: true,
  claim: 'An acceptor never breaks a promise or revokes a lease before it expires.',
  assumes: '',
  source: 'PaxosLease, sections 3 and 7',
  start: () =>
    createStatelessChecker((step) => {
      const transition = getLeaseNodeTransition(step);
      return transition === null
        ? null
        : (checkPromiseKept(step, transition) ?? checkGrantDuration(step, transition));
    }),
});

export const uniqueBallotsProperty: Property = restrictToLeaseVariant({
  id: 'PL6',
  kind: 'MUST',
  isInternal: true,
  claim: 'No ballot is ever used twice.',
  assumes: '',
  unless: (faultStats, world) =>
    describeWipe(faultStats, world.candidates, 'which erased the restart counter'),
  source: 'PaxosLease, section 2: ballot numbers are globally unique',
  start: (run) => {
    /** The highest ballot sent, keyed by message type, proposer and restart counter. */
    const highest = createRewindableMap<string, number>();
    return createStatefulChecker([highest], {
      see: (step) => {
        const { node } = step;
        if (node === null) return null;
        for (const type of ['Prepare', 'Propose']) {
          const b = findSentMessage(step, type)?.['b'];
          if (typeof b !== 'number') continue;
          if (run.candidates[getBallotProposerPosition(b) - 1] !== node) {
            return createViolation(step, formatClause`${node} uses another proposer’s ballot`, [
              node,
            ]);
          }
          const key = `${type} ${node} ${getBallotRestartCounter(b)}`;
          if (b <= (highest.get(key) ?? 0)) {
            return createViolation(step, formatClause`${node} reuses one of its ballots`, [node]);
          }
          highest.set(key, b);
        }
        return null;
      },
    });
  },
});

export const leaseRequiresMajorityProperty: Property = restrictToLeaseVariant({
  id: 'PL7',
  kind: 'MUST',
  isInternal: true,
  claim: 'No node acquires the lease without a majority.',
  assumes: '',
  unless: (faultStats, world) =>
    describeWipe(faultStats, world.candidates, 'which erased the restart counter'),
  source: 'PaxosLease, section 3, steps 3 and 5; section 6',
  start: (run) => {
    const needed = getMajoritySize(run.candidates);
    /**
     * The acceptors that replied yes, keyed by message type and ballot. Only each proposer's latest
     * ballot is kept.
     */
    const positiveReplies = createRewindableMap<string, readonly NodeId[]>();
    const current = createRewindableMap<NodeId, number>();
    const count = (type: string, b: number): number =>
      positiveReplies.get(`${type} ${b}`)?.length ?? 0;
    const recordReply = (type: string, step: Step): void => {
      const message = getHandledMessage(step, type);
      const { from, node } = step;
      if (message === null || from === null || node === null) return;
      const { b, owner = null } = message;
      if (b !== current.get(node) || (owner !== null && owner !== node)) return;
      const key = `${type} ${String(b)}`;
      const known = positiveReplies.get(key) ?? [];
      if (!known.includes(from)) positiveReplies.set(key, [...known, from]);
    };
    return createStatefulChecker([positiveReplies, current], {
      see: (step) => {
        const transition = getLeaseNodeTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        recordReply('PrepareReply', step);
        recordReply('ProposeReply', step);
        const b = findSentMessage(step, 'Propose')?.['b'];
        if (typeof b === 'number' && count('PrepareReply', b) < needed) {
          const why = formatClause`${node} sends Propose although it needs ${needed} positive replies and has only ${count('PrepareReply', b)}`;
          return createViolation(step, why, [node]);
        }
        const { held } = after;
        const isInitialState = step.event.kind === 'start';
        if (held !== null && held !== before.held && !isInitialState) {
          const accepted = count('ProposeReply', held.ballot);
          if (accepted < needed) {
            const why = formatClause`${node} acquires the lease although it needs ${needed} acceptances and has only ${accepted}`;
            return createViolation(step, why, [node]);
          }
        }
        trackNewRound(step, node);
        return null;
      },
    });

    /** Discards the replies to a proposer's previous round when it starts a new one. */
    function trackNewRound(step: Step, node: NodeId): void {
      const b = findSentMessage(step, 'Prepare')?.['b'];
      if (typeof b !== 'number') return;
      const last = current.get(node);
      if (last !== undefined) {
        positiveReplies.delete(`PrepareReply ${last}`);
        positiveReplies.delete(`ProposeReply ${last}`);
      }
      current.set(node, b);
    }
  },
});
