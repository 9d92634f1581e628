/** Changes of membership (Raft §6; thesis, chapter 4): rules by id, with what is said of them, and their words. */
import type { Values } from '../../engine/protocol';
import type { Rules, Told } from '../shared/ruleTable';
import type { RaftParams, RaftState } from './types';

const onChange = { group: 'When asked to change the members' };
const onCommit = { group: 'When a configuration is committed' };

type Step = Told<RaftState, RaftParams>;

const majorityOf = (group: readonly string[]): number => Math.floor(group.length / 2) + 1;

/** Who has a say after a step. */
function voters({ after }: Step): Values {
  const { voters: now, old } = after.members;
  return {
    members: now.join(', '),
    count: now.length,
    majority: majorityOf(now),
    ...(old !== null && { oldCount: old.length, oldMajority: majorityOf(old) }),
  };
}

/** What a leader has changed, where that is one thing that became of one server. */
function whatChanged({ before, after }: Step): Values {
  const { members: was } = before;
  const { members: is } = after;
  if (is.old !== null) return { what: 'joint' };
  const only = (some: readonly string[], than: readonly string[]): readonly string[] =>
    some.filter((id) => !than.includes(id));
  const [come, gone] = [only(is.voters, was.voters), only(was.voters, is.voters)];
  const [learning, dropped] = [
    only(is.learners, was.learners),
    only(was.learners, is.learners).filter((id) => !is.voters.includes(id)),
  ];
  const touched = [...new Set([...come, ...gone, ...learning, ...dropped])];
  const [who = ''] = touched;
  if (touched.length !== 1) return { what: 'several' };
  if (come.length === 1) return { who, what: was.learners.includes(who) ? 'promoted' : 'added' };
  if (gone.length === 1) return { who, what: learning.length === 1 ? 'demoted' : 'removed' };
  return { who, what: learning.length === 1 ? 'learner' : 'dropped' };
}

