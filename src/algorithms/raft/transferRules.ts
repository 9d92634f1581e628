/** Leadership transfer (Raft thesis §3.10): rules by id, with what is said of them, its message and other words. */
import type { Face } from '../../engine/protocol';
import type { Rules } from '../shared/ruleTable';
import type { RaftParams, RaftState } from './types';

const onTransfer = { group: 'Leadership transfer', source: 'Raft thesis §3.10' };
const onTold = { group: 'On TimeoutNow' };

export const transferRules = {
  TL1: {
    ...onTransfer,
    source: 'etcd-io/raft',
    if: 'not leader, or the target is not another voter that stays one, or is the target already',
    do: 'nothing',
    say: {
      by: 'why',
      follows: '{{node}} does not lead, so it has nothing to hand over.',
      nobody:
        '{{node}} keeps leading: it can only transfer leadership to another voter that is not being removed or demoted.',
      same: '{{node}} goes on handing over to {{transferee}}.',
    },
    tell: ({ before: { role, transferee } }) => ({
      why: role !== 'leader' ? 'follows' : transferee === null ? 'nobody' : 'same',
      transferee,
    }),
  },
  TL2: {
    ...onTransfer,
    do: [
      'else: accept no requests or membership changes; wait for min at most',
      '  send the target the entries that it lacks',
    ],
    news: 4,
    say: {
      by: 'hasAll',
      true: '{{node}} hands over: {{target}} has the whole log, so {{node}} tells it to stand for election.',
      false:
        '{{node}} will hand over to {{target}}, and first sends it the entries that it may lack.',
    },
  },
  TL3: {
    ...onTransfer,
    do: 'when the target has the whole log, with any accepted change: send it TimeoutNow',
    news: 3,
    say: '{{from}} has the whole log of {{node}} now, which tells it to stand for election.',
  },
  TL4: {
    ...onTransfer,
    do: 'when that time is over: give it up, and take requests again',
    say: '{{target}} has not taken over, so {{node}} gives it up and takes requests again.',
  },
  TN1: {
    ...onTold,
    source: 'etcd-io/raft',
    if: 'its term is older, or leader, or not a voter',
    do: 'ignore',
    say: {
      by: 'why',
      nonVoter: '{{node}} is not a voter, so it ignores TimeoutNow from {{from}}.',
      leader: '{{node}} leads term {{term}} itself, so it need not stand again for {{from}}.',
      other: '{{node}} is in term {{term}} already, so the word of {{from}} comes too late.',
    },
    tell: ({ values: { role = null, asked, currentTerm } }) => ({
      why: role !== 'leader' && asked === currentTerm ? 'nonVoter' : role,
    }),
  },
  TN2: {
    ...onTold,
    source: 'Raft thesis §3.10',
    do: 'else: begin the election (E1) at once, without PreVote, marked as a transfer',
    news: 1,
    say: '{{from}} hands over to {{node}}, which asks for votes in term {{term}} at once.',
  },
} satisfies Rules<RaftState, RaftParams>;

export const transferMessages: Face['messages'] = {
  TimeoutNow: () => ({
    ...{ word: 'word.timeoutNow', initial: 'S', shape: 'announce', colour: 'lead' },
  }),
};

export const transferTexts = {
  'wait.transfer': 'transfer timer',
  'until.transfer': 'time until it gives the hand-over up',
  'word.timeoutNow': 'Stand now',
  'action.transfer': 'hand over leadership',
  'why.told': 'the leader hands over to it',
  'var.transferee': 'To whom it is handing over.',
};
