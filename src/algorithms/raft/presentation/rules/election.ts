/** The rules for startup, terms and voting (Raft §5.1, §5.2, §5.4.1). */
import type { RuleConditionValues } from '../../../../engine/protocol';
import { getOwnProperty } from '../../../../lib/collections/getOwnProperty';
import { toMs } from '../../../../lib/milliseconds';
import { isWaitingForDisk } from '../../../../sdk/ruleConditionHelpers';
import { getLastIndex, getLastTerm } from '../../protocol/log';
import type { Role } from '../../protocol/types';
import type { Rules, RuleStep } from './types';

const FIGURE_2 = 'Raft, Figure 2';

/**
 * Returns the role that a server leaves in this step, or `follower` if its role does not change.
 */
function getAbandonedRole({ before, after }: RuleStep): Role {
  return before.role === after.role ? 'follower' : before.role;
}

const onStart = { group: 'On start' };

/**
 * Selects the caption for a server that sees a higher term. The term change gets its own caption
 * only if it arrives in a reply, or makes a candidate or leader follow another server. Otherwise
 * another rule's caption describes the step.
 */
function describeTermChange(ruleStep: RuleStep): RuleConditionValues {
  const role = getAbandonedRole(ruleStep);
  const type = ruleStep.step.message?.type;
  if (type === 'RequestVote' || type === 'TimeoutNow') return { news: 'none' };
  if (type !== 'AppendEntries') return { news: role };
  return { news: ruleStep.before.role === 'follower' ? 'none' : `${role} follows` };
}

