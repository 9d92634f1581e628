/**
 * Cluster membership and majorities. A configuration is a log entry, and a server uses the last one
 * in its log as soon as it is stored, whether or not it is committed (Raft thesis 4.1 and 4.3).
 */
import type { Env, NodeId } from '../../../engine/protocol';
import { at } from '../../../lib/list';
import { majority, majorityReached } from '../../shared/quorum';
import type {
  Configuration,
  Entry,
  Members,
  RaftContext,
  RaftParams,
  RaftStable,
  RaftState,
} from './types';

type Servers = Pick<Env<RaftParams>, 'all' | 'params'>;

export function firstMembers({ all, params }: Servers): Members {
  const voters = params.members === null ? all : all.slice(0, params.members);
  return { index: 0, voters, old: null, learners: [] };
}

// Configuration entries

/** No client request starts with this prefix. */
const HEAD = '{"members":';

export function entryOf({ voters, old, learners }: Configuration, term: number): Entry {
  return { term, command: JSON.stringify({ members: { voters, old, learners } }) };
}

export function isConfiguration({ command }: Entry): boolean {
  return command !== null && command.startsWith(HEAD);
}

/**
 * Returns the last configuration among the first `end` entries, falling back to the snapshot's and
 * then to the initial configuration.
 */
export function membersIn({ log, snapshot }: RaftStable, end: number, servers: Servers): Members {
  const first = snapshot?.index ?? 0;
  for (let index = end; index > first; index--) {
    const entry = at(log, index - 1);
    if (entry === undefined || !isConfiguration(entry)) continue;
    const { members } = JSON.parse(entry.command ?? '') as { readonly members: Configuration };
    return { index, ...members };
  }
  return snapshot?.members ?? firstMembers(servers);
}

/**
 * Updates the server's configuration after its log was truncated from `cutFrom` (0 if it was not
 * truncated) and the `stored` entries were appended.
 */
export function readMembers(
  s: RaftState,
  cutFrom: number,
  stored: readonly Entry[],
  ctx: RaftContext,
): void {
  const isCut = cutFrom > 0 && s.members.index >= cutFrom;
  if (!isCut && !stored.some(isConfiguration)) return;
  const members = membersIn(s.stable, s.stable.log.length, ctx);
  if (!isCut && members.index === s.members.index) return;
  ctx.rule('MC8', { isCut });
  const role = followerRole(members, ctx.self);
  if (role !== followerRole(s.members, ctx.self)) ctx.becomes(role, 'members');
  s.members = members;
}

// Member roles

export function isVoter({ voters, old }: Configuration, id: NodeId): boolean {
  return voters.includes(id) || (old !== null && old.includes(id));
}

export function belongs(members: Configuration, id: NodeId): boolean {
  return isVoter(members, id) || members.learners.includes(id);
}

/** Returns the displayed role of a server that is neither a leader nor a candidate. */
export function followerRole(
  members: Configuration,
  id: NodeId,
): 'follower' | 'learner' | 'outside' {
  if (isVoter(members, id)) return 'follower';
  return members.learners.includes(id) ? 'learner' : 'outside';
}

/** Returns all other servers that receive the log, in node list order. */
export function others({ members }: RaftState, ctx: RaftContext): readonly NodeId[] {
  if (members.voters === ctx.all) return ctx.peers; // Fast path for the common case of a membership that never changes.
  return ctx.peers.filter((id) => belongs(members, id));
}

/** Returns the voters other than this server, in node list order. */
export function otherVoters({ members }: RaftState, ctx: RaftContext): readonly NodeId[] {
  if (members.voters === ctx.all) return ctx.peers;
  return ctx.peers.filter((id) => isVoter(members, id));
}

/**
 * A voter can start elections. So can a voter removed by the last change, until it knows that the
 * change is committed, because the others may still need it (Raft thesis 4.2.2).
 */
export function mayStand({ members, commitIndex, stable }: RaftState, ctx: RaftContext): boolean {
  if (members.voters === ctx.all || isVoter(members, ctx.self)) return true;
  if (members.index <= commitIndex) return false;
  return isVoter(membersIn(stable, members.index - 1, ctx), ctx.self);
}

// Majorities

/**
 * Returns the highest value that a majority has reached. A joint configuration needs a majority of
 * both groups.
 */
export function reachedByMajority(
  { voters, old }: Configuration,
  reached: (voter: NodeId) => number,
): number {
  const number = majorityReached(voters.map(reached));
  return old === null ? number : Math.min(number, majorityReached(old.map(reached)));
}

/** Progress toward a majority. */
export interface Count {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

/**
 * Counts the matching voters. In a joint configuration, returns the count of the group that is
 * further from its majority.
 */
export function countVoters(
  { voters, old }: Configuration,
  isCounted: (voter: NodeId) => boolean,
): Count {
  const count = countOf(voters, isCounted);
  const other = old === null ? count : countOf(old, isCounted);
  return other.have - other.needed < count.have - count.needed ? other : count;
}

function countOf(group: readonly NodeId[], isCounted: (voter: NodeId) => boolean): Count {
  const { length: voters } = group;
  let have = 0;
  for (const voter of group) if (isCounted(voter)) have += 1;
  return { have, needed: majority(voters), voters };
}
