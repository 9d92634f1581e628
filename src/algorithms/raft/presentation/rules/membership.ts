/** The rules for membership changes (Raft §6; thesis, chapter 4). */
import type { NodeId, RuleConditionValues } from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import { getMemberStatus } from '../../protocol/membership';
import type { Rules, RuleStep } from './types';

const onChange = { group: 'On a membership change request' };

const onCommit = { group: 'When a configuration is committed' };

/** Returns the voters after the step, as placeholder values for captions. */
function getVoterValues({ after }: RuleStep): RuleConditionValues {
  const { voters: now, old } = after.members;
  return {
    members: now.join(', '),
    count: now.length,
    majority: getMajoritySize(now.length),
    ...(old !== null && { oldCount: old.length, oldMajority: getMajoritySize(old.length) }),
  };
}

/**
 * Classifies a membership change for its caption, and names the affected server if there is exactly
 * one.
 */
function describeChange({ before, after }: RuleStep): RuleConditionValues {
  if (after.members.old !== null) return { what: 'joint' };
  const getStatuses = (id: NodeId) => [before, after].map((s) => getMemberStatus(s.members, id));
  const ids = [before, after].flatMap(({ members }) => [...members.voters, ...members.learners]);
  const affected = [...new Set(ids)].filter((id) => new Set(getStatuses(id)).size > 1);
  const [who = ''] = affected;
  if (affected.length !== 1) return { what: 'several' };
  const [from, to] = getStatuses(who);
  if (to === 'voter') return { who, what: from === 'learner' ? 'promoted' : 'added' };
  if (to === 'learner') return { who, what: from === 'voter' ? 'demoted' : 'learner' };
  return { who, what: from === 'voter' ? 'removed' : 'dropped' };
}

