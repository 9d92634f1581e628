/**
 * Database, state, message and parameter types of etcd. Contains only types, so that checkers can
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
import type { ETCD_REPLY_SCHEMAS, ETCD_REQUEST_SCHEMAS } from './messages';
import type { RaftParams } from '../../raft/protocol/types';
import type { EtcdRuleId } from '../presentation/rules';

/** A key-value entry. An election key's name is the election prefix followed by its lease ID. */
export interface KeyValueEntry {
  readonly key: string;
  readonly value: string;
  /**
   * The revision at which the key was created. It is both the queue position and the leader's
   * fencing token.
   */
  readonly createRev: number;
  readonly modRev: number;
  readonly version: number;
  readonly lease: number;
  readonly owner: NodeId;
}

/** The replicated part of a lease. Only the Raft leader knows its expiry time. */
export interface EtcdLeaseRecord {
  readonly lease: number;
  readonly ttlUs: Micros;
  readonly owner: NodeId;
}

/**
 * The replicated state, identical on all servers that have applied the same number of log entries.
 */
export interface EtcdDatabase {
  /** Incremented by every transaction that changes a key. */
  readonly revision: number;
  readonly lastLease: number;
  readonly leases: readonly EtcdLeaseRecord[];
  /** All keys, in creation order. */
  readonly keys: readonly KeyValueEntry[];
}

/**
 * A command in the Raft log. If it has `from`, the server that received the request replies to that
 * client.
 */
export type EtcdLogCommand =
  | { readonly op: 'grant'; readonly from: NodeId; readonly number: number; readonly ttlUs: Micros }
  | {
      readonly op: 'create';
      readonly from: NodeId;
      readonly number: number;
      readonly lease: number;
      readonly value: string;
    }
  | {
      readonly op: 'range';
      readonly from: NodeId;
      readonly number: number;
      readonly lease: number;
      readonly rev: number;
    }
  | {
      readonly op: 'proclaim' | 'resign';
      readonly from: NodeId;
      readonly number: number;
      readonly lease: number;
      readonly rev: number;
      readonly value: string;
    }
  | { readonly op: 'close'; readonly from: NodeId; readonly number: number; readonly lease: number }
  /** Proposed by the Raft leader to revoke leases that have expired. */
  | { readonly op: 'expire'; readonly leases: readonly number[] };

/** A client request whose command has not been applied yet. */
export interface UncommittedRequest {
  readonly from: NodeId;
  readonly number: number;
}

/** When a lease was last renewed and when it expires, on the Raft leader's clock. */
export interface LeaseExpiry {
  readonly lease: number;
  readonly fromUs: Micros;
  readonly endUs: Micros;
  /** True if the lease has expired and its revocation is waiting to be committed. */
  readonly revoking: boolean;
}

/** A keep-alive for a lease that has expired but is not yet revoked. */
export interface DeferredKeepAlive {
  readonly from: NodeId;
  readonly lease: number;
}

export interface KeyWatcher {
  readonly client: NodeId;
  readonly rev: number;
}

export type RaftServerRole = 'follower' | 'candidate' | 'leader';

/** The server's state outside Raft. It is rebuilt from the log after a crash. */
export interface EtcdServerState extends LayerState {
  stable: { readonly id: NodeId };
  role: RaftServerRole;
  leader: NodeId | null;
  term: number;
  /** The number of log entries applied to the database. */
  applied: number;
  database: EtcdDatabase;
  /** Client requests that the Raft leader has logged but not yet committed. */
  waiting: readonly UncommittedRequest[];
  /** When each lease expires unless it is renewed. Empty on servers other than the Raft leader. */
  expiries: readonly LeaseExpiry[];
  parked: readonly DeferredKeepAlive[];
  /** Clients that are notified of each new election leader. */
  observers: readonly NodeId[];
  watchers: readonly KeyWatcher[];
}

/**
 * An `outside` client has no session, a `campaigning` client is joining or leaving the queue, and a
 * `waiting` client is behind another key.
 */
export type EtcdClientRole = 'outside' | 'campaigning' | 'waiting' | 'leader';

/** A request that the client has sent and that has no reply yet. */
export interface PendingEtcdRequest {
  readonly number: number;
  readonly sentUs: Micros;
  readonly what: 'grant' | 'create' | 'range' | 'proclaim' | 'resign' | 'close';
}

