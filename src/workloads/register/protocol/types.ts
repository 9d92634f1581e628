/** The node states and messages. Checkers can import them without depending on the handlers. */
import type { MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { RegisterOperation } from '../../../lib/linearizability';
import type { PersistentList } from '../../../lib/collections/persistentList';
import type { SERVER_MESSAGES, USER_MESSAGES } from './messages';

export type { Params } from './params';

export type Messages = MessagesOf<typeof SERVER_MESSAGES & typeof USER_MESSAGES>;

/** A write or read for which the leader is collecting acknowledgments. */
export type PendingOperation =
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
export interface UserRequest {
  readonly user: NodeId;
  readonly op: number;
  readonly value: number | null;
}

export interface ServerState {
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
  pending: readonly PendingOperation[];
  /** Requests in arrival order. The first is being processed. */
  queue: readonly UserRequest[];
}

export interface UserState {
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
  /** The finished operations, timed by the user's clock. */
  seen: PersistentList<RegisterOperation>;
  /** The total time that this user has spent waiting for operations that timed out. */
  vainUs: Micros;
  failed: number;
  /** True if the user's latest finished operation timed out. */
  hasLastFailed: boolean;
}
