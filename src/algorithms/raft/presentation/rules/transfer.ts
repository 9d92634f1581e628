/** The rules for leadership transfer (Raft thesis §3.10). */
import type { Rules } from './types';

const onTransfer = { group: 'Leadership transfer', source: 'Raft thesis §3.10' };

const onTimeoutNow = { group: 'On TimeoutNow' };

export const transferRules = {
  TL1: {
    ...onTransfer,
    source: 'etcd-io/raft',
    if: 'not leader, or the target is not an eligible voter, or the same transfer is in progress',
    do: 'do nothing',
    row: { same: '[is|are] already handing over', other: 'cannot hand over' },
    caption: {
      by: 'why',
      follows: '{{node, Node}} is not the leader, so it cannot transfer leadership.',
      nobody:
        '{{node, Node}} remains the leader. It can only transfer leadership to another voter that is not being removed or demoted.',
      same: '{{node, Node}} is already transferring leadership to {{transferee, node}}.',
    },
    getValues: ({ before: { role, transferee } }) => ({
      why: role !== 'leader' ? 'follows' : transferee === null ? 'nobody' : 'same',
      transferee,
    }),
  },
  TL2: {
    ...onTransfer,
    do: [
      'else: reject requests and membership changes for up to the minimum election timeout',
      '  send the target any entries it is missing',
    ],
    priority: 4,
    row: {
      true: 'hand[s|] over to {{target, node}}',
      other: 'prepare[s|] {{target, node}} to take over',
    },
    caption: {
      by: 'hasAll',
      true: '{{node, Node}} transfers leadership to {{target, node}}, whose log is up-to-date, by sending it TimeoutNow.',
      false:
        '{{node, Node}} starts transferring leadership to {{target, node}}. First it sends any entries that {{target, node}} may be missing.',
    },
  },
  TL3: {
    ...onTransfer,
    do: "when the target's log is up-to-date, including any accepted change: send it TimeoutNow",
    priority: 3,
    row: 'hand[s|] over to {{peers}}',
    caption:
      "{{from, Node}}'s log is now up-to-date, so {{node, node}} sends it TimeoutNow to make it start an election.",
  },
  TL4: {
    ...onTransfer,
    do: 'when the transfer times out: abort it and accept requests again',
    row: 'abort[s|] the transfer',
    caption:
      'The transfer to {{target, node}} times out, so {{node, node}} aborts it and accepts requests again.',
  },
  TN1: {
    ...onTimeoutNow,
    source: 'etcd-io/raft',
    if: 'message.term is stale, or already leader, or not a voter',
    do: 'ignore',
    row: 'ignore[s|] TimeoutNow',
    caption: {
      by: 'why',
      nonVoter: '{{node, Node}} is not a voter, so it ignores TimeoutNow from {{from, node}}.',
      leader:
        '{{node, Node}} is already the leader of term {{term}}, so it ignores TimeoutNow from {{from, node}}.',
      other:
        '{{node, Node}} is already in term {{term}}, so it ignores the outdated TimeoutNow from {{from, node}}.',
    },
    getValues: ({ values: { role = null, asked, currentTerm } }) => ({
      why: role !== 'leader' && asked === currentTerm ? 'nonVoter' : role,
    }),
  },
  TN2: {
    ...onTimeoutNow,
    source: 'Raft thesis §3.10',
    do: 'else: start an election (E1) immediately, skipping PreVote, and mark it as a transfer',
    priority: 1,
    row: '[starts an election|start elections]< for term {{term}}|>',
    action: 'startElection(term)',
    caption:
      '{{node, Node}} receives TimeoutNow from {{from, node}} and immediately starts an election for term {{term}}.',
  },
} satisfies Rules;