const startupRules = {
  ST1: {
    ...onStart,
    source: 'Raft §5.2',
    do: [
      'become follower in term 0',
      'start the election timer with a random timeout in [min, max]',
    ],
    row: 'start[s|] as [a follower|followers]',
    action: 'startAsFollower',
    reason: 'and wait[s|] to hear from a leader',
    caption: '{{node, Node}} starts as a follower and waits to hear from a leader.',
  },
  ST2: {
    ...onStart,
    source: 'scenario',
    lines: [
      'if the scenario specifies an initial state:',
      '  log := the specified log; currentTerm := the specified term, or the highest in any log',
      '  the leader sends AppendEntries to all other servers, which follow it',
    ],
    row: { self: 'start[s|] as leader', other: 'start[s|] as [a follower|followers]' },
    action: { other: 'startAsFollower' },
    caption: {
      by: 'leader',
      self: '{{node, Node}} starts as the leader of term {{term}}.',
      null: '{{node, Node}} starts as a follower in term {{term}}.',
      other: '{{node, Node}} starts as a follower of {{leader, node}} in term {{term}}.',
    },
    getValues: ({ after }) => ({ leader: after.role === 'leader' ? 'self' : after.leaderHint }),
  },
  RS1: {
    group: 'On restart',
    source: FIGURE_2,
    do: [
      'load currentTerm, votedFor and log from disk',
      'become follower; commitIndex := 0',
      'start the election timer with a random timeout in [min, max]',
    ],
    row: {
      nothing: '[has|have] nothing to recover',
      other: 'recover[s|] <term {{term}}|from disk>',
    },
    action: { other: 'recoverTerm(term)' },
    reason: 'but [does|do] not know the leader yet',
    caption: {
      by: 'kept',
      // Nothing is recovered if nothing was persisted or the disk was wiped.
      nothing:
        '{{node, Node}} {{restarts}}. It starts in term {{term}}, with no vote and an empty log.',
      term_one:
        '{{node, Node}} {{restarts}} and recovers term {{term}} and {{count}} log entry from disk. It does not know the leader yet.',
      term_other:
        '{{node, Node}} {{restarts}} and recovers term {{term}} and {{count}} log entries from disk. It does not know the leader yet.',
      snapshot:
        '{{node, Node}} {{restarts}} and recovers term {{term}}, a snapshot up to index {{first}} and the rest of its log. It does not know the leader yet.',
      vote_one:
        '{{node, Node}} {{restarts}} and recovers term {{term}}, its vote for {{votedFor, node}} and {{count}} log entry from disk. It does not know the leader yet.',
      vote_other:
        '{{node, Node}} {{restarts}} and recovers term {{term}}, its vote for {{votedFor, node}} and {{count}} log entries from disk. It does not know the leader yet.',
    },
    getValues: ({ after, step }) => {
      const { log, currentTerm, votedFor, snapshot } = after.stable;
      if (snapshot !== null) return { kept: 'snapshot', first: snapshot.index };
      const count = getLastIndex(log);
      if (count === 0 && currentTerm === 0) return { kept: 'nothing' };
      if (votedFor === null) return { kept: 'term', count };
      return { kept: 'vote', votedFor: votedFor === step.node ? 'itself' : votedFor, count };
    },
  },
  T1: {
    group: 'On any message',
    source: 'Raft §5.1',
    if: 'message.term > currentTerm',
    do: [
      'currentTerm := message.term; votedFor := none',
      'become follower',
      'if electionTimerReset says so: reset the election timer',
    ],
    priority: 4,
    row: {
      follower: 'move[s|] to <term {{term}}|a later term>',
      leader: 'see[s|] <term {{term}}|a later term> and step[s|] down',
      'leader follows': 'step[s|] down for {{from, node}}',
      'candidate follows': 'give[s|] up and follow[s|] {{from, node}}',
      'precandidate follows': 'give[s|] up and follow[s|] {{from, node}}',
      other: 'see[s|] <term {{term}}|a later term> and give[s|] up',
    },
    action: {
      follower: 'moveToTerm(term)',
      leader: 'resignForTerm(term)',
      'leader follows': 'yield',
      'candidate follows': 'followWinner',
      'precandidate follows': 'followWinner',
      other: 'giveUpTerm(term)',
    },
    reason: 'because a higher term takes precedence',
    caption: {
      by: 'news',
      follower:
        '{{node, Node}} learns of term {{term}} from {{from, node}} and updates its own term.',
      leader:
        '{{node, Node}} learns of term {{term}} from {{from, node}}, so it steps down as leader.',
      candidate:
        '{{node, Node}} learns of term {{term}} from {{from, node}}, so it abandons its election.',
      precandidate:
        '{{node, Node}} learns of term {{term}} from {{from, node}}, so it abandons its pre-vote.',
      'leader follows':
        '{{node, Node}} receives AppendEntries from {{from, node}} with a higher term ({{term}}), so it steps down as leader.',
      'candidate follows':
        '{{node, Node}} receives AppendEntries from {{from, node}} with a higher term ({{term}}), so it abandons its election.',
      'precandidate follows':
        '{{node, Node}} receives AppendEntries from {{from, node}} with a higher term ({{term}}), so it abandons its pre-vote.',
    },
    getValues: describeTermChange,
  },
} satisfies Rules;

const onTimer = { group: 'On election timeout', source: 'Raft §5.2' };

/**
 * A timer counts as on time if it fires within this many microseconds of its deadline, on the
 * node's own clock.
 */
const TIMER_TOLERANCE_US = 10;

/**
 * Caption values for how long the server waited, and whether its timer fired early, on time or
 * late.
 */
function describeElectionTimeout({ step, before, after, params }: RuleStep): RuleConditionValues {
  const waitedUs = after.waitingSinceUs - before.waitingSinceUs;
  const waitedMs = toMs(waitedUs);
  // Textbook timing never sets the timer, so a forced timeout ends no wait.
  const setsTimer = step.effects.some((one) => one.do === 'setTimer' && one.name === 'election');
  if (step.byHand && !setsTimer) return { how: 'by its clock', waitedMs };
  // The timer fires early if the user fired it manually or the scenario randomized the first timer.
  const earlyUs = before.electionTimeoutUs - waitedUs;
  // A timeout at time 0 is the premise of an exercise, not an intervention.
  if (earlyUs > 0)
    return { how: step.byHand && step.event.us > 0 ? 'early' : 'by its clock', waitedMs };
  const how = before.role === 'candidate' ? 'again' : 'first';
  // The timer fires late if the server was paused or the timer was held. The caption then reports
  // the wait on the local clock.
  if (earlyUs < -TIMER_TOLERANCE_US) return { how: `${how}, late`, waitedMs };
  const { votedFor, currentTerm: oldTerm } = before.stable;
  if (how === 'first' && votedFor !== null && before.leaderHint === null)
    return { how: 'voted', waitedMs, oldTerm };
  const isRandom = params.electionTimeoutUsMax - params.electionTimeoutUsMin > (params.tickUs ?? 0);
  return { how: how === 'first' && isRandom ? 'random' : how, waitedMs };
}

