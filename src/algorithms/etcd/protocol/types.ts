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
import type { CLIENT_MESSAGE_SCHEMAS, SERVER_MESSAGE_SCHEMAS } from './messages';
import type { RaftParams } from '../../raft/protocol/types';
import type { EtcdRule } from '../presentation/rules';


/** A key-value entry. An election key's name is the election prefix followed by its lease ID. */
export interface Key {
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

/** The replicated part of a lease. Only the primary lessor knows its expiry time. */
export interface Lease {
  readonly lease: number;
  readonly ttlUs: Micros;
  readonly owner: NodeId;
}

/**
 * The replicated state, identical on all servers that have applied the same number of log entries.
 */
export interface Database {
  /** Incremented by every transaction that changes a key. */
  readonly revision: number;
  readonly lastLease: number;
  readonly leases: readonly Lease[];
  /** All keys, in creation order. */
  readonly keys: readonly Key[];
}

/**
 * A command in the Raft log. If it has `from`, the server that received the request replies to that
 * client.
 */
export type Command =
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
  /** Proposed by the primary lessor for leases that have expired. */
  | { readonly op: 'expire'; readonly leases: readonly number[] };


/** A client request whose command has not been applied yet. */
export interface UncommittedRequest {
  readonly from: NodeId;
  readonly number: number;
}

/** A lease's current period on the primary lessor's clock. */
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

export interface Watcher {
  readonly client: NodeId;
  readonly rev: number;
}

export type StoreRole = 'follower' | 'candidate' | 'leader';

/** The server's state outside Raft. It is rebuilt from the log after a crash. */
export interface StoreState extends LayerState {
  stable: { readonly id: NodeId };
  role: StoreRole;
  leader: NodeId | null;
  term: number;
  /** The number of log entries applied to the database. */
  applied: number;
  database: Database;
  /** Raft leader: requests whose commands are waiting to be committed. */
  waiting: readonly UncommittedRequest[];
  /** Raft leader: the lease deadlines that it tracks as primary lessor. Empty on other servers. */
  expiries: readonly LeaseExpiry[];
  parked: readonly DeferredKeepAlive[];
  /** Clients that are notified of each new election leader. */
  observers: readonly NodeId[];
  watchers: readonly Watcher[];
}


/**
 * An `outside` client has no session, a `campaigning` client is joining or leaving the queue, and a
 * `waiting` client is behind another key.
 */
export type ClientRole = 'outside' | 'campaigning' | 'waiting' | 'leader';

/** A request that the client has sent and that has no reply yet. */
export interface PendingRequest {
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
export interface ClientState extends LayerState {
  stable: { readonly id: NodeId };
  role: ClientRole;
  /** The server that the client is connected to. */
  store: NodeId | null;
  number: number;
  awaited: PendingRequest | null;
  lease: number | null;
  /**
   * True if the session has ended without the application noticing. Keep-alives stop, but
   * everything else continues.
   */
  isDone: boolean;
  /** Local time at which the library gives up the lease unless a keep-alive reply arrives. */
  leaseEnd: Micros | null;
  leaseLengthUs: Micros;
  /** Local time at which the library began checking `leaseEnd` once a second. */
  looksFromUs: Micros | null;
  /** True while a keep-alive is unanswered. */
  isRenewing: boolean;
  /** The create revision of the client's key, or null if it has no key. */
  rev: number | null;
  /** The current value of the client's key. */
  value: string;
  /** The value that the client wants to write, or null if the key already has it. */
  wanted: string | null;
  /** The preceding key, which the client is watching, and its owner. */
  before: { readonly rev: number; readonly owner: NodeId } | null;
  observed: ObservedLeader | null;
}


export type StoreMessages = MessagesOf<typeof SERVER_MESSAGE_SCHEMAS>;
export type LeaseKeepAlive = StoreMessages['LeaseKeepAlive'];
export type Watch = StoreMessages['Watch'];

export type ClientMessages = MessagesOf<typeof CLIENT_MESSAGE_SCHEMAS>;
export type LeaseGrantReply = ClientMessages['LeaseGrantReply'];
export type LeaseKeepAliveReply = ClientMessages['LeaseKeepAliveReply'];
export type NumberedReply = ClientMessages['LeaseRevokeReply'];
export type CampaignReply = ClientMessages['CampaignReply'];
export type RangeReply = ClientMessages['RangeReply'];
export type GuardedReply = ClientMessages['ProclaimReply'];
export type Deleted = ClientMessages['Deleted'];
export type Leader = ClientMessages['Leader'];
export type Closed = ClientMessages['Closed'];
export type NotLeader = ClientMessages['NotLeader'];

export type EtcdMessages = StoreMessages & ClientMessages;

/** `expiry` makes the primary lessor check for expired leases. */
export type StoreTimer = 'expiry';

/**
 * `answer` is the request timeout, `renew` sends the next keep-alive, and `leaseEnd` checks whether
 * the lease has expired.
 */
export type ClientTimer = 'answer' | 'renew' | 'leaseEnd';


/** Resolved etcd parameters, including the servers' Raft parameters. Times are in microseconds. */
export interface EtcdParams extends RaftParams {
  readonly ttlUs: Micros;
  readonly keepAliveUs: Micros;
  readonly replicas: number;
  /** Whether the application watches `session.Done()`. */
  readonly careful: boolean;
  /** Whether a candidate checks that its own key exists before it becomes the leader. */
  readonly checkKey: boolean;
  /** Whether servers expire leases by their wall clock instead of a monotonic clock. */
  readonly wallClock: boolean;
  /** Derived: the shortest TTL that a server grants. */
  readonly ttlLeastUs: Micros;
  /** How often the primary lessor checks for expired leases. */
  readonly checkUs: Micros;
  /** How long a client waits for a reply before it tries another server. */
  readonly answerUs: Micros;
}

export type StoreContext = Context<EtcdMessages, StoreTimer, EtcdParams, EtcdRule>;
export type StoreMessageContext = MessageContext<EtcdMessages, StoreTimer, EtcdParams, EtcdRule>;
export type ClientContext = Context<EtcdMessages, ClientTimer, EtcdParams, EtcdRule>;
export type ClientMessageContext = MessageContext<EtcdMessages, ClientTimer, EtcdParams, EtcdRule>;
