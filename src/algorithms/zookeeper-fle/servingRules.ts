/** The broadcast and lost contact: rules by id, with what is said of them. */
import type { Rules } from '../shared/ruleTable';
import type { FleParams, FleState } from './types';

const MESSAGING = 'ZooKeeper Internals, Active Messaging';
const LEADER = 'Leader.java';
const LEARNER = 'Learner.java';

const onRequest = { group: 'On a request' };
const onPingDue = { group: 'When a ping is due, while serving', source: LEADER };

const broadcasting = {
  RQ2: {
    ...onRequest,
    source: 'ours',
    if: 'I do not lead and serve',
    do: 'refuse it, and name the leader if I know one',
    say: {
      by: 'knows',
      true: '{{node}} does not lead, so it refuses the request and names {{leader}}.',
      false: '{{node}} does not serve, so it refuses the request.',
    },
    tell: ({ before }) => ({ knows: before.state === 'FOLLOWING' && before.synced }),
  },
  RQ1: {
    ...onRequest,
    source: MESSAGING,
    do: ['else: append it to the log, on disk', '  send PROPOSAL to all who were told NEWLEADER'],
    say: '{{node}} makes the request transaction {{zxid}} and proposes it.',
  },
  PR1: {
    group: 'On PROPOSAL from the leader',
    source: MESSAGING,
    do: 'if it is the next one: append it to the log, on disk; answer with ACK',
    say: '{{node}} stores transaction {{zxid}} of {{from}}.',
  },
  CO1: {
    group: 'On ACK or the answer to a ping',
    source: MESSAGING,
    if: 'stored by a quorum > committed',
    do: 'it is committed: send COMMIT',
    say: '{{majority}} of {{voters}} servers have stored transaction {{committed}}: {{node}} commits it, so the change is final.',
  },
  CM1: {
    group: 'On COMMIT from the leader',
    source: LEARNER,
    do: 'it is committed here, too',
    say: '{{node}} hears from {{from}} that transaction {{committed}} is committed.',
  },
  PI2: {
    ...onPingDue,
    if: 'servers heard from in time < a quorum',
    lines: [
      'in time: within syncLimit; who has not acknowledged NEWLEADER yet, within initLimit',
      'if servers heard from in time < a quorum: LOOKING',
    ],
    say: '{{node}} leads no more: it has not heard from {{majority}} of {{voters}} servers lately, itself included, and looks for a leader in round {{round}}.',
  },
  PI1: {
    ...onPingDue,
    do: 'else: send PING to all who have acknowledged NEWLEADER',
    say: '{{node}} tells its followers that it is alive, so that none of them looks for another leader.',
  },
} satisfies Rules<FleState, FleParams>;

const onClose = { group: 'On CLOSE', source: LEARNER };

const contact = {
  PG1: {
    group: 'On PING from the leader',
    source: LEARNER,
    do: 'answer with PING; wait for syncLimit anew',
    say: '{{node}} hears that {{from}} is alive, and answers that it still follows.',
  },
  PO1: {
    group: 'On PING from a follower',
    source: LEADER,
    do: 'it is alive, and has stored my log so far',
    say: '{{node}} hears that {{from}} still follows it.',
  },
  BR1: {
    group: 'On anything from the leader',
    source: 'Learner.java; a gap: ours',
    if: 'its epoch is older than the one I accepted, or something before it is missing',
    do: ['LOOKING'],
    say: {
      by: 'what',
      LEADERINFO:
        '{{from}} proposes epoch {{proposed}}, but {{node}} has accepted epoch {{accepted}}: it looks for a leader in round {{round}}.',
      other:
        'Something that {{from}} sent before is missing at {{node}}: the connection has broken, and {{node}} looks for a leader in round {{round}}.',
    },
    tell: ({ step, message, before }) => ({
      what: step.message?.type ?? '',
      proposed: Number(message['epoch']),
      accepted: before.stable.acceptedEpoch,
    }),
  },
  SL1: {
    group: 'When the leader was silent for syncLimit',
    source: LEARNER,
    do: 'if FOLLOWING: LOOKING',
    say: {
      by: 'isSilent',
      true: '{{node}} has not heard from {{lost}} before its time was up, and looks for a leader in round {{round}}.',
      false: '{{node}} gives up {{lost}} and looks for a leader in round {{round}}.',
    },
    tell: ({ step }) => ({ isSilent: step.event.kind === 'timer' && !step.byHand }),
  },
  IL1: {
    group: 'When initLimit is over',
    source: LEADER,
    do: 'if I do not serve yet: LOOKING',
    say: {
      by: 'was',
      LEADING:
        '{{node}} was elected, but too few have answered it in time: it looks for a leader in round {{round}}.',
      other:
        '{{node}} has waited too long for an answer of {{lost}}, which it wanted to join, and looks for a leader in round {{round}}.',
    },
    tell: ({ before }) => ({ was: before.state }),
  },
  CL1: {
    ...onClose,
    source: LEADER,
    if: 'I lead, and the sender is connected',
    do: 'it is not connected any more',
    say: '{{from}} does not follow {{node}} any more.',
  },
  CL2: {
    ...onClose,
    if: ['it answers FOLLOWERINFO', 'tries < 5'],
    lines: [
      'if it comes from the leader, in answer to FOLLOWERINFO:',
      '  try again in a while, five times in all',
    ],
    say: '{{from}} refuses the connection: {{node}} tries again in {{connectMs}} ms.',
  },
  CL3: {
    ...onClose,
    do: 'if it comes from the leader, at any other time: LOOKING',
    say: '{{from}} has closed the connection: {{node}} looks for a leader in round {{round}}.',
  },
  CN1: {
    group: 'When the pause before another try is over',
    source: LEARNER,
    do: 'send FOLLOWERINFO again',
    say: '{{node}} asks {{leader}} again whether it may join.',
  },
} satisfies Rules<FleState, FleParams>;

export const servingRules = { ...broadcasting, ...contact };