export const changingRules = {
  MC1: {
    ...onChange,
    source: 'Raft thesis §4.1',
    if: 'unknown server, not leader, nothing would change, or nobody would be left',
    do: 'nothing',
    say: {
      by: 'why',
      unknownNode: '{{node}} refuses the change, because it names a server that does not exist.',
      notLeader: '{{node}} does not lead, so it cannot change who belongs to the cluster.',
      noVotersLeft: '{{node}} leaves the cluster as it is: nobody would be left to decide.',
      noChange: '{{node}} leaves the cluster as it is: there is nothing to change.',
    },
    tell: ({ values: { invalid } }) => ({ why: String(invalid) }),
  },
  MC2: {
    ...onChange,
    source: 'Raft thesis §3.10, §4.1; etcd-io/raft',
    if: 'leadership is being transferred, or the last change is not over',
    do: 'refuse',
    say: {
      by: 'transferee',
      null: '{{node}} refuses: the last change of the members is not committed yet, and there may only be one at a time.',
      other:
        '{{node}} refuses the membership change: it is transferring leadership to {{transferee}}.',
    },
  },
  MC3: {
    ...onChange,
    source: 'Raft thesis §4.2.1; etcd',
    if: 'a learner that would vote lacks a committed entry older than an election timeout',
    do: 'refuse',
    say: '{{node}} refuses: {{behind}} has not caught up yet, so the others could not count on it.',
  },
  MC4: {
    ...onChange,
    source: 'hashicorp/raft',
    if: 'no entry of currentTerm is committed',
    do: ['append an empty one, if there is none', 'change the members when it is committed'],
    news: 2,
    say: '{{node}} must first commit an entry of its own term {{term}}. Then it changes the members.',
  },
  MC5: {
    ...onChange,
    source: 'Raft §6; thesis §4.1, §4.3',
    do: [
      'else: append the new configuration; it counts at once',
      '  if it differs by more than one voter: a joint one, in which a majority of the old voters',
      '  and a majority of the new ones must agree',
      '  for a server that joins: matchIndex := 0, and CheckQuorum counts it as active',
      '  send it to all whom it names',
    ],
    news: 3,
    say: {
      by: 'what',
      added: '{{node}} adds {{who}}: {{count}} now decide, and {{majority}} are a majority.',
      promoted:
        '{{node}} gives {{who}} a vote: {{count}} now decide, and {{majority}} are a majority.',
      removed_one: '{{node}} removes {{who}}: {{members}} now decides alone.',
      removed_other:
        '{{node}} removes {{who}}: {{count}} now decide, and {{majority}} are a majority.',
      demoted_one: '{{node}} takes the vote of {{who}} away: {{members}} now decides alone.',
      demoted_other:
        '{{node}} takes the vote of {{who}} away: {{count}} now decide, and {{majority}} are a majority.',
      learner: '{{node}} adds {{who}} as a learner: it is sent the log and has no vote.',
      dropped: '{{node}} removes the learner {{who}}: it is sent nothing any more.',
      joint:
        '{{node}} changes several at once, so for a while both must agree: {{oldMajority}} of the {{oldCount}} old voters and {{majority}} of the {{count}} new ones ({{members}}).',
      other:
        '{{node}} changes several at once: now {{members}} decide, and {{majority}} are a majority.',
    },
    tell: (told) => ({ ...voters(told), ...whatChanged(told) }),
  },
  MC6: {
    ...onCommit,
    source: 'Raft §6; thesis §4.3',
    do: [
      'if it is a joint one, an entry of currentTerm is committed and no transfer is in progress:',
      '  append the new configuration alone',
    ],
    news: 3,
    say: 'Both majorities have agreed, so {{node}} ends the change: from now on the new voters decide alone ({{members}}).',
    tell: voters,
  },
  MC7: {
    ...onCommit,
    source: 'Raft thesis §4.2.2',
    do: 'if the leader has no vote in it: step down',
    news: 4,
    say: 'The others can do without {{node}} now: it has no vote any more, and stops leading.',
  },
  MC8: {
    group: 'When the log changes',
    source: 'Raft thesis §4.1',
    do: 'the last configuration in the log counts, committed or not',
    news: 2,
    say: {
      by: 'how',
      cut: '{{node}} drops entries that contradict those of {{from}}, and a change of the members with them. For {{node}} the voters are now {{members}}.',
      joint:
        '{{node}} stores a change of several members: for {{node}}, the old voters and the new ones must now both agree.',
      other:
        '{{node}} stores a change of the members. For {{node}} the voters are now {{members}}.',
    },
    tell: (told) => ({
      ...voters(told),
      how: told.values['isCut'] === true ? 'cut' : told.after.members.old !== null ? 'joint' : '',
    }),
  },
  MC9: {
    group: 'When the election timer ends',
    source: 'etcd-io/raft; Raft thesis §4.2.2',
    if: 'no vote in the configuration, nor needed for it to be committed',
    do: 'do nothing until a leader is heard from',
    say: '{{node}} has no vote, so it does not ask for any: it waits for a leader to write to it.',
  },
  MC10: {
    group: 'On becoming leader during a membership change',
    source: 'Raft §8; thesis §4.2.2',
    if: 'the last configuration is joint, or not known to be committed',
    do: 'append an empty entry, even without noop: committing it completes the change',
  },
} satisfies Rules<RaftState, RaftParams>;

export const changingTexts = {
  'action.add': 'add with a vote',
  'action.addLearner': 'add as a learner',
  'action.promote': 'give the learner a vote',
  'action.demote': 'take its vote away',
  'action.remove': 'remove from the cluster',
  'action.change': 'change several members at once',
  'role.learner': 'learner',
  'role.outside': 'outside',
  'why.members': 'the members have changed',
  'why.removed': 'it has no vote in the cluster any more',
  'param.members':
    'So many nodes are the cluster at the start, the first of the list. The others stand outside until they are added. Off: all belong to it.',
  'mark.learner': 'learner: is sent the log, has no vote',
  'mark.outside': 'does not belong to the cluster',
  'count.old': 'old votes',
  'count.new': 'new votes',
  'var.members': 'Who has a vote, as far as this node knows: the last configuration in its log.',
};
