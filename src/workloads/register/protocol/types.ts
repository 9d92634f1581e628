/**
 * State, message and parameter types of the register. Users read and write one value, servers store
 * copies, and the leader orders the writes. Types only, so that checkers can import them.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  WithWorkloadParams,
} from '../../../engine/protocol';
import type { PersistentList } from '../../../lib/persistentList';
import type { REGISTER_SERVER_MESSAGE_SCHEMAS, REGISTER_USER_MESSAGE_SCHEMAS } from './messages';

/** Determines which servers may answer a read, and what they must confirm first. */
export type RegisterReadMode = 'local' | 'leader' | 'lease' | 'readIndex';

/** Resolved parameters, as handlers read them. */
export interface RegisterParams {
  /**
   * The kind of node that the register's servers run on, which is the kind that takes part in the
   * election.
   */
  readonly servers: string;
  /** True if the algorithm needs a majority to elect a leader. Writes then need a majority too. */
  readonly quorum: boolean;
  readonly everyUs: Micros;
  /**
   * How long a user waits for a reply, and how long a leader waits for servers to agree to follow
   * it.
   */
  readonly waitUs: Micros;
  /** The duration of a promise to follow one leader. */
  readonly leaseUs: Micros;
  /** The number of reads per thousand operations. */
  readonly readsInThousand: number;
  readonly reads: RegisterReadMode;
  /** The time a server takes to process each request; 0 means instantly. */
  readonly workUs: Micros;
}

export type RegisterServerMessages = MessagesOf<typeof REGISTER_SERVER_MESSAGE_SCHEMAS>;
export type RegisterWriteRequest = RegisterServerMessages['Write'];
export type RegisterReadRequest = RegisterServerMessages['Read'];
export type FollowLeaderRequest = RegisterServerMessages['Follow'];
export type FollowLeaderReply = RegisterServerMessages['FollowReply'];
export type ReplicateValueRequest = RegisterServerMessages['Copy'];
export type ReplicateValueReply = RegisterServerMessages['CopyReply'];

export type RegisterUserMessages = MessagesOf<typeof REGISTER_USER_MESSAGE_SCHEMAS>;
export type RegisterWriteReply = RegisterUserMessages['WriteReply'];
export type RegisterReadReply = RegisterUserMessages['ReadReply'];
export type RedirectToLeaderReply = RegisterUserMessages['Redirect'];

export type RegisterMessages = RegisterServerMessages & RegisterUserMessages;

/** A write or read for which the leader is collecting acknowledgments. */
export type OperationAwaitingQuorum =
  | {
      readonly what: 'write';
      /**
       * The user who requested the write. Null if a new leader is rewriting the value that it
       * recovered.
       */
      readonly user: NodeId | null;
      readonly op: number;
      readonly seq: number;
      readonly value: number;
      readonly acks: readonly NodeId[];
    }
  | {
      readonly what: 'read';
      readonly user: NodeId;
      readonly op: number;
      readonly round: number;
      readonly acks: readonly NodeId[];
    };

/** A user's request to a server. `value` is null for a read. */
export interface UserReadOrWriteRequest {
  readonly user: NodeId;
  readonly op: number;
  readonly value: number | null;
}

/** A register server's state. */
export interface RegisterServerState {
  stable: {
    /** The highest fencing token of any leader that this server has promised to follow. */
    promised: number;
    /** The fencing token of the leader that wrote the stored value. */
    token: number;
    seq: number;
    value: number;
  };
  leader: NodeId | null;
  mine: boolean;
  token: number;
  /** True once the leader has recovered the latest value and serves requests. */
  ready: boolean;
  round: number;
  /** The local time at which the leader last asked the servers to follow it. */
  askedUs: Micros;
  acks: readonly NodeId[];
  /**
   * Until this local time, the leader may answer reads without a quorum. Null if it has no lease.
   */
  leaseEnd: Micros | null;
  /**
   * Until this local time, the server follows no other leader, because it has granted a lease. Null
   * if it has granted none.
   */
  boundUntil: Micros | null;
  seq: number;
  /** The latest value stored by a quorum, which the leader returns to reads. */
  shown: number;
  shownSeq: number;
  pending: readonly OperationAwaitingQuorum[];
  /** Requests in arrival order. The first is being processed. */
  queue: readonly UserReadOrWriteRequest[];
}

/**
 * An operation as its user observed it, timed by the user's clock. `to` is null if no reply
 * arrived.
 */
export interface UserObservedReadOrWrite {
  readonly kind: 'read' | 'write';
  readonly value: number;
  readonly from: Micros;
  readonly to: Micros | null;
}

export interface RegisterUserState {
  stable: {
    /** The number of writes that this user has issued. */
    made: number;
    /**
     * The number of operations started. Persisted so that a reply from before a crash cannot match
     * a later operation.
     */
    op: number;
  };
  /** The operation awaiting a reply, or null if there is none. */
  open: {
    readonly op: number;
    readonly kind: 'read' | 'write';
    readonly value: number;
    readonly from: Micros;
    readonly hops: number;
  } | null;
  /** The index of the server that the user believes is the leader. */
  guess: number;
  seen: PersistentList<UserObservedReadOrWrite>;
  /** The total time that this user has spent waiting for operations that timed out. */
  vainUs: Micros;
  failed: number;
  /** True if the user's latest finished operation timed out. */
  hasLastFailed: boolean;
}

export type RegisterServerTimerName = 'follow' | 'work';
export type RegisterUserTimerName = 'opDue' | 'opWait';
type P = WithWorkloadParams<RegisterParams>;

export type RegisterServerContext = Context<RegisterMessages, RegisterServerTimerName, P>;
export type RegisterServerMessageContext = MessageContext<
  RegisterMessages,
  RegisterServerTimerName,
  P
>;
export type RegisterUserContext = Context<RegisterMessages, RegisterUserTimerName, P>;
export type RegisterUserMessageContext = MessageContext<RegisterMessages, RegisterUserTimerName, P>;
