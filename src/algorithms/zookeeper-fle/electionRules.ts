/**
 * Fast Leader Election: rules by id, with what is said of them, in the order in which things happen. From a
 * start to a decision; what follows one is in `activationRules.ts`.
 */
import type { Values } from '../../engine/protocol';
import type { Rules, Told } from '../shared/ruleTable';
import type { FleParams, FleState } from './types';

const FLE = 'FastLeaderElection.java, lookForLeader';
const WORKER = 'FastLeaderElection.java, WorkerReceiver';
const RUN = 'QuorumPeer.java, run';

type Step = Told<FleState, FleParams>;

const isOwn = ({ step }: Step): boolean => step.from === step.node;
/** Whether a decision is for the server itself. */
const forWhom = ({ step, after }: Step): Values => ({
  whom: after.vote.leader === step.node ? 'self' : 'other',
});

const starting = {
  ST1: {
    group: 'On start',
    source: RUN,
    do: 'acceptedEpoch, currentEpoch := 0; become LOOKING',
    say: '{{node}} starts and looks for a leader: in round {{round}} it votes for itself.',
  },
  ST2: {
    group: 'On start',
    source: 'scenario',
    lines: [
      'if the scenario lays down logs or a leader:',
      '  log := as given; acceptedEpoch := the newest epoch in any log',
      '  a server that lacks at most proposals of the leader’s epoch follows it',
      '  any other server is connected to the leader and waits for NEWLEADER',
      '  the leader sends what is missing before its first broadcast',
    ],
    say: {
      by: 'as',
      looking:
        '{{node}} has its log and looks for a leader: in round {{round}} it votes for itself.',
      leading: '{{node}} leads in epoch {{epoch}} from the start.',
      following: '{{node}} follows {{leader}} in epoch {{epoch}} from the start.',
      joining: '{{node}} is connected to {{leader}} and waits for its log.',
    },
    tell: ({ after }) => {
      if (after.state === 'FOLLOWING') return { as: after.synced ? 'following' : 'joining' };
      return { as: after.state === 'LEADING' ? 'leading' : 'looking' };
    },
  },
  RS1: {
    group: 'On restart',
    source: RUN,
    do: ['acceptedEpoch, currentEpoch, log := as on disk', 'become LOOKING'],
    say: '{{node}} restarts and looks for a leader: in round {{round}} it votes for itself. The last transaction on its disk: {{zxid}}.',
  },
  LK1: {
    group: 'On becoming LOOKING',
    source: FLE,
    do: [
      'close all connections',
      'round := round + 1; recvset, outofelection := empty',
      'vote := (currentEpoch, last transaction, myself)',
      'send NOTIFICATION to all, myself included',
    ],
  },
  LK2: {
    group: 'When nothing was heard for notTimeout',
    source: FLE,
    do: [
      'if LOOKING and not finalizing:',
      '  notTimeout := min(2 notTimeout, 60 s)',
      '  send NOTIFICATION to all, myself included',
    ],
    say: '{{node}} has heard nothing for a while and says again that it votes for {{leader}}; the next time it waits up to {{silenceMs}} ms.',
  },
  LK3: {
    group: 'On a new connection',
    source: 'QuorumCnxManager.java, SendWorker.run',
    if: 'LOOKING',
    do: 'send my vote again: it may have been lost with the old one',
  },
} satisfies Rules<FleState, FleParams>;

const onAny = { group: 'On NOTIFICATION, in any state', source: WORKER };
const onFinalizing = { group: 'On NOTIFICATION, while finalizing', source: FLE };

const waiting = {
  WR1: {
    ...onAny,
    if: ['I am not LOOKING', 'the sender is'],
    do: 'answer with my vote and state',
    say: {
      by: 'as',
      LEADING: '{{node}} tells {{from}}, which looks for a leader, that it leads.',
      other: '{{node}} tells {{from}}, which looks for a leader, that it follows {{leader}}.',
    },
    tell: ({ after }) => ({ as: after.state }),
  },
  WR2: {
    ...onAny,
    if: ['both are LOOKING', 'its round < round'],
    do: 'answer with my vote',
  },
  FW1: {
    ...onFinalizing,
    if: 'its vote <= mine (epoch, transaction, id)',
    do: ['drop it', 'wait for finalizeWait anew'],
    say: {
      by: 'whose',
      own: '{{node}} hears its own vote, for {{named}}, and waits another {{finalizeMs}} ms.',
      same: 'Enough servers vote for {{named}}, {{from}} too. {{node}} waits another {{finalizeMs}} ms, in case one with a newer log or a higher number turns up.',
      worse:
        '{{from}} votes for {{named}}, but {{node}} stays with {{leader}}: the newer log counts, then the higher number. It waits another {{finalizeMs}} ms.',
    },
    tell: (told) => ({ whose: counted(told)['vote'] ?? '' }),
  },
  FW2: { ...onFinalizing, do: 'else: go on, and read it as below' },
} satisfies Rules<FleState, FleParams>;

const onLooking = { group: 'On NOTIFICATION of a LOOKING server, while LOOKING', source: FLE };

/** Whose vote it was, and whether it is that of the server. */
function counted(told: Step): Values {
  if (isOwn(told)) return { vote: 'own' };
  return { vote: told.message['leader'] === told.after.vote.leader ? 'same' : 'worse' };
}

