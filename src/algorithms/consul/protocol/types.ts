/**
 * Database, state, message and parameter types of Consul. Contains only types, so that checkers can
 * read a state without importing the handlers.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  LayerState,
} from '../../../engine/protocol';
import type { CONSUL_REPLY_SCHEMAS, CONSUL_REQUEST_SCHEMAS } from './messages';
import type { RaftParams } from '../../raft/protocol/types';
import type { ConsulRuleId } from '../presentation/rules';

/** Whether the lock is released or its key is deleted when the holder's session ends. */
export type SessionEndBehavior = 'release' | 'delete';

/** The replicated part of a session. Only the Raft leader knows its expiry time. */
export interface ConsulSessionRecord {
  readonly session: number;
  readonly client: NodeId;
  readonly ttlUs: Micros;
  readonly behavior: SessionEndBehavior;
}

/** The key-value entry that serves as the lock. */
export interface LockKeyEntry {
  /** The session that holds the lock, or null if the lock is free. */
  readonly session: number | null;
  readonly holder: NodeId | null;
  /** Incremented each time the lock goes from free to held. */
  readonly lockIndex: number;
  /** The index at which the lock was last acquired. */
  readonly lockedAt: number;
  readonly createIndex: number;
}

/**
 * The replicated state, identical on all servers that have applied the same number of log entries.
 */
export interface ConsulDatabase {
  /** Incremented by every command that changes the database. */
  readonly index: number;
  readonly lastSession: number;
  readonly sessions: readonly ConsulSessionRecord[];
  /** The key that serves as the lock, or null if the key does not exist. */
  readonly key: LockKeyEntry | null;
  /** The index at which the key was last changed or deleted. */
  readonly modifyIndex: number;
}

/**
 * A command in the Raft log. If it has `from`, the server that received the request replies to that
 * client.
 */
export type ConsulLogCommand =
  | {
      readonly op: 'create';
      readonly from: NodeId;
      readonly number: number;
      readonly ttlUs: Micros;
      readonly behavior: SessionEndBehavior;
    }
  | {
      readonly op: 'acquire' | 'release' | 'destroy';
      readonly from: NodeId;
      readonly number: number;
      readonly session: number;
    }
  /** Proposed by the Raft leader for sessions that were not renewed in time. */
  | { readonly op: 'expire'; readonly sessions: readonly number[] };

/** A client request whose command has not been applied yet. */
export interface UncommittedRequest {
  readonly from: NodeId;
  readonly number: number;
}

/** A session's timer on the Raft leader's clock. Timers are not replicated. */
export interface SessionExpiryTimer {
  readonly session: number;
  readonly fromUs: Micros;
  readonly endUs: Micros;
  /** True if the session has expired and its invalidation is waiting to be committed. */
  readonly ending: boolean;
}

/** A query that is answered when the key changes or its wait time elapses. */
export interface BlockingQuery {
  readonly client: NodeId;
  readonly number: number;
  readonly index: number;
  readonly untilUs: Micros;
}

export type RaftServerRole = 'follower' | 'candidate' | 'leader';

/** The server's state outside Raft. It is rebuilt from the log after a crash. */
export interface ConsulServerState extends LayerState {
  stable: { readonly id: NodeId };
  role: RaftServerRole;
  leader: NodeId | null;
  term: number;
  /** The number of Raft log entries that this server has applied. */
  applied: number;
  appliedTerm: number;
  /**
   * True once the Raft leader has applied all entries from earlier terms and may serve requests.
   */
  ready: boolean;
  database: ConsulDatabase;
  /** Client requests that the Raft leader has logged but not yet committed. */
  waiting: readonly UncommittedRequest[];
  /**
   * When each session expires unless it is renewed. Empty on servers other than the Raft leader.
   */
  timers: readonly SessionExpiryTimer[];
  blocked: readonly BlockingQuery[];
  /** The end of the lock-delay on the local clock, or null if there is none. */
  freeAt: Micros | null;
}

/** An `outside` client has no session. A `standby` client has a session but not the lock. */
export type ConsulClientRole = 'outside' | 'standby' | 'leader';

