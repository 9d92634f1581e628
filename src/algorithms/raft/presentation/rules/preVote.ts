/** The rules for PreVote (Raft thesis §9.6). */
import { getVoteCountCaptionValues } from './election';
import type { Rules } from './types';

const THESIS = 'Raft thesis §9.6';

const ETCD = 'etcd-io/raft';

const onPreVote = { group: 'On PreVote', source: THESIS };

const onReply = { group: 'On PreVoteReply', source: THESIS };

export const preVoteRules = {
  PV1: {
    group: 'On election timeout, with PreVote',
    source: THESIS,
    if: 'preVote',
    lines: [
      'if preVote and not leader: become pre-candidate; keep currentTerm and votedFor',
      '  reset the election timer to a random timeout in [min, max]',
      '  send PreVote(currentTerm + 1, lastLogIndex, lastLogTerm) to all other servers',
    ],
    row: 'time[s|] out and ask[s|] for pre-votes',
    reason: 'to learn whether [it|they] could win before starting a new term',
    caption:
      '{{node, Node}} times out. Before starting term {{next}}, it uses PreVote to find out whether it could win.',
    getValues: ({ after }) => ({ next: after.stable.currentTerm + 1 }),
  },
  PV7: {
    ...onPreVote,
    source: 'etcd issue 8501',
    if: ['ignoreStalePreVote', 'message.term < currentTerm'],
    do: 'do not reply',
    row: 'ignore[s|] {{peers}}: old term',
    caption:
      "{{node, Node}} ignores {{from, node}}'s PreVote for term {{asked}} because it is already in term {{term}}.",
  },
  PV2: {
    ...onPreVote,
    source: ETCD,
    if: 'message.term < currentTerm',
    do: 'reject; reply with currentTerm',
    row: 'refuse[s|] {{peers}}: old term',
    action: 'refuseOldTerm',
    caption:
      "{{node, Node}} rejects {{from, node}}'s PreVote for term {{asked}} because it is already in term {{term}}.",
  },
  PV6: {
    ...onPreVote,
    source: ETCD,
    if: [
      'message.term = currentTerm',
      'voted for another server, or has not voted but knows the leader',
    ],
    lines: [
      'if message.term = currentTerm and (voted for another server, or has not voted but knows the leader):',
      '  reject',
    ],
    row: 'refuse[s|] {{peers}}: term taken',
    caption: {
      by: 'votedFor',
      null: "{{node, Node}} rejects {{from, node}}'s PreVote for term {{asked}} because {{leader, node}} is already the leader of that term.",
      other:
        "{{node, Node}} rejects {{from, node}}'s PreVote for term {{asked}} because it has already voted for {{votedFor, node}} in that term.",
    },
  },
  PV3: {
    ...onPreVote,
    if: "the candidate's log is less up-to-date than the voter's",
    do: 'reject',
    row: 'refuse[s|] {{peers}}: log behind',
    action: 'refuseLogBehind',
    reason: 'because [its own log is|their logs are] more up-to-date',
    caption:
      "{{node, Node}} rejects {{from, node}}'s PreVote because its own log is more up-to-date (term {{ownTerm}}, index {{ownIndex}} vs. term {{askedTerm}}, index {{askedIndex}}).",
  },
  PV4: {
    ...onPreVote,
    source: 'Raft thesis §9.6; not in etcd-io/raft',
    if: [
      'preVoteReading = thesis',
      'leader, or heard from a leader within the minimum election timeout',
    ],
    do: 'reject',
    row: 'refuse[s|] {{peers}}: leader alive',
    caption: {
      by: 'role',
      leader:
        "{{node, Node}} rejects {{from, node}}'s PreVote for term {{asked}} because it is still the leader of term {{term}}.",
      other:
        "{{node, Node}} rejects {{from, node}}'s PreVote for term {{asked}} because it has recently heard from the leader, {{leader, node}}.",
    },
  },
  PV5: {
    ...onPreVote,
    do: 'else: grant the pre-vote, without persisting anything or resetting the timer',
    row: 'give[s|] {{peers}} a pre-vote',
    reason: 'but stay[s|] in [its|their] own term',
    caption:
      "{{node, Node}} grants {{from, node}}'s PreVote for term {{asked}}. It writes nothing to disk and stays in term {{term}}.",
  },
  PVR1: {
    ...onReply,
    source: ETCD,
    if: 'not pre-candidate, or the pre-vote was granted for a different term',
    do: 'ignore',
    row: 'ignore[s|] <a late reply|late replies>',
    action: 'ignoreLateReply',
    reason: 'because that pre-vote is over',
    caption:
      '{{node, Node}} ignores the reply from {{from, node}} because that pre-vote round has ended.',
  },
  PVR2: {
    ...onReply,
    do: 'count the first reply from each voter',
    row: {
      true: 'count[s|] <a pre-vote|pre-votes>',
      false: '[is|are] refused a pre-vote',
      other: 'count[s|] <a reply|replies>',
    },
    action: { other: 'countReply' },
    reason: 'and [has|have] no majority yet',
    caption: {
      by: 'how',
      true: "{{node, Node}} receives {{from, node}}'s pre-vote, but it needs {{majority}} pre-votes and has only {{yes}} so far.",
      false:
        '{{from, Node}} has denied the pre-vote request. {{node, Node}} needs {{majority}} pre-votes and has only {{yes}} so far.',
      joint:
        "After {{from, node}}'s reply, {{node, node}} has pre-votes from {{oldYes}} of {{oldVoters}} old voters and {{newYes}} of {{newVoters}} new voters. It needs a majority of each group.",
    },
    getValues: getVoteCountCaptionValues,
  },
  PVR3: {
    ...onReply,
    if: 'pre-votes granted >= majority',
    lines: ['if a majority of voters have granted their pre-vote: start an election (E1)'],
    priority: 1,
    row: '[starts an election|start elections]< for term {{term}}|>',
    action: 'startElection(term)',
    reason: 'because a majority has granted a pre-vote',
    caption: {
      by: 'isJoint',
      true: '{{node, Node}} has pre-votes from majorities of both the old and the new voters, so it starts an election for term {{term}}.',
      other:
        '{{node, Node}} has pre-votes from {{yes}} of {{voters}} voters, a majority, so it starts an election for term {{term}}.',
    },
  },
  PVR4: {
    ...onReply,
    source: ETCD,
    if: 'voters that have not rejected < majority',
    lines: [
      'if rejections have made a majority impossible: become follower in the same term',
      '  if electionTimerReset = etcd: reset the election timer',
    ],
    row: 'lose[s|] the pre-vote',
    caption: {
      by: 'isJoint',
      true: '{{node, Node}} can no longer get pre-votes from majorities of both the old and the new voters. It reverts to follower in term {{term}}.',
      other:
        "{{no}} of {{voters}} voters have rejected {{node, node}}'s PreVote, so it reverts to follower in term {{term}}.",
    },
  },
} satisfies Rules;
