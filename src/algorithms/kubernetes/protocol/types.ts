/** The Lease record, node states and messages. Checkers can import them without depending on the handlers. */
import type {
  MessageFieldsOf,
  MessagesOf,
  Micros,
  NodeId,
  LayerState,
} from '../../../engine/protocol';
import type { RECORD_FIELDS, REPLIES, REQUESTS } from './messages';

export type { Params } from './params';

export type LeaseRecord = MessageFieldsOf<typeof RECORD_FIELDS>;

/** The contents of the store behind the API server. */
export interface Store {
  readonly record: LeaseRecord | null;
  /** Incremented by every write. An update must specify the version that it read. */
  readonly resourceVersion: number;
}

export interface ServerState extends LayerState {
  stable: { -readonly [K in keyof Store]: Store[K] };
}

/**
 * A request that has no reply yet. The kind `fast` renews the lease without reading it first, and
 * the kind `release` gives the lease up.
 */
export interface PendingRequest {
  readonly number: number;
  readonly what: 'fast' | 'read' | 'create' | 'write' | 'release';
  readonly sentUs: Micros;
  /** The record being written, or null for a read. */
  readonly record: LeaseRecord | null;
}

/** The state of a candidate. client-go keeps it in memory, so a crash loses all of it. */
export interface CandidateState extends LayerState {
  stable: { readonly id: NodeId };
  /** The identity of this process, generated at startup. */
  identity: string;
  leading: boolean;
  /** The Lease record as this candidate last saw it, or null if it has never seen one. */
  observed: LeaseRecord | null;
  version: number;
  /**
   * Local time at which the candidate last saw the record change. Null if it has never seen a
   * record.
   */
  observedTime: Micros | null;
  /** Sequence number of the most recent request. */
  number: number;
  pending: PendingRequest | null;
  /** The local time at which the current attempt to acquire or renew the lease started. */
  triedUs: Micros;
  /**
   * Local time at which the leader steps down unless a renewal succeeds. Null if this process is
   * not the leader.
   */
  deadline: Micros | null;
}

export type Messages = MessagesOf<typeof REQUESTS & typeof REPLIES>;
export type Update = Messages['Update'];
export type GetReply = Messages['GetReply'];
export type WriteReply = Messages['UpdateReply'];