export const membershipRules = {
  MC1: {
    ...onChange,
    source: 'Raft thesis §4.1',
    if: 'unknown server, not leader, no change, or no voters would remain',
    do: 'do nothing',
    row: { noChange: '[has|have] nothing to change', other: 'reject[s|] the change' },
    caption: {
      by: 'why',
      unknownNode:
        '{{node, Node}} rejects the membership change because it names a server that does not exist.',
      notLeader: '{{node, Node}} is not the leader, so it cannot change the cluster membership.',
      noVotersLeft:
        '{{node, Node}} rejects the membership change because it would leave the cluster with no voters.',
      noChange:
        '{{node, Node}} ignores the membership change because the configuration would stay the same.',
    },
    getValues: ({ values: { invalid } }) => ({ why: String(invalid) }),
  },
  MC2: {
    ...onChange,
    source: 'Raft thesis §3.10, §4.1; etcd-io/raft',
    if: 'a leadership transfer or another membership change is in progress',
    do: 'reject',
    row: 'reject[s|] the change for now',
    action: 'postponeChange',
    caption: {
      by: 'transferee',
      null: '{{node, Node}} rejects the membership change because the previous one is not committed yet. Only one is allowed at a time.',
      other:
        '{{node, Node}} rejects the membership change because it is transferring leadership to {{transferee, node}}.',
    },
  },
  MC3: {
    ...onChange,
    source: 'Raft thesis §4.2.1; etcd',
    if: 'a learner to be promoted is missing a committed entry older than one election timeout',
    do: 'reject',
    row: 'refuse[s|] to promote {{behind, node}}',
    caption:
      '{{node, Node}} refuses to promote {{behind, node}}, which has not caught up with the log yet.',
  },
  MC4: {
    ...onChange,
    source: 'hashicorp/raft',
    if: 'no entry from currentTerm is committed',
    do: [
      'append a no-op entry, unless the log has an entry from currentTerm',
      'make the change once that entry is committed',
    ],
    priority: 2,
    row: 'reject[s|] the change for now',
    action: 'postponeChange',
    caption:
      '{{node, Node}} must commit an entry from its current term ({{term}}) before it can change the membership.',
  },
  MC5: {
    ...onChange,
    source: 'Raft §6; thesis §4.1, §4.3',
    do: [
      'else: append the new configuration, which takes effect immediately',
      '  if more than one voter changes: append a joint configuration, which requires',
      '  a majority of the old voters and a majority of the new voters',
      '  for each new server: matchIndex := 0; CheckQuorum counts it as active',
      '  replicate the configuration to all of its members',
    ],
    priority: 3,
    row: {
      added: 'add[s|] {{who, node}} as a voter',
      promoted: 'promote[s|] {{who, node}} to voter',
      removed: 'remove[s|] {{who, node}}',
      dropped: 'remove[s|] {{who, node}}',
      demoted: 'demote[s|] {{who, node}} to learner',
      learner: 'add[s|] {{who, node}} as a learner',
      joint: 'enter[s|] joint consensus',
      other: 'change[s|] the voters',
    },
    action: { removed: 'remove', dropped: 'remove' },
    caption: {
      by: 'what',
      added:
        '{{node, Node}} adds {{who, node}} as a voter. A majority is now {{majority}} of {{count}} voters.',
      promoted:
        '{{node, Node}} promotes {{who, node}} to voter. A majority is now {{majority}} of {{count}} voters.',
      removed_one:
        '{{node, Node}} removes {{who, node}} from the cluster, leaving {{members, node}} as the only voter.',
      removed_other:
        '{{node, Node}} removes {{who, node}} from the cluster. A majority is now {{majority}} of {{count}} voters.',
      demoted_one:
        '{{node, Node}} demotes {{who, node}} to learner, leaving {{members, node}} as the only voter.',
      demoted_other:
        '{{node, Node}} demotes {{who, node}} to learner. A majority is now {{majority}} of {{count}} voters.',
      learner:
        '{{node, Node}} adds {{who, node}} as a learner, which receives log entries but does not vote.',
      dropped:
        '{{node, Node}} removes the learner {{who, node}} from the cluster and stops sending it log entries.',
      joint:
        '{{node, Node}} enters joint consensus. Decisions now need {{oldMajority}} of the {{oldCount}} old voters and {{majority}} of the {{count}} new voters ({{members}}).',
      other:
        '{{node, Node}} makes several membership changes at once. The voters are now {{members, node}}, and a majority is {{majority}}.',
    },
    getValues: (ruleStep) => ({
      ...getVoterValues(ruleStep),
      ...describeChange(ruleStep),
    }),
  },
  MC6: {
    ...onCommit,
    source: 'Raft §6; thesis §4.3',
    do: [
      'if it is joint, an entry from currentTerm is committed and no transfer is in progress:',
      '  append the new configuration on its own',
    ],
    priority: 3,
    row: 'leave[s|] joint consensus',
    caption:
      'The joint configuration is committed, so {{node, node}} switches to the new configuration ({{members}}).',
    getValues: getVoterValues,
  },
  MC7: {
    ...onCommit,
    source: 'Raft thesis §4.2.2',
    do: 'if the leader is not a voter in that configuration: step down',
    priority: 4,
    row: 'step[s|] down: not a voter',
    caption:
      'The new configuration is committed and {{node, node}} is no longer a voter, so it steps down.',
  },
  MC8: {
    group: 'When the log changes',
    source: 'Raft thesis §4.1',
    do: 'use the latest configuration in the log, whether or not it is committed',
    priority: 2,
    row: {
      cut: 'lose[s|] a configuration',
      joint: 'store[s|] a joint configuration',
      other: 'store[s|] a new configuration',
    },
    caption: {
      by: 'how',
      cut: "{{node, Node}} deletes entries that conflict with {{from, node}}'s log, including a configuration. Its list of voters is now {{members, node}}.",
      joint:
        '{{node, Node}} stores a joint configuration, which requires majorities of both the old and the new voters.',
      other:
        '{{node, Node}} stores a new configuration. Its list of voters is now {{members, node}}.',
    },
    getValues: (ruleStep) => {
      const stored = ruleStep.after.members.old === null ? '' : 'joint';
      return {
        ...getVoterValues(ruleStep),
        how: ruleStep.values['isCut'] === true ? 'cut' : stored,
      };
    },
  },
  MC9: {
    group: 'On election timeout',
    source: 'etcd-io/raft; Raft thesis §4.2.2',
    if: 'not a voter in the latest configuration, and not needed to commit it',
    do: 'wait for a message from a leader',
    row: 'keep[s|] waiting: not a voter',
    caption:
      '{{node, Node}} is not a voter, so it does not start an election. It waits for a leader to contact it.',
  },
  MC10: {
    group: 'On becoming leader during a membership change',
    source: 'Raft §8; thesis §4.2.2',
    if: 'the last configuration is joint, or not known to be committed',
    do: 'append a no-op entry even if noop is off; committing it completes the change',
  },
} satisfies Rules;
