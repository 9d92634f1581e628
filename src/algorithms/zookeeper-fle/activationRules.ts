/**
 * From a decision to a leader that serves: rules by id, with what is said of them. The page "Internals" of
 * ZooKeeper, Leader Activation.
 */
import type { Rules } from '../shared/ruleTable';
import type { FleParams, FleState } from './types';
import { shownZxid } from './zxid';

const INTERNALS = 'ZooKeeper Internals, Leader Activation';
const LEADER = 'Leader.java';
const LEARNER = 'Learner.java';

const onInfo = { group: 'On FOLLOWERINFO', source: INTERNALS };
const onLeaderInfo = { group: 'On LEADERINFO from the leader' };

const connecting = {
  FI1: {
    ...onInfo,
    source: LEARNER,
    if: 'not LEADING',
    do: 'nobody listens here, CLOSE',
    say: '{{from}} asks whether it may join, but {{node}} is not elected, and closes the connection.',
  },
  FI2: {
    ...onInfo,
    do: [
      'if LEADING: the sender is connected',
      '  if an epoch has been proposed: answer with LEADERINFO(epoch)',
    ],
    say: {
      by: 'who',
      itself: '{{node}} counts itself among those that have joined it.',
      early: '{{from}} has connected to {{node}}, which waits for a quorum.',
      late: '{{from}} has connected to {{node}} and is told of epoch {{epoch}}.',
    },
    tell: ({ after, step }) => ({
      who: step.from === step.node ? 'itself' : after.epoch > 0 ? 'late' : 'early',
    }),
  },
  FI3: {
    ...onInfo,
    if: ['I am connected', 'connected >= a quorum'],
    lines: [
      '  if none has, and a quorum is connected, I among them:',
      '    epoch := the newest acceptedEpoch among them + 1',
      '    acceptedEpoch := epoch, on disk; send LEADERINFO(epoch) to all',
      '    wait for initLimit anew',
    ],
    say: '{{node}} is joined by {{majority}} of {{voters}} servers, itself included, and proposes epoch {{epoch}}: one more than any of them has accepted.',
  },
  LI2: {
    ...onLeaderInfo,
    source: LEARNER,
    if: 'its epoch = acceptedEpoch',
    do: 'answer with an ACKEPOCH that does not count',
    say: '{{node}} has accepted epoch {{epoch}} before: its answer to {{from}} does not count a second time.',
  },
  LI1: {
    ...onLeaderInfo,
    source: INTERNALS,
    do: [
      'if its epoch > acceptedEpoch: acceptedEpoch := its epoch, on disk',
      '  answer with ACKEPOCH(currentEpoch, last transaction); wait for initLimit anew',
    ],
    say: '{{node}} accepts epoch {{epoch}} from {{from}}, and from nobody else.',
  },
} satisfies Rules<FleState, FleParams>;

const onAckEpoch = { group: 'On ACKEPOCH of one who is connected', source: INTERNALS };

const agreeing = {
  AE2: {
    ...onAckEpoch,
    source: LEADER,
    if: [
      'NEWLEADER is not out yet',
      'its answer counts',
      'its log > mine (epoch, last transaction)',
    ],
    do: 'CLOSE',
    say: '{{from}} is ahead of {{node}}, which should not have been elected: {{node}} closes the connection.',
  },
  AE1: {
    ...onAckEpoch,
    do: 'else: remember its last transaction; the answer counts unless it says it does not',
    say: {
      by: 'counts',
      true: '{{from}} has accepted epoch {{epoch}} of {{node}}.',
      false: '{{from}} knows epoch {{epoch}} of {{node}}; its answer does not count.',
    },
    tell: ({ message }) => ({ counts: message['currentEpoch'] !== null }),
  },
  AE4: {
    ...onAckEpoch,
    if: 'NEWLEADER is out already',
    do: 'send it to this one too',
    say: '{{node}} sends {{from}} what it lacks of the log in epoch {{epoch}}.',
  },
  AE3: {
    ...onAckEpoch,
    if: ['mine counts', 'answers that count >= a quorum'],
    do: [
      'currentEpoch := epoch, on disk',
      'send NEWLEADER with what it lacks to each of them; wait for initLimit anew',
    ],
    say: '{{majority}} of {{voters}} servers have accepted epoch {{epoch}}: {{node}} sends each of them what it lacks.',
  },
} satisfies Rules<FleState, FleParams>;

const onAck = { group: 'On ACK', source: LEADER };

const synchronizing = {
  NL1: {
    group: 'On NEWLEADER of the epoch accepted',
    source: INTERNALS,
    do: [
      'log := the leader’s log; currentEpoch := its epoch, on disk',
      '  answer with ACK; wait for initLimit anew',
    ],
    say: {
      by: 'what',
      entries_one:
        '{{node}} takes over the log of {{from}}, with {{count}} new entry, and enters epoch {{epoch}}.',
      entries_other:
        '{{node}} takes over the log of {{from}}, with {{count}} new entries, and enters epoch {{epoch}}.',
    },
    tell: ({ message }) => ({
      ...{ what: 'entries', count: (message['entries'] as readonly unknown[]).length },
    }),
  },
  AK1: {
    ...onAck,
    do: 'remember how far the sender has stored my log',
    say: {
      by: 'whose',
      own: '{{node}} has its own log on disk, in epoch {{epoch}}, up to transaction {{stored}}.',
      other:
        '{{from}} has stored the log of {{node}}, in epoch {{epoch}}, up to transaction {{stored}}.',
    },
    tell: ({ step, message }) => ({
      whose: step.from === step.node ? 'own' : 'other',
      stored: shownZxid(Number(message['zxid'])),
    }),
  },
  AK2: {
    ...onAck,
    source: INTERNALS,
    if: 'acknowledgements of NEWLEADER >= a quorum',
    do: 'serve; send them UPTODATE',
    say: '{{majority}} of {{voters}} servers have the log of {{node}}: it leads in epoch {{epoch}} and serves.',
  },
  AK3: {
    ...onAck,
    if: 'I serve, and it is the first of another',
    do: 'send it UPTODATE',
    news: 1,
    say: '{{from}} has joined {{node}} in epoch {{epoch}}.',
  },
  UD1: {
    group: 'On UPTODATE from the leader',
    source: INTERNALS,
    do: 'serve; LOOKING again if the leader is silent for syncLimit',
    say: '{{node}} has caught up with {{from}} and follows it in epoch {{epoch}}.',
  },
} satisfies Rules<FleState, FleParams>;

export const activationRules = { ...connecting, ...agreeing, ...synchronizing };