const candidacyRules = {
  E1: {
    ...onTimer,
    do: [
      'if not leader (with preVote, only after winning the pre-vote):',
      '  currentTerm := currentTerm + 1; become candidate',
      '  votedFor := self',
      '  reset the election timer to a random timeout in [min, max]',
    ],
    importance: 'main',
    row: {
      early: 'time[s|] out early and [starts an election|start elections]< for term {{term}}|>',
      voted: 'hear[s|] of no winner, and start[s|] <term {{term}}|a new term>',
      other: '[starts an election|start elections]< for term {{term}}|>',
    },
    action: { voted: 'startElection(term)', other: 'startElection(term)' },
    reason: {
      early: '',
      voted: '',
      again: 'because [it has|they have] won no majority in time',
      'again, late': 'because [it has|they have] won no majority in time',
      random: 'after hearing from no leader for a random timeout',
      'by its clock': 'after a timeout',
      other: 'because [it has|they have] not heard from a leader in time',
    },
    caption: {
      by: 'how',
      first:
        '{{node, Node}} has waited {{waitedMs, duration}} to hear from a leader, so it starts an election for term {{term}}.',
      random:
        '{{node, Node}} has waited {{waitedMs, duration}}, a random timeout, for a leader, so it votes for itself and starts an election for term {{term}}.',
      again:
        '{{node, Node}} has not won a majority after {{waitedMs, duration}}, so it starts a new election for term {{term}}.',
      voted:
        '{{node, Node}} voted in term {{oldTerm}}, but has heard from no winner for {{waitedMs, duration}}, so it starts an election for term {{term}}.',
      'first, late':
        '{{node, Node}} has waited {{waitedMs, duration}} on its own clock to hear from a leader, so it starts an election for term {{term}}.',
      'again, late':
        '{{node, Node}} has not won a majority after {{waitedMs, duration}} on its own clock, so it starts a new election for term {{term}}.',
      early:
        "{{node, Node}}'s election timer expires early, so it starts an election for term {{term}}.",
      'by its clock': '{{node, Node}} times out and starts an election for term {{term}}.',
    },
    getValues: describeElectionTimeout,
  },
  E2: {
    ...onTimer,
    do: [
      '  send RequestVote(lastLogIndex, lastLogTerm) to all other servers',
      '  persist currentTerm and votedFor before counting any reply',
    ],
  },
  E3: {
    ...onTimer,
    if: 'leader',
    do: 'do nothing',
    row: 'ignore[s|] the timeout',
    caption:
      '{{node, Node}} ignores the election timeout because it is the leader of term {{term}}.',
  },
} satisfies Rules;

const onVote = { group: 'On RequestVote' };

/**
 * Selects the caption for a granted vote. Captions differ for a first vote, a repeated vote, a vote
 * by a former candidate or leader, and a vote that waits for a disk write.
 */
/** True if the voter's log has entries and does not end like the candidate's. */
function hasNotableLog({ before: { stable }, message }: RuleStep): boolean {
  const isSame =
    message['lastLogIndex'] === getLastIndex(stable.log) &&
    message['lastLogTerm'] === getLastTerm(stable.log);
  return stable.log.length > 0 && !isSame;
}

function describeGrantedVote(ruleStep: RuleStep): RuleConditionValues {
  const { currentTerm, votedFor } = ruleStep.before.stable;
  const { term, candidate } = ruleStep.message;
  if (currentTerm === term && votedFor === candidate) return { how: 'again' };
  const role = getAbandonedRole(ruleStep);
  if (role === 'leader' || role === 'candidate') return { how: role };
  if (isWaitingForDisk(ruleStep.step)) return { how: 'written' };
  return { how: hasNotableLog(ruleStep) ? 'compared' : 'first' };
}

