/**
 * Properties PL3 to PL7: invariants that each PaxosLease node keeps under any fault. Each step is
 * checked against timers, states and messages, not against the rules that the node reports.
 */
import type { NodeId, Step, Micros } from '../../../../engine/protocol';
import { breach, history, remembering, stateless } from '../../../../properties/history';
import type { Breach, Property } from '../../../../properties/types';
import {
  handled,
  ms,
  ofLease,
  ownTimer,
  paramsOf,
  placeOf,
  restartsOf,
  sent,
  stepped,
} from './view';
import type { Stepped } from './view';
import { majorityOf } from '../../../../properties/steps';

/**
 * The proposer must start its lease timer, for the proposed duration, before it sends the first
 * Propose.
 */
function proposesEarly(step: Step, { node }: Stepped): Breach | null {
  let startedUs: Micros = 0;
  for (const effect of step.effects) {
    if (effect.do === 'setTimer' && effect.name === 'lease') startedUs = effect.us;
    if (effect.do !== 'send' || effect.message.type !== 'Propose') continue;
    if (startedUs === effect.message['forUs']) return null;
    return breach(step, `${node} sends Propose before starting its lease timer`, [node]);
  }
  return null;
}

/**
 * A node may acquire the lease only while its lease timer is running, and must give it up when the
 * timer fires.
 */
function outlives(step: Step, { node, before, after }: Stepped): Breach | null {
  if (after.held === null) return null;
  const { event, world } = step;
  const isEnd =
    event.kind === 'timer' &&
    event.timer?.name === 'lease' &&
    event.timer.key === before.held?.timer;
  if (isEnd && after.held === before.held) {
    return breach(step, `${node} still holds the lease after its lease timer has expired`, [node]);
  }
  if (after.held === before.held || ownTimer(world, node) !== null) return null;
  return breach(step, `${node} acquires the lease while its lease timer is not running`, [node]);
}

export const ownTimerRules: Property = ofLease({
  id: 'PL3',
  kind: 'MUST',
  claim:
    'A proposer starts its lease timer before sending Propose and steps down when the timer expires.',
  assumes: '',
  source: 'PaxosLease, section 3, steps 3 to 5',
  start: () =>
    stateless((step) => {
      const seen = stepped(step);
      return seen === null ? null : (proposesEarly(step, seen) ?? outlives(step, seen));
    }),
});

const ANSWERS: readonly string[] = ['PrepareReply', 'ProposeReply', 'Nack'];

export const silentAfterRestart: Property = ofLease({
  id: 'PL4',
  kind: 'MUST',
  claim: 'A restarted acceptor does not reply until the configured wait (M) has elapsed.',
  assumes: '',
  source: 'PaxosLease, section 3: acceptors wait M before they rejoin',
  start: () => {
    /** The end of each node's restart wait, on its local clock. */
    const until = history<NodeId, Micros>();
    return remembering([until], {
      see: (step) => {
        const { event, node, world } = step;
        if (node === null || step.after === null) return null;
        const { localUs } = world.node(node).clock;
        const { restartWaitUs } = paramsOf(step);
        if (event.kind === 'restart' && restartWaitUs !== null) {
          until.set(node, localUs + restartWaitUs);
        }
        if (event.kind === 'timer' && event.timer?.name === 'silence' && step.byHand) {
          until.delete(node);
        }
        const dueUs = until.get(node);
        const answer = ANSWERS.find((type) => sent(step, type) !== null);
        if (dueUs === undefined || answer === undefined || localUs >= dueUs) return null;
        const why = `${node} sends a ${answer} ${ms(dueUs - localUs)} ms before its restart wait ends`;
        return breach(step, why, [node]);
      },
    });
  },
});

/**
 * The promised ballot never decreases, replies respect it, and an accepted proposal is dropped only
 * when it is replaced, released or expired.
 */
function breaksPromise(step: Step, { node, before, after }: Stepped): Breach | null {
  if (step.event.kind === 'restart') return null;
  if (after.promised < before.promised) {
    return breach(step, `${node} lowers its promised ballot`, [node]);
  }
  const asked = handled(step, 'Prepare') ?? handled(step, 'Propose');
  const answer = sent(step, 'PrepareReply') ?? sent(step, 'ProposeReply');
  if (asked !== null && answer !== null && Number(asked['b']) < before.promised) {
    return breach(step, `${node} agrees to a ballot lower than the one it promised`, [node]);
  }
  if (sent(step, 'ProposeReply') !== null && after.promised < Number(asked?.['b'])) {
    return breach(step, `${node} accepts a ballot without promising it`, [node]);
  }
  if (before.accepted === null || after.accepted === before.accepted) return null;
  const isReplaced = handled(step, 'Propose') !== null;
  const isReleased = handled(step, 'Release')?.['b'] === before.accepted.ballot;
  const isOver = step.event.kind === 'timer' && step.event.timer?.name === 'accepted';
  if (isReplaced || isReleased || isOver) return null;
  return breach(step, `${node} discards an accepted proposal before it expires`, [node]);
}

