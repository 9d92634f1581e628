/**
 * Shared logic for a store replica on top of an embedded Raft log: it tracks the leader, proposes
 * requests as commands and remembers which requests await a reply. Each store defines its own
 * commands and messages.
 */
import type { Context, MessageMap, NodeId, PartState } from '../../engine/protocol';

/** A client request that is waiting for its command to be applied. */
export interface Waiting {
  readonly from: NodeId;
  readonly number: number;
}

/** The state that every store replica has. It is lost in a crash and rebuilt from the log. */
export interface Replica extends PartState {
  role: 'follower' | 'candidate' | 'leader';
  leader: NodeId | null;
  term: number;
  /** The number of log entries applied to the replica's database. */
  applied: number;
  /** On the leader: the requests whose commands have been proposed but not yet applied. */
  waiting: readonly Waiting[];
}

type AnyContext = Pick<Context<MessageMap, string, object>, 'down' | 'becomes'>;

/** Optional command fields that identify the client request awaiting a reply. */
interface Named {
  readonly from?: NodeId;
  readonly number?: number;
}

/**
 * Proposes a command to the Raft log. If the command has `from` and `number`, its request is
 * recorded as pending.
 */
export function propose(s: Replica, command: object, ctx: AnyContext): void {
  const { from, number } = command as Named;
  if (from !== undefined && number !== undefined) s.waiting = [...s.waiting, { from, number }];
  ctx.down({ call: 'propose', command });
}

/**
 * Removes the pending request for this command, so that it is answered only once. Returns true if
 * this replica received the request during its current leadership.
 */
export function isAsked(s: Replica, command: object): boolean {
  const { from, number } = command as Named;
  const found = s.waiting.find((one) => one.from === from && one.number === number);
  if (found === undefined) return false;
  s.waiting = s.waiting.filter((one) => one !== found);
  return true;
}

/**
 * Updates the replica with the role that Raft reports. Returns whether it won or lost leadership,
 * or null if neither.
 */
export function takeRole(
  s: Replica,
  news: { readonly role?: unknown; readonly leader?: unknown; readonly term?: unknown },
  ctx: AnyContext,
): 'won' | 'lost' | null {
  const was = s.role;
  s.role = news.role === 'leader' ? 'leader' : news.role === 'follower' ? 'follower' : 'candidate';
  s.leader = news.leader as NodeId | null;
  s.term = news.term as number;
  if (was === s.role) return null;
  ctx.becomes(ROLE_NAMES[s.role], 'raft');
  if (s.role === 'leader') return 'won';
  if (was !== 'leader') return null;
  s.waiting = [];
  return 'lost';
}

/** Display roles of store replicas, named so as not to clash with the roles of their clients. */
export const ROLE_NAMES = {
  follower: 'storeFollower',
  candidate: 'storeCandidate',
  leader: 'storeLeader',
} as const;
