/**
 * Pseudocode and captions for Fast Leader Election, in execution order from server start to the
 * decision. `activationRules` covers the steps after the decision.
 */
import type { RuleConditionValues } from '../../../engine/protocol';
import type { RuleCaptionContext, TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const FLE = 'FastLeaderElection.java, lookForLeader';
const WORKER = 'FastLeaderElection.java, WorkerReceiver';
const RUN = 'QuorumPeer.java, run';

type RuleStep = RuleCaptionContext<State, Params>;

const isFromSelf = ({ step }: RuleStep): boolean => step.from === step.node;
/** Selects the caption variant by whether the server elected itself or another server. */
const classifyDecision = ({ step, after }: RuleStep): RuleConditionValues => ({
  whom: after.vote.leader === step.node ? 'self' : 'other',
});

/** Classifies a received vote as the server's own, the same as its current vote, or worse. */
function classifyVote(ruleStep: RuleStep): RuleConditionValues {
  if (isFromSelf(ruleStep)) return { vote: 'own' };
  return { vote: ruleStep.message['leader'] === ruleStep.after.vote.leader ? 'same' : 'worse' };
}

const onAny = { group: 'On NOTIFICATION n, in any state', source: WORKER };
const onFinalizing = { group: 'On NOTIFICATION n, while finalizing', source: FLE };
const onLooking = { group: 'On NOTIFICATION n from a LOOKING server, while LOOKING', source: FLE };
const onFollowingOrLeading = {
  group: 'On NOTIFICATION n from a FOLLOWING or LEADING server, while LOOKING',
  source: FLE,
};

export const electionRules: TypedRuleTable<State, Params> = {
  ST1: {
    group: 'On start',
    source: RUN,
    do: 'acceptedEpoch, currentEpoch := 0; become LOOKING',
    row: 'vote[s|] for [itself|themselves]',
    action: 'voteForSelf',
    caption: '{{node, Node}} starts in the LOOKING state and votes for itself in round {{round}}.',
  },
  ST2: {
    group: 'On start',
    source: 'scenario',
    lines: [
      'if the scenario specifies an initial state:',
      '  log := the given log; acceptedEpoch := the highest epoch of any server',
      '  a server missing only proposals from the leader’s epoch starts as a follower',
      '  any other server starts connected to the leader and waits for NEWLEADER',
      '  the leader sends the missing transactions before its first broadcast',
    ],
    row: {
      looking: 'vote[s|] for [itself|themselves]',
      leading: 'start[s|] as leader',
      other: 'start[s|] as [a follower|followers]',
    },
    action: { looking: 'voteForSelf', other: 'startAsFollower' },
    caption: {
      by: 'as',
      looking:
        '{{node, Node}} starts with its initial log in the LOOKING state and votes for itself in round {{round}}.',
      leading: '{{node, Node}} starts as the leader in epoch {{epoch}}.',
      following: '{{node, Node}} starts as a follower of {{leader, node}} in epoch {{epoch}}.',
      joining:
        '{{node, Node}} is connected to {{leader, node}} and is waiting to synchronize its log.',
    },
    getValues: ({ after }) => {
      if (after.state === 'FOLLOWING') return { as: after.synced ? 'following' : 'joining' };
      return { as: after.state === 'LEADING' ? 'leading' : 'looking' };
    },
  },
  RS1: {
    group: 'On restart',
    source: RUN,
    do: ['load acceptedEpoch, currentEpoch and log from disk', 'become LOOKING'],
    row: 'vote[s|] for [itself|themselves]',
    action: 'voteForSelf',
    caption:
      '{{node, Node}} {{restarts}} in the LOOKING state and votes for itself in round {{round}} (last zxid on disk: {{zxid}}).',
  },
  LK1: {
    group: 'On becoming LOOKING',
    source: FLE,
    do: [
      'close all connections',
      'round := round + 1; recvset, outofelection := empty',
      'vote := (currentEpoch, last zxid, my ID)',
      'send NOTIFICATION to all servers, including self',
    ],
  },
  LK2: {
    group: 'When no notification arrives within notTimeout',
    source: FLE,
    do: [
      'if LOOKING and not finalizing:',
      '  notTimeout := min(2 x notTimeout, 60 s)',
      '  send NOTIFICATION to all servers, including self',
    ],
    row: 'repeat[s|] [its|their] vote',
    reason: 'after a timeout',
    caption:
      '{{node, Node}} times out waiting for notifications and resends its vote for {{choice, node}}. The next timeout is {{silenceMs, duration}}.',
  },
  LK3: {
    group: 'On a new connection',
    source: 'QuorumCnxManager.java, SendWorker.run',
    if: 'LOOKING',
    do: 'resend my vote, in case it was lost with the old connection',
  },
  WR1: {
    ...onAny,
    if: ['state is not LOOKING', 'the sender is LOOKING'],
    do: 'reply with my vote and state',
    row: 'tell[s|] {{peers}} who leads',
    caption: {
      by: 'as',
      LEADING:
        '{{from, Node}} sent a LOOKING notification, so {{node, node}} replies that it is the leader.',
      other:
        '{{from, Node}} sent a LOOKING notification, so {{node, node}} replies that it follows {{leader, node}}.',
    },
    getValues: ({ after }) => ({ as: after.state }),
  },
  WR2: {
    ...onAny,
    if: ['both servers are LOOKING', 'n.round < round'],
    do: 'reply with my vote',
  },
  FW1: {
    ...onFinalizing,
    if: 'n.vote <= vote (epoch, zxid, ID)',
    do: ['discard the notification', 'restart the finalizeWait timer'],
    importance: 'minor',
    row: 'wait[s|] for a better vote',
    reason: 'although [its|their] vote already has a quorum',
    caption: {
      by: 'whose',
      own: '{{node, Node}} receives its own vote for {{senderChoice, node}} and waits another {{finalizeMs, duration}}.',
      same: '{{from, Node}} also votes for {{senderChoice, node}}. That vote already has a quorum, so {{node, node}} waits another {{finalizeMs, duration}} for a better vote.',
      worse:
        '{{from, Node}} votes for {{senderChoice, node}}, but {{node, node}} keeps its vote for {{choice, node}} and waits another {{finalizeMs, duration}} for a better one.',
    },
    getValues: (ruleStep) => ({ whose: classifyVote(ruleStep)['vote'] ?? '' }),
  },
  FW2: { ...onFinalizing, do: 'else: stop finalizing and process the notification as below' },
  NO3: {
    ...onLooking,
    if: 'n.round < round',
    do: 'ignore the vote',
    row: 'answer[s|] <a vote|votes> from an old round',
    caption: {
      by: 'while',
      looking:
        '{{from, Node}} is still in round {{its}}, so {{node, node}} replies with its own vote from round {{round}}.',
      finalizing:
        '{{from, Node}} has a better vote but is still in round {{its}}, so {{node, node}} replies with its own vote from round {{round}} and stops waiting.',
    },
    getValues: ({ before }) => ({ while: before.finalizing ? 'finalizing' : 'looking' }),
  },
  NO1: {
    ...onLooking,
    if: 'n.round > round',
    do: [
      'round := n.round; recvset := empty',
      'vote := the better of n.vote and my initial vote; broadcast vote',
    ],
    row: 'catch[es|] up and vote[s|] for {{choice, node}}',
    caption:
      '{{from, Node}} is already in round {{round}}, so {{node, node}} discards the votes from its older round and votes for {{choice, node}}.',
  },
  NO2: {
    ...onLooking,
    if: 'n.vote > vote (epoch, zxid, ID)',
    lines: [
      'if n.round = round and n.vote > vote (epoch, zxid, ID):',
      '  vote := n.vote; broadcast vote',
    ],
    importance: 'main',
    row: 'switch[es|] [its|their] vote to {{choice, node}}',
    reason: 'because votes are ranked by epoch, then zxid, then server ID',
    caption:
      '{{from, Node}} sends a better vote, so {{node, node}} now votes for {{choice, node}}. Votes are ranked by epoch, then zxid, then server ID.',
  },
  NO4: {
    ...onLooking,
    do: 'recvset[sender] := n.vote',
    priority: -1,
    importance: 'minor',
    row: 'count[s|] <a vote|votes>',
    reason: 'and keep[s|] [its|their] own vote[|s]',
    caption: {
      by: 'vote',
      own: '{{node, Node}} counts its own vote for {{senderChoice, node}}. Votes are ranked by epoch, then zxid, then server ID.',
      same: '{{from, Node}} votes for {{senderChoice, node}}, which matches {{node, node}}’s vote.',
      worse:
        '{{from, Node}} votes for {{senderChoice, node}}, but {{node, node}} keeps its vote for {{choice, node}}. Votes are ranked by epoch, then zxid, then server ID.',
    },
    getValues: classifyVote,
  },
  NO5: {
    ...onLooking,
    if: 'matching votes in recvset >= quorum',
    do: 'start the finalizeWait timer',
    importance: 'main',
    row: 'see[s|] a quorum for {{leader, node}}',
    reason: 'and wait[s|] in case a better vote arrives',
    caption:
      '{{count}} of {{voters}} servers vote for {{leader, node}}, forming a quorum. Before deciding, {{node, node}} waits {{finalizeMs, duration}} for a better vote.',
  },
  NO6: {
    ...onFollowingOrLeading,
    if: [
      'n.round = round',
      'votes matching n.vote in recvset >= quorum',
      'the proposed leader reports LEADING (checkLeader)',
    ],
    lines: [
      'if n.round = round: recvset[sender] := n.vote',
      '  if a quorum in recvset agrees and checkLeader passes: decide on n.vote',
    ],
    row: { self: 'win[s|] the vote', other: 'join[s|] {{leader, node}}' },
    action: { self: 'winVote', other: 'join' },
    caption: {
      by: 'whom',
      self: 'A quorum votes for {{leader, node}} in this round. It is elected, but becomes the leader only after a quorum joins it.',
      other:
        'A quorum has elected {{leader, node}} in this round and {{leader, node}} confirms it, so {{node, node}} sends FOLLOWERINFO to join {{leader, node}}.',
    },
    getValues: classifyDecision,
  },
  NO7: {
    ...onFollowingOrLeading,
    do: 'else: outofelection[sender] := n.vote',
    row: 'hear[s|] of a leader',
    caption: {
      by: 'state',
      LEADING:
        '{{from, Node}} reports that it is the leader, but {{node, node}} still needs confirmation from a quorum.',
      other:
        '{{from, Node}} reports that it follows {{named, node}}, but {{node, node}} needs more confirmation before joining.',
    },
    getValues: ({ message }) => ({ state: message['state'] as string }),
  },
  NO8: {
    ...onFollowingOrLeading,
    if: [
      'votes matching n.vote in outofelection >= quorum',
      'the proposed leader reports LEADING (checkLeader)',
    ],
    lines: [
      '  if a quorum in outofelection agrees and checkLeader passes:',
      '    round := n.round; decide on n.vote',
    ],
    row: { self: 'win[s|] the vote', other: 'join[s|] {{leader, node}}' },
    action: { self: 'winVote', other: 'join' },
    caption: {
      by: 'whom',
      self: 'A quorum already follows {{leader, node}}. It is elected, but becomes the leader only after a quorum joins it.',
      other:
        'A quorum has elected {{leader, node}} and {{leader, node}} confirms it, so {{node, node}} sends FOLLOWERINFO to join {{leader, node}}.',
    },
    getValues: classifyDecision,
  },
  FW3: {
    group: 'When finalizeWait expires',
    source: FLE,
    do: 'if still finalizing: decide on my vote',
    importance: { self: 'main' },
    row: {
      self: 'win[s|] the vote',
      'self, by hand': 'win[s|] the vote',
      other: 'settle[s|] on {{leader, node}}',
    },
    action: { self: 'winVote', 'self, by hand': 'winVote' },
    reason: {
      self: 'and wait[s|] for a quorum to join',
      'self, by hand': 'and wait[s|] for a quorum to join',
      other: 'and send[s|] it FOLLOWERINFO',
    },
    caption: {
      by: 'how',
      other:
        'No better vote arrived in time, so {{node, node}} settles on {{leader, node}} and sends it FOLLOWERINFO.',
      self: 'No better vote arrived in time, so {{node, node}} is elected, but becomes the leader only after a quorum joins it.',
      'other, by hand':
        '{{node, Node}} stops waiting for better votes early. It settles on {{leader, node}} and sends it FOLLOWERINFO.',
      'self, by hand':
        '{{node, Node}} stops waiting for better votes early. It is elected, but becomes the leader only after a quorum joins it.',
    },
    getValues: (ruleStep) => {
      const { whom = '' } = classifyDecision(ruleStep);
      return { how: ruleStep.step.byHand ? `${String(whom)}, by hand` : whom };
    },
  },
  DE1: {
    group: 'On deciding',
    source: FLE,
    if: 'the vote is for this server',
    do: [
      'become LEADING; send FOLLOWERINFO to self',
      'become LOOKING if no reply arrives within initLimit',
    ],
  },
  DE2: {
    group: 'On deciding',
    source: FLE,
    do: [
      'else: become FOLLOWING; send FOLLOWERINFO(acceptedEpoch) to the leader',
      '  become LOOKING if no reply arrives within initLimit',
    ],
  },
};