const reading = {
  NO3: {
    ...onLooking,
    if: 'its round < round',
    do: 'ignore it',
    say: {
      by: 'while',
      looking: '{{from}} is still in round {{its}}: {{node}} tells it of round {{round}}.',
      finalizing:
        '{{from}} names a better vote, but is still in round {{its}}: {{node}} tells it of round {{round}} and stops waiting.',
    },
    tell: ({ before }) => ({ while: before.finalizing ? 'finalizing' : 'looking' }),
  },
  NO1: {
    ...onLooking,
    if: 'its round > round',
    do: [
      'round := its round; recvset := empty',
      'vote := the better of its vote and my first one; send it to all',
    ],
    say: '{{from}} is in round {{round}} already: {{node}} drops the votes of its own round and votes for {{leader}}.',
  },
  NO2: {
    ...onLooking,
    if: 'its vote > mine (epoch, transaction, id)',
    lines: [
      'if its round = round and its vote > mine (epoch, transaction, id):',
      '  vote := its vote; send it to all',
    ],
    say: '{{from}} has a better vote than {{node}}, which now votes for {{leader}} too: the newer log counts, then the higher number.',
  },
  NO4: {
    ...onLooking,
    do: 'recvset[sender] := its vote',
    news: -1,
    say: {
      by: 'vote',
      own: '{{node}} counts its own vote, for {{named}}, the best it knows of: the newer log counts, then the higher number.',
      same: '{{from}} votes for {{named}}, as {{node}} does.',
      worse:
        '{{from}} votes for {{named}}, but {{node}} stays with {{leader}}: the newer log counts, then the higher number.',
    },
    tell: counted,
  },
  NO5: {
    ...onLooking,
    if: 'votes like mine in recvset >= a quorum',
    do: 'wait for finalizeWait',
    say: '{{count}} of {{voters}} servers vote for {{leader}}: a quorum. {{node}} waits {{finalizeMs}} ms, in case one with a newer log or a higher number turns up.',
  },
} satisfies Rules<FleState, FleParams>;

const onSettled = {
  group: 'On NOTIFICATION of one who follows or leads, while LOOKING',
  source: FLE,
};

const deciding = {
  NO6: {
    ...onSettled,
    if: [
      'its round = round',
      'votes like its in recvset >= a quorum',
      'checkLeader: whom it names says itself that it leads',
    ],
    lines: [
      'if its round = round: recvset[sender] := its vote',
      '  if a quorum of recvset agrees and checkLeader: decide for it',
    ],
    say: {
      by: 'whom',
      self: 'A quorum of this round names {{leader}}: it is elected, but leads only once a quorum has joined.',
      other:
        'A quorum of this round has elected {{leader}}, which says so too: {{node}} asks {{leader}} whether it may join.',
    },
    tell: forWhom,
  },
  NO7: {
    ...onSettled,
    do: 'else outofelection[sender] := its vote',
    say: {
      by: 'state',
      LEADING: '{{from}} says that it leads; {{node}} has not yet heard so from a quorum.',
      other: '{{from}} says that it follows {{named}}; that is not enough for {{node}}.',
    },
    tell: ({ message }) => ({ state: message['state'] as string }),
  },
  NO8: {
    ...onSettled,
    if: [
      'votes like its in outofelection >= a quorum',
      'checkLeader: whom it names says itself that it leads',
    ],
    lines: [
      '  if a quorum of outofelection agrees and checkLeader:',
      '    round := its round; decide for it',
    ],
    say: {
      by: 'whom',
      self: 'A quorum follows {{leader}}: it is elected, but leads only once a quorum has joined.',
      other:
        'A quorum has elected {{leader}}, which says so too: {{node}} asks {{leader}} whether it may join.',
    },
    tell: forWhom,
  },
  FW3: {
    group: 'When finalizeWait is over',
    source: FLE,
    do: 'if still finalizing: decide for my vote',
    say: {
      by: 'how',
      other:
        '{{node}} has heard of no better vote for long enough: it picks {{leader}} and asks to join it.',
      self: '{{node}} has heard of no better vote for long enough: it is elected, but leads only once a quorum has joined.',
      'other, by hand': '{{node}} is made to decide: it picks {{leader}} and asks to join it.',
      'self, by hand':
        '{{node}} is made to decide: it is elected, but leads only once a quorum has joined.',
    },
    tell: (told) => {
      const { whom = '' } = forWhom(told);
      return { how: told.step.byHand ? `${String(whom)}, by hand` : whom };
    },
  },
  DE1: {
    group: 'On a decision',
    source: FLE,
    if: 'the vote is for me',
    do: [
      'LEADING; I connect to myself',
      'LOOKING again if the next answer takes longer than initLimit',
    ],
  },
  DE2: {
    group: 'On a decision',
    source: FLE,
    do: [
      'if the vote is for another: FOLLOWING; send it FOLLOWERINFO(acceptedEpoch)',
      '  LOOKING again if the next answer takes longer than initLimit',
    ],
  },
} satisfies Rules<FleState, FleParams>;

export const electionRules = { ...starting, ...waiting, ...reading, ...deciding };