const votingRules = {
  RV1: {
    ...onVote,
    source: FIGURE_2,
    if: 'message.term < currentTerm',
    do: 'reject; reply with currentTerm',
    row: 'refuse[s|] {{peers}}: old term',
    action: 'refuseOldTerm',
    reason: 'whose term is out of date',
    caption:
      "{{node, Node}} rejects {{from, node}}'s vote request for term {{asked}} because it is already in term {{term}}.",
  },
  RV2: {
    ...onVote,
    source: 'Raft §5.4.1',
    if: "candidate's (lastLogTerm, lastLogIndex) < voter's (lastLogTerm, lastLogIndex)",
    do: ['reject'],
    importance: 'main',
    row: {
      leader: 'step[s|] down, but refuse[s|] {{peers}}',
      other: 'refuse[s|] {{peers}}: log behind',
    },
    action: { leader: 'resignAndRefuse', other: 'refuseLogBehind' },
    reason: 'because [its own log is|their logs are] more up-to-date',
    caption: {
      by: 'role',
      leader:
        "{{node, Node}} sees term {{term}} and steps down as leader. It rejects {{from, node}}'s vote request because its own log is more up-to-date.",
      candidate:
        "{{node, Node}} sees term {{term}} and abandons its election. It rejects {{from, node}}'s vote request because its own log is more up-to-date.",
      other:
        "{{node, Node}} rejects {{from, node}}'s vote request because its own log is more up-to-date (term {{ownTerm}}, index {{ownIndex}} vs. term {{askedTerm}}, index {{askedIndex}}).",
    },
    getValues: (ruleStep) => ({ role: getAbandonedRole(ruleStep) }),
  },
  RV3: {
    ...onVote,
    source: 'Raft §5.2',
    if: 'votedFor is another server',
    do: 'reject',
    importance: 'main',
    row: 'refuse[s|] {{peers}}: already voted',
    reason: 'because [it has|each has] already voted in this term',
    caption: {
      by: 'whom',
      self: "{{node, Node}} rejects {{from, node}}'s vote request because it has already voted for itself in term {{term}}.",
      other:
        "{{node, Node}} rejects {{from, node}}'s vote request because it has already voted for {{votedFor, node}} in term {{term}}.",
    },
    getValues: ({ step, values }) => ({
      whom: values['votedFor'] === step.node ? 'self' : 'other',
    }),
  },
  RV4: {
    ...onVote,
    source: 'Raft §5.2, §5.4.1',
    do: [
      'else: votedFor := the candidate; reset the election timer',
      '  persist currentTerm and votedFor, then grant the vote',
    ],
    importance: 'main',
    row: { leader: 'step[s|] down and vote[s|] for {{peers}}', other: 'vote[s|] for {{peers}}' },
    action: { leader: 'resignAndVote' },
    reason: {
      first: 'because [it has|they have] not voted in <term {{term}}|this term> yet',
      compared: 'whose log is more up-to-date',
      other: 'whose log is at least as up-to-date',
    },
    caption: {
      by: 'how',
      first: '{{node, Node}} has not voted in term {{term}} yet, so it votes for {{from, node}}.',
      compared:
        "{{node, Node}} has not voted in term {{term}} yet, and {{from, node}}'s log is more up-to-date than its own, so it votes for {{from, node}}.",
      written:
        '{{node, Node}} votes for {{from, node}} in term {{term}} and writes the vote to disk before replying.',
      leader:
        '{{node, Node}} sees term {{term}}, steps down as leader and votes for {{from, node}}.',
      candidate:
        '{{node, Node}} sees term {{term}}, abandons its election and votes for {{from, node}}.',
      again:
        '{{node, Node}} has already voted for {{from, node}} in term {{term}}, so it grants the same vote again.',
    },
    getValues: describeGrantedVote,
  },
} satisfies Rules;

/**
 * Returns the vote counts to show in a caption. During joint consensus, old and new voters are
 * counted separately.
 */
export function getVoteCountCaptionValues({
  after,
  before,
  step,
  values,
}: RuleStep): RuleConditionValues {
  const { members } = after;
  const { granted } = values;
  if (members.old === null) return { how: String(granted) };
  const votes = {
    ...before.votes,
    [step.from ?? '']: getOwnProperty(before.votes, step.from ?? '') ?? granted,
  };
  const yes = (group: readonly string[]): number =>
    group.filter((id) => getOwnProperty(votes, id) === true).length;
  return {
    how: 'joint',
    oldYes: yes(members.old),
    oldVoters: members.old.length,
    newYes: yes(members.voters),
    newVoters: members.voters.length,
  };
}

