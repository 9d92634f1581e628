/** Pseudocode and captions for transaction broadcast, pings and lost connections. */
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const MESSAGING = 'ZooKeeper Internals, Active Messaging';
const LEADER = 'Leader.java';
const LEARNER = 'Learner.java';

const onRequest = { group: 'On a client request' };
const onPingDue = { group: 'When a ping is due, while serving', source: LEADER };
const onClose = { group: 'On CLOSE', source: LEARNER };

export const normalOperationRules: TypedRuleTable<State, Params> = {
  RQ2: {
    ...onRequest,
    source: 'added for this simulation',
    if: 'not the active leader',
    do: 'reject the request and name the leader, if known',
    row: 'reject[s|] <a request|requests>',
    action: 'rejectRequest',
    caption: {
      by: 'knows',
      true: '{{node, Node}} is not the leader, so it rejects the request and refers the client to {{leader, node}}.',
      false: '{{node, Node}} is not serving yet, so it rejects the request.',
    },
    getValues: ({ before }) => ({ knows: before.state === 'FOLLOWING' && before.synced }),
  },
  RQ1: {
    ...onRequest,
    source: MESSAGING,
    do: [
      'else: append the request to the log; persist',
      '  send PROPOSAL to every follower that has been sent NEWLEADER',
    ],
    row: 'propose[s|] <a transaction|transactions>',
    caption:
      '{{node, Node}} logs the request as transaction {{zxid}} and proposes it to its followers.',
  },
  PR1: {
    group: 'On PROPOSAL from the leader',
    source: MESSAGING,
    do: 'if its zxid is the next in sequence: append it to the log; persist; reply ACK',
    row: 'log[s|] <a transaction|transactions>',
    reason: 'from {{peers}}',
    caption: '{{node, Node}} appends transaction {{zxid}} from {{from, node}} to its log.',
  },
  CO1: {
    group: 'On ACK or a reply to PING',
    source: MESSAGING,
    if: 'zxid stored by a quorum > committed',
    do: 'commit up to that zxid; send COMMIT',
    row: 'commit[s|] <a transaction|transactions>',
    caption:
      '{{majority}} of {{voters}} servers have stored transaction {{committed}}, so {{node, node}} commits it.',
  },
  CM1: {
    group: 'On COMMIT from the leader',
    source: LEARNER,
    do: 'commit the transaction locally',
    row: 'learn[s|] of a commit',
    reason: 'from {{peers}}',
    caption:
      '{{node, Node}} learns from {{from, node}} that transaction {{committed}} is committed.',
  },
  PI2: {
    ...onPingDue,
    if: 'responsive servers < quorum',
    lines: [
      'responsive = heard from within syncLimit (initLimit until it acknowledges NEWLEADER)',
      'if responsive servers < quorum: become LOOKING',
    ],
    row: 'step[s|] down: no quorum',
    caption:
      '{{node, Node}} has lost contact with a quorum ({{majority}} of {{voters}} servers), so it steps down and returns to LOOKING in round {{round}}.',
  },
  PI1: {
    ...onPingDue,
    do: 'else: send PING to every follower that has acknowledged NEWLEADER',
    row: 'ping[s|] the followers',
    caption: '{{node, Node}} sends PING to its followers so that they do not start a new election.',
  },
  PG1: {
    group: 'On PING from the leader',
    source: LEARNER,
    do: 'reply PING; restart the syncLimit timer',
    row: 'answer[s|] <a ping|pings>',
    caption:
      '{{node, Node}} receives PING from {{from, node}} and replies to confirm that it is still following.',
  },
  PO1: {
    group: 'On PING from a follower',
    source: LEADER,
    do: 'mark the follower as responsive; record the last zxid it has stored',
    row: 'hear[s|] from {{peers}}',
    action: 'hear',
    caption:
      '{{node, Node}} receives a reply to its PING, which confirms that {{from, node}} is still following.',
  },
  BR1: {
    group: 'On any message from the leader',
    source: 'Learner.java; gap detection added for this simulation',
    if: 'its epoch is older than acceptedEpoch or an earlier message is missing',
    do: ['become LOOKING'],
    row: 'leave[s|] {{peers}} and vote[s|] again',
    caption: {
      by: 'what',
      LEADERINFO:
        '{{from, Node}} proposes epoch {{proposed}}, but {{node, node}} has already accepted epoch {{accepted}}, so it returns to LOOKING in round {{round}}.',
      other:
        'An earlier message from {{from, node}} never reached {{node, node}}, so {{node, node}} drops the connection and returns to LOOKING in round {{round}}.',
    },
    getValues: ({ step, message, before }) => ({
      what: step.message?.type ?? '',
      proposed: Number(message['epoch']),
      accepted: before.stable.acceptedEpoch,
    }),
  },
  SL1: {
    group: 'When the leader is silent for syncLimit',
    source: LEARNER,
    do: 'if FOLLOWING: become LOOKING',
    row: 'give[s|] up on {{lost, node}}',
    reason: 'and vote[s|] again',
    caption: {
      by: 'isSilent',
      true: '{{node, Node}} times out waiting to hear from {{lost, node}} and returns to LOOKING in round {{round}}.',
      false:
        '{{node, Node}} stops following {{lost, node}} and returns to LOOKING in round {{round}}.',
    },
    getValues: ({ step }) => ({ isSilent: step.event.kind === 'timer' && !step.byHand }),
  },
  IL1: {
    group: 'When initLimit expires',
    source: LEADER,
    do: 'if not yet serving: become LOOKING',
    row: { LEADING: 'get[s|] too few followers', other: 'fail[s|] to join {{lost, node}}' },
    caption: {
      by: 'was',
      LEADING:
        '{{node, Node}} was elected, but too few servers responded in time, so it returns to LOOKING in round {{round}}.',
      other:
        '{{node, Node}} times out while trying to join {{lost, node}} and returns to LOOKING in round {{round}}.',
    },
    getValues: ({ before }) => ({ was: before.state }),
  },
  CL1: {
    ...onClose,
    source: LEADER,
    if: 'LEADING and the sender is in learners',
    do: 'remove the sender from learners',
    row: 'lose[s|] <a follower|followers>',
    caption: '{{from, Node}} is no longer following {{node, node}}.',
  },
  CL2: {
    ...onClose,
    if: ['this is the reply to FOLLOWERINFO', 'attempts < 5'],
    lines: [
      'if the leader sent it in reply to FOLLOWERINFO:',
      '  retry after a delay, up to five attempts in total',
    ],
    // The host of a crashed server refuses the connection too.
    row: 'fail[s|] to connect to {{peers}}',
    reason: 'and will try again',
    caption:
      '{{node, Node}} cannot connect to {{from, node}}, so it will retry in {{connectMs, duration}}.',
  },
  CL3: {
    ...onClose,
    do: 'if the leader sent it at any other time: become LOOKING',
    importance: 'main',
    row: 'lose[s|] {{peers}} and vote[s|] again',
    reason: 'because the connection was closed',
    caption:
      '{{from, Node}} has closed the connection, so {{node, node}} returns to LOOKING in round {{round}}.',
  },
  CN1: {
    group: 'When the connection retry timer fires',
    source: LEARNER,
    do: 'send FOLLOWERINFO again',
    row: '[tries|try] {{leader, node}} again',
    caption: '{{node, Node}} tries again to join {{leader, node}} by resending FOLLOWERINFO.',
  },
};