/** The election leader as reported by a server. */
export interface ObservedLeader {
  readonly rev: number;
  readonly owner: NodeId;
  readonly value: string;
}

/** The state of a client application and its etcd library. It is lost in a crash. */
export interface EtcdClientState extends LayerState {
  stable: { readonly id: NodeId };
  role: EtcdClientRole;
  /** The server that the client is connected to. */
  store: NodeId | null;
  number: number;
  awaited: PendingEtcdRequest | null;
  lease: number | null;
  /**
   * True if the session has ended without the application noticing. The client then stops renewing
   * its lease, but otherwise continues as before.
   */
  isDone: boolean;
  /** Local time at which the library gives up the lease unless a keep-alive reply arrives. */
  leaseEnd: Micros | null;
  leaseLengthUs: Micros;
  /** The local time at which the client started its once-per-second check for lease expiry. */
  looksFromUs: Micros | null;
  /** True while a keep-alive is unanswered. */
  isRenewing: boolean;
  /** The create revision of the client's key, or null if it has no key. */
  rev: number | null;
  /** The current value of the client's key. */
  value: string;
  /** The value that the client wants to write, or null if the key already has it. */
  wanted: string | null;
  /**
   * The key directly ahead of this client's in the election queue, which the client watches for
   * deletion.
   */
  before: { readonly rev: number; readonly owner: NodeId } | null;
  observed: ObservedLeader | null;
}

export type EtcdServerMessages = MessagesOf<typeof ETCD_REQUEST_SCHEMAS>;
export type LeaseKeepAliveRequest = EtcdServerMessages['LeaseKeepAlive'];
export type WatchRequest = EtcdServerMessages['Watch'];

export type EtcdClientMessages = MessagesOf<typeof ETCD_REPLY_SCHEMAS>;
export type LeaseGrantReply = EtcdClientMessages['LeaseGrantReply'];
export type LeaseKeepAliveReply = EtcdClientMessages['LeaseKeepAliveReply'];
export type NumberedReply = EtcdClientMessages['LeaseRevokeReply'];
export type CampaignReply = EtcdClientMessages['CampaignReply'];
export type RangeReply = EtcdClientMessages['RangeReply'];
export type GuardedWriteReply = EtcdClientMessages['ProclaimReply'];
export type KeyDeletedNotification = EtcdClientMessages['Deleted'];
export type LeaderNotification = EtcdClientMessages['Leader'];
export type ConnectionClosedMessage = EtcdClientMessages['Closed'];
export type NotLeaderReply = EtcdClientMessages['NotLeader'];

export type EtcdMessages = EtcdServerMessages & EtcdClientMessages;

/** The server's only timer. When it fires, the Raft leader checks for expired leases. */
export type EtcdServerTimerName = 'expiry';

/**
 * `answer` is the request timeout, `renew` sends the next keep-alive, and `leaseEnd` checks whether
 * the lease has expired.
 */
export type EtcdClientTimerName = 'answer' | 'renew' | 'leaseEnd';

/** Resolved etcd parameters, including the servers' Raft parameters. Times are in microseconds. */
export interface EtcdParams extends RaftParams {
  readonly ttlUs: Micros;
  readonly keepAliveUs: Micros;
  readonly replicas: number;
  /** If true, the application watches `session.Done()`, so it notices when its session ends. */
  readonly careful: boolean;
  /** Whether a candidate checks that its own key exists before it becomes the leader. */
  readonly checkKey: boolean;
  /** Whether servers expire leases by their wall clock instead of a monotonic clock. */
  readonly wallClock: boolean;
  /** The shortest lease TTL that a server grants. */
  readonly ttlLeastUs: Micros;
  /** How often the Raft leader checks for expired leases. */
  readonly checkUs: Micros;
  /** How long a client waits for a reply before it tries another server. */
  readonly answerUs: Micros;
}

export type EtcdServerContext = Context<EtcdMessages, EtcdServerTimerName, EtcdParams, EtcdRuleId>;
export type EtcdServerMessageContext = MessageContext<
  EtcdMessages,
  EtcdServerTimerName,
  EtcdParams,
  EtcdRuleId
>;
export type EtcdClientContext = Context<EtcdMessages, EtcdClientTimerName, EtcdParams, EtcdRuleId>;
export type EtcdClientMessageContext = MessageContext<
  EtcdMessages,
  EtcdClientTimerName,
  EtcdParams,
  EtcdRuleId
>;
