/**
 * Test checks for Raft's captions about membership changes and snapshots, and helpers that read the
 * current voters from a node's log.
 */
import type { Configuration, Entry, RaftState } from '../../protocol/types';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, lists, sentTo } from '../../../../narration/testing/claim';

const N = String.raw`(n\d+)`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const after = ({ step }: Court): RaftState => step?.after as RaftState;
const before = ({ step }: Court): RaftState => step?.before as RaftState;
const self = ({ step }: Court): string => step?.node ?? '';

const half = (group: readonly string[]): number => Math.floor(group.length / 2) + 1;

/**
 * Returns the latest configuration in a node's log or snapshot. If there is none, the voters are
 * all nodes, or the first `members` of them.
 */
export function configurationIn(
  { stable: { log, snapshot } }: RaftState,
  court: Court,
): Configuration {
  const entries = log.chunks.flat() as readonly (Entry | null)[];
  const last = entries.findLast((entry) => entry?.command?.startsWith('{"members"') === true);
  if (last !== undefined && last !== null) {
    return (JSON.parse(last.command ?? '') as { members: Configuration }).members;
  }
  if (snapshot !== null) return snapshot.members;
  const params = court.step?.params as { members?: number | null } | undefined;
  return {
    voters: court.ids.slice(0, params?.members ?? court.ids.length),
    old: null,
    learners: [],
  };
}

/** Returns the voters before the step. For a joint configuration, these are the new voters. */
export const votersOf = (court: Court): readonly string[] =>
  configurationIn(before(court), court).voters;

/** Returns the nodes, other than the stepping node, that are asked for a vote. */
export function asked(court: Court): readonly string[] {
  const { voters, old } = configurationIn(after(court), court);
  return [...new Set([...voters, ...(old ?? [])])].filter((id) => id !== self(court));
}

export const majorityOf = (court: Court): number => half(votersOf(court));

const isLeader = (court: Court): boolean => after(court).role === 'leader';

/** Returns a server's membership status after the step, according to the leader. */
function became(court: Court, who = ''): string {
  const { voters, learners } = configurationIn(after(court), court);
  return voters.includes(who) ? 'voter' : learners.includes(who) ? 'learner' : 'outside';
}