const onReply = { group: 'On RequestVoteReply', source: 'Raft §5.2' };

const voteCountingRules = {
  RVR1: {
    ...onReply,
    source: FIGURE_2,
    if: 'not candidate, or message.term < currentTerm',
    do: 'ignore',
    importance: 'minor',
    row: 'ignore[s|] <a late reply|late replies>',
    action: 'ignoreLateReply',
    reason: 'because that election is over',
    caption: {
      by: 'role',
      leader:
        '{{node, Node}} is already the leader of term {{term}}, so it ignores the reply from {{from, node}}.',
      other:
        '{{node, Node}} is not a candidate in term {{asked}}, so it ignores the reply from {{from, node}}.',
    },
  },
  RVR2: {
    ...onReply,
    do: 'count the first reply from each voter in this term',
    importance: 'minor',
    row: {
      true: 'count[s|] <a vote|votes>< from {{peers}}|>< ([has|have] {{yes, last}}, need[s|] {{majority}})|>',
      again: 'ignore[s|] <a repeated vote|repeated votes>',
      false: '[is|are] refused< by {{peers}}|>',
      other: 'count[s|] <a reply|replies>',
    },
    action: { true: 'countVote', again: 'countVote', other: 'countReply' },
    reason: 'and [has|have] not counted a majority yet',
    caption: {
      by: 'how',
      true: "{{node, Node}} receives {{from, node}}'s vote, but it needs {{majority}} votes and has counted only {{yes}} so far.",
      again:
        "{{node, Node}} has already counted {{from, node}}'s vote, so it still has only {{yes}} of the {{majority}} votes that it needs.",
      false:
        '{{from, Node}} has denied the vote request. {{node, Node}} needs {{majority}} votes and has counted only {{yes}} so far.',
      joint:
        "After {{from, node}}'s reply, {{node, node}} has votes from {{oldYes}} of {{oldVoters}} old voters and {{newYes}} of {{newVoters}} new voters. It needs a majority of each group.",
    },
    getValues: (context) => {
      const values = getVoteCountCaptionValues(context);
      const isCounted = getOwnProperty(context.before.votes, context.step.from ?? '') === true;
      return values['how'] === 'true' && isCounted ? { how: 'again' } : values;
    },
  },
  RVR3: {
    ...onReply,
    if: 'votes granted >= majority',
    lines: ['if a majority of voters have granted their vote: become leader'],
    priority: 1,
    importance: 'main',
    row: {
      true: '[is|are] elected leader',
      other: '[is|are] elected leader< with {{yes}} of {{voters}} votes|>',
    },
    action: 'winElection',
    reason: { true: 'by both majorities', other: 'which is a majority' },
    caption: {
      by: 'isJoint',
      true: '{{node, Node}} is elected leader for term {{term}} by majorities of both the old and the new voters.',
      other: '{{node, Node}} is elected leader for term {{term}} with {{yes}} of {{voters}} votes.',
    },
  },
  RVR4: {
    ...onReply,
    source: 'not in the paper; etcd does the same',
    if: ['rejectedCandidate = follower', 'voters that have not rejected < majority'],
    lines: [
      'if rejectedCandidate = follower and rejections have made a majority impossible:',
      '  become follower in the same term',
      '  if electionTimerReset = etcd: reset the election timer',
    ],
    row: 'cannot win and give[s|] up',
    reason: 'because too many voters have refused',
    caption: {
      by: 'isJoint',
      true: '{{node, Node}} can no longer win majorities of both the old and the new voters in term {{term}}, so it reverts to follower.',
      other:
        '{{no}} of {{voters}} voters have rejected {{node, node}}, so it cannot win term {{term}} and reverts to follower.',
    },
  },
} satisfies Rules;

export const electionRules = {
  ...startupRules,
  ...candidacyRules,
  ...votingRules,
  ...voteCountingRules,
};