/**
 * A client request that has no reply yet. A request of kind `why` reads the lock after a denied
 * Acquire or a Release, without trying to acquire it at once. `index` is the index that a blocking
 * query waits on, or 0 for a non-blocking query.
 */
export interface PendingConsulRequest {
  readonly number: number;
  readonly sentUs: Micros;
  readonly what: 'create' | 'acquire' | 'query' | 'why' | 'release' | 'destroy';
  readonly index: number;
}

/** The state of a client application and its lock library. It is lost in a crash. */
export interface ConsulClientState extends LayerState {
  stable: { readonly id: NodeId };
  role: ConsulClientRole;
  /** The server that the client is connected to. */
  store: NodeId | null;
  number: number;
  awaited: PendingConsulRequest | null;
  session: number | null;
  /**
   * The local time until which the client can trust its session, counted from when the request was
   * sent. Null if there is no session, or if a leader has stopped renewing its session.
   */
  sessionEnd: Micros | null;
  /** The unanswered renewal, or null if there is none. */
  renewal: { readonly number: number; readonly sentUs: Micros } | null;
  /** The LockIndex of the lock that this client holds, or null if it does not hold the lock. */
  lockIndex: number | null;
  token: number | null;
}

export type ConsulRequestMessages = MessagesOf<typeof CONSUL_REQUEST_SCHEMAS>;
export type SessionCreateRequest = ConsulRequestMessages['SessionCreate'];
export type SessionRequest = ConsulRequestMessages['Acquire'];
export type LockQueryRequest = ConsulRequestMessages['Query'];
/** Any request, identified by the number that its reply repeats. */
export type NumberedRequest = Pick<LockQueryRequest, 'number'>;

export type ConsulReplyMessages = MessagesOf<typeof CONSUL_REPLY_SCHEMAS>;
export type SessionReply = ConsulReplyMessages['SessionRenewReply'];
export type AcquireLockReply = ConsulReplyMessages['AcquireReply'];
export type LockQueryReply = ConsulReplyMessages['QueryReply'];
export type NotLeaderReply = ConsulReplyMessages['NotLeader'];

export type ConsulMessages = ConsulRequestMessages & ConsulReplyMessages;

/**
 * Names of a server's timers. There is one `session` timer per session, which expires it, and one
 * `block` timer per blocking query, which times it out.
 */
export type ConsulServerTimerName = 'session' | 'block';

/**
 * `answer` is the request timeout, `renew` sends the next renewal, `retry` checks the lock again,
 * and `connection` is the TCP timeout of a leader's query.
 */
export type ConsulClientTimerName = 'answer' | 'renew' | 'sessionEnd' | 'retry' | 'connection';

/**
 * Resolved Consul parameters, including the servers' Raft parameters. Times are in microseconds.
 */
export interface ConsulParams extends RaftParams {
  readonly ttlUs: Micros;
  readonly lockDelayUs: Micros;
  readonly behavior: SessionEndBehavior;
  readonly replicas: number;
  /**
   * If true, a leader steps down when its session may have expired. Otherwise it relies on its
   * blocking query.
   */
  readonly careful: boolean;
  /** How long a client waits to check the lock again after it was denied. */
  readonly retryUs: Micros;
  /** The maximum time that a blocking query waits for a change. */
  readonly waitUs: Micros;
  /** How long TCP keeps a connection open after a reply is overdue. */
  readonly tcpUs: Micros;
  /** How long a client waits for a reply before it tries another server. */
  readonly answerUs: Micros;
}

export type ConsulServerContext = Context<
  ConsulMessages,
  ConsulServerTimerName,
  ConsulParams,
  ConsulRuleId
>;
export type ConsulServerMessageContext = MessageContext<
  ConsulMessages,
  ConsulServerTimerName,
  ConsulParams,
  ConsulRuleId
>;
export type ConsulClientContext = Context<
  ConsulMessages,
  ConsulClientTimerName,
  ConsulParams,
  ConsulRuleId
>;
export type ConsulClientMessageContext = MessageContext<
  ConsulMessages,
  ConsulClientTimerName,
  ConsulParams,
  ConsulRuleId
>;