export const membersClaims: readonly Claim[] = [
  {
    words: rx(`${N} is not the leader, so it cannot change the cluster membership`),
    holds: (court, node = '') => self(court) === node && !isLeader(court),
  },
  {
    words: rx(
      'membership change because (?:the configuration would stay|it would leave the cluster with no)',
    ),
    holds: (court) =>
      isLeader(court) && after(court).members === before(court).members && !sends(court),
  },
  {
    words: rx('because the previous one is not committed yet'),
    holds: (court) => {
      const { members, commitIndex, wanted } = before(court);
      return members.index > commitIndex || members.old !== null || wanted !== null;
    },
  },
  {
    words: rx(`refuses to promote ${N}, which has not caught up`),
    holds: (court, who = '') =>
      configurationIn(before(court), court).learners.includes(who) &&
      (before(court).matchIndex[who] ?? 0) < before(court).commitIndex,
  },
  {
    words: rx(`${N} must commit an entry from its current term \\((\\d+)\\)`),
    holds: (court, node = '', term) => {
      const { stable, commitIndex } = before(court);
      const committed = stable.log.chunks.flat()[commitIndex - 1]?.term ?? 0;
      return believes(court.now, node, term) && committed < Number(term);
    },
  },
  {
    words: rx(`adds ${N} as a (?:(learner)|voter)`),
    holds: (court, who, learner) =>
      became(court, who) === (learner === '' ? 'voter' : 'learner') &&
      !votersOf(court).includes(who ?? ''),
  },
  {
    words: rx(`promotes ${N} to voter`),
    holds: (court, who = '') =>
      became(court, who) === 'voter' &&
      configurationIn(before(court), court).learners.includes(who),
  },
  {
    words: rx(`demotes ${N} to learner`),
    holds: (court, who = '') => became(court, who) === 'learner' && votersOf(court).includes(who),
  },
  {
    words: rx(`removes (?:the learner )?${N} from the cluster`),
    holds: (court, who) => became(court, who) === 'outside',
  },
  {
    words: rx('A majority is now (\\d+) of (\\d+) voters'),
    holds: (court, majority, count) => {
      const { voters, old } = configurationIn(after(court), court);
      return old === null && voters.length === Number(count) && half(voters) === Number(majority);
    },
  },
  {
    words: rx(`leaving ${N} as the only voter`),
    holds: (court, who = '') => configurationIn(after(court), court).voters.join() === who,
  },
  {
    words: rx('(\\d+) of the (\\d+) old voters and (\\d+) of the (\\d+) new voters \\((.*)\\)'),
    holds: (court, oldNeeded, oldAll, needed, all, names = '') => {
      const { voters, old } = configurationIn(after(court), court);
      return (
        half(old ?? []) === Number(oldNeeded) &&
        (old ?? []).length === Number(oldAll) &&
        half(voters) === Number(needed) &&
        voters.length === Number(all) &&
        lists(names, voters)
      );
    },
  },
  {
    words: rx('switches to the new configuration \\((.*)\\)'),
    holds: (court, names = '') => {
      const { voters, old } = configurationIn(after(court), court);
      return old === null && lists(names, voters);
    },
  },
  {
    words: rx('The voters are now (.*), and a majority is (\\d+)'),
    holds: (court, names = '', needed) => {
      const { voters } = configurationIn(after(court), court);
      return half(voters) === Number(needed) && lists(names, voters);
    },
  },
  {
    words: rx(`is committed and ${N} is no longer a voter, so it steps down`),
    holds: (court, node = '') =>
      !votersOf(court).includes(node) && believes(court.was, node) && !believes(court.now, node),
  },
  {
    words: rx(`^${N} .* Its list of voters is now (.*)\\.`),
    holds: (court, node, names = '') =>
      self(court) === node && lists(names, configurationIn(after(court), court).voters),
  },
  {
    words: rx(`${N} stores a joint configuration`),
    holds: (court, node) =>
      self(court) === node && configurationIn(after(court), court).old !== null,
  },
  {
    words: rx(`${N} is not a voter, so it does not start an election`),
    holds: (court, node = '') =>
      self(court) === node && !votersOf(court).includes(node) && !sends(court),
  },
  {
    words: rx('has votes from (\\d+) of (\\d+) old voters and (\\d+) of (\\d+) new voters'),
    holds: (court, oldYes, oldAll, yes, all) =>
      isCounted(court, 'RequestVote', [oldYes, oldAll, yes, all]),
  },
  {
    words: rx('has pre-votes from (\\d+) of (\\d+) old voters and (\\d+) of (\\d+) new voters'),
    holds: (court, oldYes, oldAll, yes, all) =>
      isCounted(court, 'PreVote', [oldYes, oldAll, yes, all]),
  },
  {
    words: rx('(?<!requires )[Mm]ajorities of both the old and the new voters|both majorities'),
    holds: (court) => configurationIn(before(court), court).old !== null,
  },
];

/** Claims about log snapshots. */
export const snapshotClaims: readonly Claim[] = [
  {
    words: rx(
      `${N} needs entries that ${N} has already compacted, .* snapshot up to index (\\d+) instead`,
    ),
    holds: (court, whom, node, first) =>
      self(court) === node &&
      sentTo(court, 'InstallSnapshot', (m) => m['lastIndex'] === Number(first)).join() === whom,
  },
  {
    words: rx(`installs ${N}'s snapshot, which covers the log up to index (\\d+)`),
    holds: (court, from, first) =>
      court.step?.from === from &&
      after(court).stable.snapshot?.index === Number(first) &&
      before(court).commitIndex < Number(first),
  },
  {
    words: rx('recovers term (\\d+), a snapshot up to index (\\d+)'),
    holds: (court, term, first) =>
      after(court).stable.currentTerm === Number(term) &&
      after(court).stable.snapshot?.index === Number(first),
  },
];

const sends = (court: Court): boolean =>
  ['RequestVote', 'PreVote', 'AppendEntries'].some((type) => sentTo(court, type).length > 0);

/**
 * Returns true if the stated counts match the granted votes among the old and the new voters,
 * including the reply just received.
 */
function isCounted(court: Court, type: string, told: readonly (string | undefined)[]): boolean {
  const { voters, old } = configurationIn(before(court), court);
  const { step } = court;
  const answer = step?.message as { readonly granted?: boolean; readonly type?: string } | null;
  const votes = { [step?.from ?? '']: answer?.granted, ...before(court).votes };
  const yes = (group: readonly string[]) => group.filter((id) => votes[id] === true).length;
  const counted = [yes(old ?? []), (old ?? []).length, yes(voters), voters.length];
  return answer?.type === `${type}Reply` && counted.join() === told.join();
}
