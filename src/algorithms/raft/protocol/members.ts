/**
 * Who belongs to the cluster, and what a majority of it is. A configuration is an entry of the log, and the last
 * one in its log counts for a server from when it is stored, committed or not. Raft thesis 4.1 and 4.3. How a leader
 * changes it is in `changing.ts`.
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

/** With whom the cluster begins. */
export function firstMembers({ all, params }: Servers): Members {
  const voters = params.members === null ? all : all.slice(0, params.members);
  return { index: 0, voters, old: null, learners: [] };
}

// ---------------------------------------------------------------------------------- in the log

/** No request begins so. */
const HEAD = '{"members":';

export function entryOf({ voters, old, learners }: Configuration, term: number): Entry {
  return { term, command: JSON.stringify({ members: { voters, old, learners } }) };
}

export function isConfiguration({ command }: Entry): boolean {
  return command !== null && command.startsWith(HEAD);
}

/** The last configuration among the first `end` entries; the first one of all if there is none. */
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

/** The log was cut off from `cutFrom` on (0: nowhere), and these entries were stored: who belongs to it now? */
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

// -------------------------------------------------------------------------------- who is what

export function isVoter({ voters, old }: Configuration, id: NodeId): boolean {
  return voters.includes(id) || (old !== null && old.includes(id));
}

export function belongs(members: Configuration, id: NodeId): boolean {
  return isVoter(members, id) || members.learners.includes(id);
}

/** What a server that neither leads nor wants to is called. */
export function followerRole(
  members: Configuration,
  id: NodeId,
): 'follower' | 'learner' | 'outside' {
  if (isVoter(members, id)) return 'follower';
  return members.learners.includes(id) ? 'learner' : 'outside';
}

/** All others that are sent the log, in list order. */
export function others({ members }: RaftState, ctx: RaftContext): readonly NodeId[] {
  if (members.voters === ctx.all) return ctx.peers; // As most clusters are, for ever.
  return ctx.peers.filter((id) => belongs(members, id));
}

/** All others whose vote counts, in list order. */
export function otherVoters({ members }: RaftState, ctx: RaftContext): readonly NodeId[] {
  if (members.voters === ctx.all) return ctx.peers;
  return ctx.peers.filter((id) => isVoter(members, id));
}

/**
 * Whether a server begins elections: a voter does. So does one that was a voter before the last change, until it
 * knows that to be committed: the others may still need it. Raft thesis 4.2.2.
 */
export function mayStand({ members, commitIndex, stable }: RaftState, ctx: RaftContext): boolean {
  if (members.voters === ctx.all || isVoter(members, ctx.self)) return true;
  if (members.index <= commitIndex) return false;
  return isVoter(membersIn(stable, members.index - 1, ctx), ctx.self);
}

// ---------------------------------------------------------------------------------- majorities

/** The largest number that a majority has reached; in a joint configuration one of either group. */
export function reachedByMajority(
  { voters, old }: Configuration,
  reached: (voter: NodeId) => number,
): number {
  const number = majorityReached(voters.map(reached));
  return old === null ? number : Math.min(number, majorityReached(old.map(reached)));
}

/** How many there are of a majority. */
export interface Count {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

/** Counts voters; in a joint configuration those of the group in which more are missing. */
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
