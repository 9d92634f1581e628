/**
 * Shared logic for a store replica on top of an embedded Raft log: it tracks the leader, proposes
 * requests as commands and remembers which requests await a reply. Each store defines its own
 * commands and messages.
 */
import type { Context, MessageMap, NodeId, LayerState } from '../../engine/protocol';

/** A client request that is waiting for its command to be applied. */
export interface PendingRequest {
  readonly from: NodeId;
  readonly number: number;
}

/** The state that every store replica has. It is lost in a crash and rebuilt from the log. */
export interface StoreReplicaState extends LayerState {
  role: 'follower' | 'candidate' | 'leader';
  leader: NodeId | null;
  term: number;
  /** The number of log entries applied to the replica's database. */
  applied: number;
  /** On the leader: the requests whose commands have been proposed but not yet applied. */
  waiting: readonly PendingRequest[];
}

type AnyContext = Pick<Context<MessageMap, string, object>, 'down' | 'becomes'>;

/** Optional command fields that identify the client request awaiting a reply. */
interface RequestIdentity {
  readonly from?: NodeId;
  readonly number?: number;
}

/**
 * Proposes a command to the Raft log. If the command has `from` and `number`, its request is
 * recorded as pending.
 */
export function proposeRaftCommand(s: StoreReplicaState, command: object, ctx: AnyContext): void {
  const { from, number } = command as RequestIdentity;
  if (from !== undefined && number !== undefined) s.waiting = [...s.waiting, { from, number }];
  ctx.down({ call: 'propose', command });
}

/**
 * Removes the client request that is waiting for this command, so that it is answered only once.
 * Returns true if there was one, meaning that this replica received it as the current leader.
 */
export function takePendingRequest(s: StoreReplicaState, command: object): boolean {
  const { from, number } = command as RequestIdentity;
  const found = s.waiting.find((request) => request.from === from && request.number === number);
  if (found === undefined) return false;
  s.waiting = s.waiting.filter((request) => request !== found);
  return true;
}

/**
 * Updates the replica with the role that Raft reports. Returns whether it won or lost leadership,
 * or null if neither.
 */
export function applyRaftRoleChange(
  s: StoreReplicaState,
  update: { readonly role?: unknown; readonly leader?: unknown; readonly term?: unknown },
  ctx: AnyContext,
): 'won' | 'lost' | null {
  const previousRole = s.role;
  s.role =
    update.role === 'leader' ? 'leader' : update.role === 'follower' ? 'follower' : 'candidate';
  s.leader = update.leader as NodeId | null;
  s.term = update.term as number;
  if (previousRole === s.role) return null;
  ctx.becomes(STORE_REPLICA_ROLE_NAMES[s.role], 'raft');
  if (s.role === 'leader') return 'won';
  if (previousRole !== 'leader') return null;
  s.waiting = [];
  return 'lost';
}

/** Display roles of store replicas, named so as not to clash with the roles of their clients. */
export const STORE_REPLICA_ROLE_NAMES = {
  follower: 'storeFollower',
  candidate: 'storeCandidate',
  leader: 'storeLeader',
} as const;
