/**
 * Test checks for Raft's captions about membership changes and snapshots, and helpers that read the
 * current voters from a node's log.
 */
import type {
  CaptionStatementCheck,
  CaptionCheckContext,
} from '../../../../narration/testing/captionClaimHelpers';
import {
  believesItIsLeader,
  doesCaptionListMatchNodes,
  getMessageRecipients,
} from '../../../../narration/testing/captionClaimHelpers';
import type { Configuration, LogEntry, RaftState } from '../../protocol/types';

const N = String.raw`(n\d+)`;
const globalRegex = (source: string): RegExp => new RegExp(source, 'g');

const after = ({ step }: CaptionCheckContext): RaftState => step?.after as RaftState;
const before = ({ step }: CaptionCheckContext): RaftState => step?.before as RaftState;
const self = ({ step }: CaptionCheckContext): string => step?.node ?? '';

const majoritySize = (group: readonly string[]): number => Math.floor(group.length / 2) + 1;

/**
 * Returns the latest cluster configuration in a node's log or snapshot. If there is none, returns
 * the scenario's initial configuration.
 */
export function getLatestConfiguration(
  { stable: { log, snapshot } }: RaftState,
  context: CaptionCheckContext,
): Configuration {
  const entries = log.chunks.flat() as readonly (LogEntry | null)[];
  const last = entries.findLast((entry) => entry?.command?.startsWith('{"members"') === true);
  if (last !== undefined && last !== null) {
    return (JSON.parse(last.command ?? '') as { members: Configuration }).members;
  }
  if (snapshot !== null) return snapshot.members;
  const params = context.step?.params as { members?: number | null } | undefined;
  return {
    voters: context.ids.slice(0, params?.members ?? context.ids.length),
    old: null,
    learners: [],
  };
}

/** Returns the voters before the step. For a joint configuration, these are the new voters. */
export const getVotersBeforeStep = (context: CaptionCheckContext): readonly string[] =>
  getLatestConfiguration(before(context), context).voters;

/** Returns the voters other than the node that ran in this step. */
export function getOtherVoters(context: CaptionCheckContext): readonly string[] {
  const { voters, old } = getLatestConfiguration(after(context), context);
  return [...new Set([...voters, ...(old ?? [])])].filter((id) => id !== self(context));
}

export const getVoterMajoritySize = (context: CaptionCheckContext): number =>
  majoritySize(getVotersBeforeStep(context));

const isLeader = (context: CaptionCheckContext): boolean => after(context).role === 'leader';

/** Returns a server's membership status after the step, according to the leader. */
function getMemberStatus(context: CaptionCheckContext, who = ''): string {
  const { voters, learners } = getLatestConfiguration(after(context), context);
  return voters.includes(who) ? 'voter' : learners.includes(who) ? 'learner' : 'outside';
}

