/** The pseudocode and captions of the variant `majority`. `i` is the node itself, `j` the sender and `e` the message's epoch. */
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { MajorityParams, MajorityState } from '../protocol/types';
import { COURSE, OURS, watchRules } from './rules';

const PROPOSE = 'Taking over';
const ON_CLAIM = 'On NEW_LEADER, COMMIT or CONFIRM from j';
const ON_NEW_LEADER = 'Then, on NEW_LEADER(e)';
const ON_COMMIT = 'Then, on COMMIT(e) or CONFIRM(e)';
const ON_REPLY = 'On ACK(e) or NACK';
const LEASE = 'While leading';

const ASKS = 'It asks everyone to accept it for epoch {{epoch}}.';

export const majorityRules: TypedRuleTable<MajorityState, MajorityParams> = {
  ...watchRules,
  NL1: {
    group: PROPOSE,
    source: OURS,
    if: 'i has promised another node',
    do: 'wait until the promise ends',
    row: 'wait[s|] for [its|their] promise to end',
    caption:
      '{{node, Node}} waits to propose itself, because its promise to {{other, node}} has not ended.',
    getValues: ({ after }) => ({ other: after.stable.supports }),
  },
  NL2: {
    group: PROPOSE,
    source: COURSE,
    else: { of: 'NL1', if: 'i is bound by no promise' },
    do: [
      'else: epoch := highest epoch seen + 1; write it to disk',
      '  send NEW_LEADER(epoch) to all',
      '  without a majority, retry after the reply timeout',
    ],
    importance: 'main',
    row: {
      leaderSilent: 'suspect[s|] {{target, node}} and run[s|] for leader',
      noneLeft: 'suspect[s|] {{target, node}} and run[s|] for leader',
      unconfirmed: 'step[s|] down and [tries|try] again',
      laterEpoch: 'step[s|] down and [tries|try] again',
      retry: '[tries|try] again< in epoch {{epoch}}|>',
      other: 'run[s|] for leader',
    },
    action: {
      leaderSilent: 'suspectAndRun',
      noneLeft: 'suspectAndRun',
      unconfirmed: 'stepDownAndRetry',
      laterEpoch: 'stepDownAndRetry',
      retry: 'tryAgain(epoch)',
    },
    caption: {
      by: 'why',
      highest: `{{node, Node}} has the highest ID. ${ASKS}`,
      leaderSilent: `{{node, Node}} times out on its successor, {{target, node}}, which was the leader. ${ASKS}`,
      noneLeft: `{{node, Node}} times out on {{target, node}}, and no higher ID is left. ${ASKS}`,
      promiseOver: `{{node, Node}} is no longer bound by its promise. ${ASKS}`,
      retry: '{{node, Node}} has no majority, so it tries again with epoch {{epoch}}.',
      unconfirmed: `{{node, Node}} stops leading, because no majority renewed its lease. ${ASKS}`,
      laterEpoch: `{{node, Node}} stops leading, because {{from, node}} is in a later epoch. ${ASKS}`,
    },
  },
  AK1: {
    group: ON_CLAIM,
    source: OURS,
    if: 'j < i',
    do: 'reply NACK; stop',
    row: 'refuse[s|] {{peers}}: lower ID',
    reason: 'whose ID is lower',
    caption: '{{node, Node}} refuses {{from, node}}, which has a lower ID.',
  },
  NL3: {
    group: ON_CLAIM,
    source: OURS,
    if: 'i is a candidate or the leader',
    do: ['become a follower (a candidate also does so on ALIVE)'],
    priority: 1,
    importance: 'main',
    row: 'yield[s|] to {{peers}}',
    caption: '{{node, Node}} yields to {{from, node}}, which has a higher ID.',
  },
  AK2: {
    group: ON_NEW_LEADER,
    source: COURSE,
    if: 'e <= epoch',
    do: 'reply NACK; stop',
    row: 'refuse[s|] {{peers}}: epoch taken',
    reason: 'because [it has|they have] already supported a node in that epoch or a later one',
    caption:
      '{{node, Node}} sends {{from, node}} no ACK for epoch {{epoch}}, because it has already supported a node in epoch {{latest}}.',
  },
  AK3: {
    group: ON_NEW_LEADER,
    source: OURS,
    if: 'i has promised another node',
    do: 'reply NACK; stop',
    row: 'refuse[s|] {{peers}}: still promised',
    reason: 'because an earlier promise has not ended',
    caption:
      '{{node, Node}} refuses {{from, node}}, because its promise to {{other, node}} has not ended.',
    getValues: ({ after }) => ({ other: after.stable.supports }),
  },
  AK4: {
    group: ON_NEW_LEADER,
    source: COURSE,
    do: ['epoch := e; write it to disk', 'promise j for one lease; reply ACK(e)'],
    importance: 'main',
    row: 'support[s|] {{peers}}',
    reason: 'with [its|their] only ACK for <epoch {{epoch}}|that epoch>',
    caption:
      '{{node, Node}} gives {{from, node}} its only ACK for epoch {{epoch}}, and writes that to disk first.',
  },
  CM3: {
    group: ON_COMMIT,
    source: OURS,
    if: 'e < epoch',
    do: 'reply NACK',
    row: 'refuse[s|] {{peers}}: old epoch',
    caption:
      '{{node, Node}} refuses {{from, node}} as the leader of epoch {{epoch}}, because it is already in epoch {{latest}}.',
  },
  CM4: {
    group: ON_COMMIT,
    source: COURSE,
    else: { of: 'CM3', if: 'e >= epoch' },
    do: [
      'else: leader := j; epoch := e; promise j for one lease',
      '  to CONFIRM, reply CONFIRMED(e)',
    ],
    row: { COMMIT: 'follow[s|] {{from, node}}', other: 'confirm[s|] {{peers}}' },
    action: { COMMIT: 'follow' },
    reason: {
      COMMIT: 'which a majority has elected for <epoch {{epoch}}|its epoch>',
      other: 'as the leader of <epoch {{epoch}}|its epoch>',
    },
    caption: {
      by: 'type',
      COMMIT: '{{node, Node}} receives COMMIT, and follows {{from, node}} in epoch {{epoch}}.',
      CONFIRM: '{{node, Node}} confirms {{from, node}} as the leader of epoch {{epoch}}.',
    },
    getValues: ({ step }) => ({ type: step.message?.type ?? null }),
  },
  CM1: {
    group: ON_REPLY,
    source: COURSE,
    if: 'i is a candidate that proposed e less than a lease ago',
    do: ['count the ACK'],
    row: 'count[s|] <an ACK|ACKs>',
    reason: 'and [has|have] no majority yet',
    caption:
      '{{node, Node}} counts the ACK from {{from, node}} for epoch {{epoch}}, but has no majority yet.',
  },
  CM2: {
    group: ON_REPLY,
    source: COURSE,
    if: 'ACKs >= majority',
    lines: [
      '  if ACKs, with its own, are a majority of all nodes:',
      '    leader := i; send COMMIT(e) to all',
    ],
    importance: 'main',
    row: '[is|are] elected leader',
    caption: {
      by: 'total',
      1: '{{node, Node}} is the only node, so it becomes the leader of epoch {{epoch}}.',
      other:
        '{{node, Node}} has ACKs from {{acks}} of {{total}} nodes, a majority. It becomes the leader of epoch {{epoch}} and sends COMMIT.',
    },
    getValues: ({ step, after }) => ({
      total: step.world.candidates.length,
      epoch: after.stable.epoch,
    }),
  },
  CM5: {
    group: ON_REPLY,
    source: OURS,
    else: { of: 'CM1', if: 'i no longer collects ACKs for e' },
    do: 'else: ignore the ACK',
    row: 'ignore[s|] <a late ACK|late ACKs>',
    caption:
      '{{node, Node}} no longer collects ACKs for epoch {{epoch}}, and ignores the one from {{from, node}}.',
  },
  NK1: {
    group: ON_REPLY,
    source: OURS,
    do: 'on NACK: note the epoch of j',
    row: '[is|are] refused',
    reason: 'in <epoch {{epoch}}|that epoch>',
    caption: '{{node, Node}} learns that {{from, node}} has refused it for epoch {{epoch}}.',
  },
  NK2: {
    group: ON_REPLY,
    source: OURS,
    if: ['i is the leader', 'the epoch of j > epoch'],
    do: 'step down',
    row: 'see[s|] a later epoch and step[s|] down',
    caption: '{{node, Node}} stops leading, because {{from, node}} is in a later epoch.',
  },
  LS1: {
    group: LEASE,
    source: OURS,
    if: 'i is the leader',
    lines: ['every confirmation interval: send CONFIRM(epoch) to all'],
    importance: 'routine',
    row: 'ask[s|] to renew [its|their] lease',
    caption: '{{node, Node}} asks everyone to confirm that it still leads epoch {{epoch}}.',
    getValues: ({ after }) => ({ epoch: after.stable.epoch }),
  },
  LS2: {
    group: LEASE,
    source: OURS,
    if: 'i is the leader of e',
    lines: [
      'on CONFIRMED(e): count the lease from the latest',
      '  request that a majority has granted',
    ],
    row: 'count[s|] <a confirmation|confirmations>',
    caption: '{{node, Node}} notes that {{from, node}} has confirmed epoch {{epoch}}.',
  },
  LS3: {
    group: LEASE,
    source: OURS,
    if: 'i is the leader',
    lines: [
      'when the lease ends: step down',
      'after stepping down without a successor: take over again',
    ],
    row: 'step[s|] down: lease expired',
    caption: '{{node, Node}} stops leading, because no majority renewed its lease.',
  },
};
