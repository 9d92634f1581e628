/**
 * Pseudocode and captions for leader activation, from the election result to an active leader.
 * Source: ZooKeeper Internals, Leader Activation.
 */
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';
import { formatZxid } from '../protocol/zxid';

const INTERNALS = 'ZooKeeper Internals, Leader Activation';
const LEADER = 'Leader.java';
const LEARNER = 'Learner.java';

const onInfo = { group: 'On FOLLOWERINFO', source: INTERNALS };
const onLeaderInfo = { group: 'On LEADERINFO from the leader' };
const onAckEpoch = { group: 'On ACKEPOCH from a connected server', source: INTERNALS };
const onAck = { group: 'On ACK', source: LEADER };

export const activationRules: TypedRuleTable<State, Params> = {
  FI1: {
    ...onInfo,
    source: LEARNER,
    if: 'not LEADING',
    do: 'refuse the connection with CLOSE',
    row: 'turn[s|] {{peers}} away',
    action: 'turnAway',
    caption:
      '{{from, Node}} sends FOLLOWERINFO, but {{node, node}} has not been elected and closes the connection.',
  },
  FI2: {
    ...onInfo,
    do: [
      'if LEADING: add the sender to learners',
      '  if an epoch has been proposed: reply LEADERINFO(epoch)',
    ],
    importance: 'minor',
    row: { itself: 'count[s|] [itself|themselves]', other: 'admit[s|] {{peers}}' },
    caption: {
      by: 'who',
      itself: '{{node, Node}} counts itself toward the quorum it needs.',
      early: '{{from, Node}} has connected to {{node, node}}, which is still waiting for a quorum.',
      late: '{{from, Node}} has connected to {{node, node}}, which replies with LEADERINFO for epoch {{epoch}}.',
    },
    getValues: ({ after, step }) => ({
      who: step.from === step.node ? 'itself' : after.epoch > 0 ? 'late' : 'early',
    }),
  },
  FI3: {
    ...onInfo,
    if: ['learners includes this server', 'learners >= quorum'],
    lines: [
      '  else if learners is a quorum that includes this server:',
      '    epoch := the highest acceptedEpoch among learners + 1',
      '    acceptedEpoch := epoch; persist; send LEADERINFO(epoch) to all learners',
      '    restart the initLimit timer',
    ],
    row: 'propose[s|] <epoch {{epoch}}|new epochs>',
    action: 'proposeEpoch(epoch)',
    reason: 'because a quorum has joined',
    caption:
      'With {{majority}} of {{voters}} servers connected, {{node, node}} proposes epoch {{epoch}}, one higher than any of them has accepted.',
  },
  LI2: {
    ...onLeaderInfo,
    source: LEARNER,
    if: 'epoch = acceptedEpoch',
    do: 'reply with an ACKEPOCH that does not count toward the quorum',
    row: 'already accepted <epoch {{epoch}}|the epoch>',
    action: 'alreadyAccepted(epoch)',
    caption:
      '{{node, Node}} has already accepted epoch {{epoch}}, so its ACKEPOCH to {{from, node}} does not count toward the quorum.',
  },
  LI1: {
    ...onLeaderInfo,
    source: INTERNALS,
    do: [
      'if epoch > acceptedEpoch: acceptedEpoch := epoch; persist',
      '  reply ACKEPOCH(currentEpoch, last zxid); restart the initLimit timer',
    ],
    row: 'accept[s|] <epoch {{epoch}}|new epochs>',
    action: 'acceptEpoch(epoch)',
    reason: 'and repl[ies|y] with ACKEPOCH',
    caption:
      '{{node, Node}} accepts epoch {{epoch}} from {{from, node}} and will not accept that epoch from any other server.',
  },
  AE2: {
    ...onAckEpoch,
    source: LEADER,
    if: [
      'NEWLEADER has not been sent',
      'the ACKEPOCH counts toward the quorum',
      'sender’s log > my log (epoch, last zxid)',
    ],
    do: 'reply CLOSE',
    row: 'find[s|] {{peers}} ahead',
    caption:
      '{{from, Node}}’s log is ahead of {{node, node}}’s, so {{node, node}} should not have been elected. It closes the connection.',
  },
  AE1: {
    ...onAckEpoch,
    do: 'else: record the sender’s last zxid; count the ACKEPOCH unless it is a repeat',
    importance: 'minor',
    row: { true: 'count[s|] <an acceptance|acceptances>', other: '[does|do] not count {{peers}}' },
    caption: {
      by: 'counts',
      true: '{{from, Node}} has accepted epoch {{epoch}} from {{node, node}}.',
      false:
        '{{from, Node}} had already accepted epoch {{epoch}}, so {{node, node}} does not count its ACKEPOCH.',
    },
    getValues: ({ message }) => ({ counts: message['currentEpoch'] !== null }),
  },
  AE4: {
    ...onAckEpoch,
    if: 'NEWLEADER has already been sent',
    do: 'send NEWLEADER to this follower too',
    importance: 'minor',
    row: 'synchronize[s|] {{peers}}',
    reason: 'with NEWLEADER',
    caption:
      '{{node, Node}} sends NEWLEADER to {{from, node}} to synchronize its log for epoch {{epoch}}.',
  },
  AE3: {
    ...onAckEpoch,
    if: ['my own ACKEPOCH has been counted', 'counted ACKEPOCHs >= quorum'],
    do: [
      'currentEpoch := epoch; persist',
      'send each follower NEWLEADER with its missing transactions; restart the initLimit timer',
    ],
    row: 'synchronize[s|] the followers',
    reason: 'with NEWLEADER',
    caption:
      '{{majority}} of {{voters}} servers have accepted epoch {{epoch}}, so {{node, node}} sends NEWLEADER to synchronize their logs.',
  },
  NL1: {
    group: 'On NEWLEADER for the accepted epoch',
    source: INTERNALS,
    do: [
      'log := the leader’s log; currentEpoch := epoch; persist',
      '  reply ACK; restart the initLimit timer',
    ],
    row: '[copies|copy] the log of {{peers}}',
    reason: 'and enter[s|] <epoch {{epoch}}|its epoch>',
    caption: {
      by: 'what',
      entries_one:
        '{{node, Node}} synchronizes with {{from, node}}’s log, receiving {{count}} transaction, and enters epoch {{epoch}}.',
      entries_other:
        '{{node, Node}} synchronizes with {{from, node}}’s log, receiving {{count}} transactions, and enters epoch {{epoch}}.',
    },
    getValues: ({ message }) => ({
      what: 'entries',
      count: (message['entries'] as readonly unknown[]).length,
    }),
  },
  AK1: {
    ...onAck,
    do: 'record the last zxid that the sender has stored',
    importance: 'minor',
    row: {
      own: 'store[s|] [its|their] own log',
      other: 'count[s|] <an acknowledgment|acknowledgments>',
    },
    caption: {
      by: 'whose',
      own: '{{node, Node}} has written its own log to disk in epoch {{epoch}} (last zxid: {{stored}}).',
      other:
        '{{from, Node}} acknowledges that it has stored {{node, node}}’s log in epoch {{epoch}} (last zxid: {{stored}}).',
    },
    getValues: ({ step, message }) => ({
      whose: step.from === step.node ? 'own' : 'other',
      stored: formatZxid(Number(message['zxid'])),
    }),
  },
  AK2: {
    ...onAck,
    source: INTERNALS,
    if: 'ACKs for NEWLEADER >= quorum',
    do: 'start serving; send UPTODATE to those followers',
    importance: 'main',
    row: '[has|have] a quorum and lead[s|]',
    reason: 'in <epoch {{epoch}}|a new epoch>',
    caption:
      '{{majority}} of {{voters}} servers have synchronized, so {{node, node}} becomes the leader in epoch {{epoch}} and starts serving.',
  },
  AK3: {
    ...onAck,
    if: 'this is a follower’s first ACK while serving',
    do: 'reply UPTODATE',
    priority: 1,
    importance: 'minor',
    row: 'gain[s|] <a follower|followers>',
    reason: 'in <epoch {{epoch}}|a new epoch>',
    caption: '{{from, Node}} has joined {{node, node}} in epoch {{epoch}}.',
  },
  UD1: {
    group: 'On UPTODATE from the leader',
    source: INTERNALS,
    do: 'start serving; become LOOKING if the leader is silent for syncLimit',
    row: 'follow[s|] {{from, node}}',
    action: 'follow',
    reason: 'now that [its log is|their logs are] synchronized',
    caption: '{{node, Node}} has caught up with {{from, node}} and follows it in epoch {{epoch}}.',
  },
};