/** An acceptor must keep an accepted proposal for at least the proposed duration. */
function keepsShort(step: Step, { node }: Stepped): Breach | null {
  const proposal = handled(step, 'Propose');
  if (proposal === null || sent(step, 'ProposeReply') === null) return null;
  const isKept = step.effects.some(
    (one) =>
      one.do === 'setTimer' && one.name === 'accepted' && one.us >= Number(proposal['forUs']),
  );
  return isKept
    ? null
    : breach(step, `${node} grants the lease for less time than was proposed`, [node]);
}

export const acceptorRules: Property = ofLease({
  id: 'PL5',
  kind: 'MUST',
  claim: 'An acceptor never breaks a promise or revokes a lease before it expires.',
  assumes: '',
  source: 'PaxosLease, sections 3 and 7',
  start: () =>
    stateless((step) => {
      const seen = stepped(step);
      return seen === null ? null : (breaksPromise(step, seen) ?? keepsShort(step, seen));
    }),
});

export const oneProposal: Property = ofLease({
  id: 'PL6',
  kind: 'MUST',
  claim: 'No ballot is ever used twice.',
  assumes: '',
  unless: ({ wiped }) => (wiped > 0 ? 'a disk was wiped, which erased the restart counter' : ''),
  source: 'PaxosLease, section 2: ballot numbers are globally unique',
  start: (run) => {
    /** The highest ballot sent, keyed by message type, proposer and restart counter. */
    const highest = history<string, number>();
    return remembering([highest], {
      see: (step) => {
        const { node } = step;
        if (node === null) return null;
        for (const type of ['Prepare', 'Propose']) {
          const b = sent(step, type)?.['b'];
          if (typeof b !== 'number') continue;
          if (run.candidates[placeOf(b) - 1] !== node) {
            return breach(step, `${node} uses another proposer’s ballot`, [node]);
          }
          const key = `${type} ${node} ${restartsOf(b)}`;
          if (b <= (highest.get(key) ?? 0)) {
            return breach(step, `${node} reuses one of its ballots`, [node]);
          }
          highest.set(key, b);
        }
        return null;
      },
    });
  },
});

export const majorities: Property = ofLease({
  id: 'PL7',
  kind: 'MUST',
  claim: 'No node acquires the lease without a majority.',
  assumes: '',
  unless: ({ wiped }) => (wiped > 0 ? 'a disk was wiped, which erased the restart counter' : ''),
  source: 'PaxosLease, section 3, steps 3 and 5; section 6',
  start: (run) => {
    const needed = majorityOf(run.candidates);
    /**
     * Acceptors that replied positively, keyed by message type and ballot. Only each proposer's
     * latest ballot is kept.
     */
    const favour = history<string, readonly NodeId[]>();
    const current = history<NodeId, number>();
    const count = (type: string, b: number): number => favour.get(`${type} ${b}`)?.length ?? 0;
    const note = (type: string, step: Step): void => {
      const message = handled(step, type);
      const { from, node } = step;
      if (message === null || from === null || node === null) return;
      const { b, owner = null } = message;
      if (b !== current.get(node) || (owner !== null && owner !== node)) return;
      const key = `${type} ${String(b)}`;
      const known = favour.get(key) ?? [];
      if (!known.includes(from)) favour.set(key, [...known, from]);
    };
    return remembering([favour, current], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        note('PrepareReply', step);
        note('ProposeReply', step);
        const b = sent(step, 'Propose')?.['b'];
        if (typeof b === 'number' && count('PrepareReply', b) < needed) {
          const why = `${node} sends Propose with only ${count('PrepareReply', b)} of the ${needed} positive replies it needs`;
          return breach(step, why, [node]);
        }
        const { held } = after;
        const isSeated = step.event.kind === 'start';
        if (held !== null && held !== before.held && !isSeated) {
          const accepted = count('ProposeReply', held.ballot);
          if (accepted < needed) {
            const why = `${node} acquires the lease with only ${accepted} of the ${needed} acceptances it needs`;
            return breach(step, why, [node]);
          }
        }
        begin(step, node);
        return null;
      },
    });

    /** Discards the replies to a proposer's previous round when it starts a new one. */
    function begin(step: Step, node: NodeId): void {
      const b = sent(step, 'Prepare')?.['b'];
      if (typeof b !== 'number') return;
      const last = current.get(node);
      if (last !== undefined) {
        favour.delete(`PrepareReply ${last}`);
        favour.delete(`ProposeReply ${last}`);
      }
      current.set(node, b);
    }
  },
});