export const membershipCaptionClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`${N} is not the leader, so it cannot change the cluster membership`),
    holds: (context, node = '') => self(context) === node && !isLeader(context),
  },
  {
    words: globalRegex(
      'membership change because (?:the configuration would stay|it would leave the cluster with no)',
    ),
    holds: (context) =>
      isLeader(context) &&
      after(context).members === before(context).members &&
      !sendsAnyRequest(context),
  },
  {
    words: globalRegex('because the previous one is not committed yet'),
    holds: (context) => {
      const { members, commitIndex, pendingConfig } = before(context);
      return members.index > commitIndex || members.old !== null || pendingConfig !== null;
    },
  },
  {
    words: globalRegex(`refuses to promote ${N}, which has not caught up`),
    holds: (context, who = '') =>
      getLatestConfiguration(before(context), context).learners.includes(who) &&
      (before(context).matchIndex[who] ?? 0) < before(context).commitIndex,
  },
  {
    words: globalRegex(`${N} must commit an entry from its current term \\((\\d+)\\)`),
    holds: (context, node = '', term) => {
      const { stable, commitIndex } = before(context);
      const committed = stable.log.chunks.flat()[commitIndex - 1]?.term ?? 0;
      return believesItIsLeader(context.now, node, term) && committed < Number(term);
    },
  },
  {
    words: globalRegex(`adds ${N} as a (?:(learner)|voter)`),
    holds: (context, who, learner) =>
      getMemberStatus(context, who) === (learner === '' ? 'voter' : 'learner') &&
      !getVotersBeforeStep(context).includes(who ?? ''),
  },
  {
    words: globalRegex(`promotes ${N} to voter`),
    holds: (context, who = '') =>
      getMemberStatus(context, who) === 'voter' &&
      getLatestConfiguration(before(context), context).learners.includes(who),
  },
  {
    words: globalRegex(`demotes ${N} to learner`),
    holds: (context, who = '') =>
      getMemberStatus(context, who) === 'learner' && getVotersBeforeStep(context).includes(who),
  },
  {
    words: globalRegex(`removes (?:the learner )?${N} from the cluster`),
    holds: (context, who) => getMemberStatus(context, who) === 'outside',
  },
  {
    words: globalRegex('A majority is now (\\d+) of (\\d+) voters'),
    holds: (context, majority, count) => {
      const { voters, old } = getLatestConfiguration(after(context), context);
      return (
        old === null && voters.length === Number(count) && majoritySize(voters) === Number(majority)
      );
    },
  },
  {
    words: globalRegex(`leaving ${N} as the only voter`),
    holds: (context, who = '') =>
      getLatestConfiguration(after(context), context).voters.join() === who,
  },
  {
    words: globalRegex(
      '(\\d+) of the (\\d+) old voters and (\\d+) of the (\\d+) new voters \\((.*)\\)',
    ),
    holds: (context, oldNeeded, oldAll, needed, all, names = '') => {
      const { voters, old } = getLatestConfiguration(after(context), context);
      return (
        majoritySize(old ?? []) === Number(oldNeeded) &&
        (old ?? []).length === Number(oldAll) &&
        majoritySize(voters) === Number(needed) &&
        voters.length === Number(all) &&
        doesCaptionListMatchNodes(names, voters)
      );
    },
  },
  {
    words: globalRegex('switches to the new configuration \\((.*)\\)'),
    holds: (context, names = '') => {
      const { voters, old } = getLatestConfiguration(after(context), context);
      return old === null && doesCaptionListMatchNodes(names, voters);
    },
  },
  {
    words: globalRegex('The voters are now (.*), and a majority is (\\d+)'),
    holds: (context, names = '', needed) => {
      const { voters } = getLatestConfiguration(after(context), context);
      return majoritySize(voters) === Number(needed) && doesCaptionListMatchNodes(names, voters);
    },
  },
  {
    words: globalRegex(`is committed and ${N} is no longer a voter, so it steps down`),
    holds: (context, node = '') =>
      !getVotersBeforeStep(context).includes(node) &&
      believesItIsLeader(context.was, node) &&
      !believesItIsLeader(context.now, node),
  },
  {
    words: globalRegex(`^${N} .* Its list of voters is now (.*)\\.`),
    holds: (context, node, names = '') =>
      self(context) === node &&
      doesCaptionListMatchNodes(names, getLatestConfiguration(after(context), context).voters),
  },
  {
    words: globalRegex(`${N} stores a joint configuration`),
    holds: (context, node) =>
      self(context) === node && getLatestConfiguration(after(context), context).old !== null,
  },
  {
    words: globalRegex(`${N} is not a voter, so it does not start an election`),
    holds: (context, node = '') =>
      self(context) === node &&
      !getVotersBeforeStep(context).includes(node) &&
      !sendsAnyRequest(context),
  },
  {
    words: globalRegex(
      'has votes from (\\d+) of (\\d+) old voters and (\\d+) of (\\d+) new voters',
    ),
    holds: (context, oldYes, oldAll, yes, all) =>
      matchesJointTally(context, 'RequestVote', [oldYes, oldAll, yes, all]),
  },
  {
    words: globalRegex(
      'has pre-votes from (\\d+) of (\\d+) old voters and (\\d+) of (\\d+) new voters',
    ),
    holds: (context, oldYes, oldAll, yes, all) =>
      matchesJointTally(context, 'PreVote', [oldYes, oldAll, yes, all]),
  },
  {
    words: globalRegex(
      '(?<!requires )[Mm]ajorities of both the old and the new voters|both majorities',
    ),
    holds: (context) => getLatestConfiguration(before(context), context).old !== null,
  },
];

/** Checks for the captions about log snapshots. */
export const snapshotCaptionClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(
      `${N} needs entries that ${N} has already compacted, .* snapshot up to index (\\d+) instead`,
    ),
    holds: (context, whom, node, first) =>
      self(context) === node &&
      getMessageRecipients(
        context,
        'InstallSnapshot',
        (m) => m['lastIndex'] === Number(first),
      ).join() === whom,
  },
  {
    words: globalRegex(`installs ${N}'s snapshot, which covers the log up to index (\\d+)`),
    holds: (context, from, first) =>
      context.step?.from === from &&
      after(context).stable.snapshot?.index === Number(first) &&
      before(context).commitIndex < Number(first),
  },
  {
    words: globalRegex('recovers term (\\d+), a snapshot up to index (\\d+)'),
    holds: (context, term, first) =>
      after(context).stable.currentTerm === Number(term) &&
      after(context).stable.snapshot?.index === Number(first),
  },
];

const sendsAnyRequest = (context: CaptionCheckContext): boolean =>
  ['RequestVote', 'PreVote', 'AppendEntries'].some(
    (type) => getMessageRecipients(context, type).length > 0,
  );

/**
 * Returns true if the stated counts match the granted votes among the old and the new voters,
 * including the reply just received.
 */
function matchesJointTally(
  context: CaptionCheckContext,
  type: string,
  stated: readonly (string | undefined)[],
): boolean {
  const { voters, old } = getLatestConfiguration(before(context), context);
  const { step } = context;
  const answer = step?.message as { readonly granted?: boolean; readonly type?: string } | null;
  const votes = { [step?.from ?? '']: answer?.granted, ...before(context).votes };
  const yes = (group: readonly string[]) => group.filter((id) => votes[id] === true).length;
  const counted = [yes(old ?? []), (old ?? []).length, yes(voters), voters.length];
  return answer?.type === `${type}Reply` && counted.join() === stated.join();
}
