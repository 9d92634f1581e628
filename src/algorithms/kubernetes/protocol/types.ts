/**
 * Types for Kubernetes leader election: the Lease record, node states, messages and parameters.
 * Checkers can import them without depending on the handlers.
 */
import type {
  Context,
  MessageFieldsOf,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  LayerState,
} from '../../../engine/protocol';
import type {
  LEASE_RECORD_FIELDS,
  KUBERNETES_REPLY_SCHEMAS,
  KUBERNETES_REQUEST_SCHEMAS,
} from './messages';
import type { KubernetesRuleId } from '../presentation/rules';

export type LeaseRecord = MessageFieldsOf<typeof LEASE_RECORD_FIELDS>;

/** The contents of the store behind the API server. */
export interface ApiServerStore {
  readonly record: LeaseRecord | null;
  /** Incremented by every write. An update must specify the version that it read. */
  readonly resourceVersion: number;
}

export interface KubernetesApiServerState extends LayerState {
  stable: { -readonly [K in keyof ApiServerStore]: ApiServerStore[K] };
}

/**
 * The role that a candidate believes it has. It is `leader` from OnStartedLeading until
 * OnStoppedLeading.
 */
export type KubernetesCandidateRole = 'standby' | 'leader';

/**
 * A request that has no reply yet. The kind `fast` renews the lease without reading it first, and
 * the kind `release` gives the lease up.
 */
export interface PendingLeaseRequest {
  readonly number: number;
  readonly what: 'fast' | 'read' | 'create' | 'write' | 'release';
  readonly sentUs: Micros;
  /** The record being written, or null for a read. */
  readonly record: LeaseRecord | null;
}

/** The state of a candidate. client-go keeps it in memory, so a crash loses all of it. */
export interface KubernetesCandidateState extends LayerState {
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
  pending: PendingLeaseRequest | null;
  /** The local time at which the current attempt to acquire or renew the lease started. */
  triedUs: Micros;
  /**
   * Local time at which the leader steps down unless a renewal succeeds. Null if this process is
   * not the leader.
   */
  deadline: Micros | null;
}

export type KubernetesRequestMessages = MessagesOf<typeof KUBERNETES_REQUEST_SCHEMAS>;
export type GetLeaseRequest = KubernetesRequestMessages['Get'];
export type CreateLeaseRequest = KubernetesRequestMessages['Create'];
export type UpdateLeaseRequest = KubernetesRequestMessages['Update'];

export type KubernetesReplyMessages = MessagesOf<typeof KUBERNETES_REPLY_SCHEMAS>;
export type GetLeaseReply = KubernetesReplyMessages['GetReply'];
export type LeaseWriteReply = KubernetesReplyMessages['UpdateReply'];
export type ConnectionResetMessage = KubernetesReplyMessages['Reset'];

export type KubernetesMessages = KubernetesRequestMessages & KubernetesReplyMessages;

/**
 * `retry` starts the next attempt to acquire or renew, `call` is the request timeout, and
 * `renewDeadline` makes the leader step down.
 */
export type KubernetesCandidateTimerName = 'retry' | 'call' | 'renewDeadline';

/** Resolved parameters. Durations are in microseconds on the local clock. */
export interface KubernetesParams {
  /**
   * The configured lease duration. The protocol uses `leaseUs`, which is rounded to the whole
   * seconds that the record stores.
   */
  readonly askedUs: Micros;
  readonly leaseUs: Micros;
  readonly deadlineUs: Micros;
  readonly retryUs: Micros;
  /** If true, the leader stops its work before releasing the lease. */
  readonly careful: boolean;
  /** The request timeout, derived from the renew deadline. */
  readonly callUs: Micros;
  /**
   * How long a leader may keep leading after one successful renewal. It equals `retryUs +
   * deadlineUs`, because the next renewal starts one retry period later and has its own deadline.
   */
  readonly actUs: Micros;
}

export type KubernetesServerContext = Context<
  KubernetesMessages,
  never,
  KubernetesParams,
  KubernetesRuleId
>;
export type KubernetesServerMessageContext = MessageContext<
  KubernetesMessages,
  never,
  KubernetesParams,
  KubernetesRuleId
>;
export type KubernetesCandidateContext = Context<
  KubernetesMessages,
  KubernetesCandidateTimerName,
  KubernetesParams,
  KubernetesRuleId
>;
export type KubernetesCandidateMessageContext = MessageContext<
  KubernetesMessages,
  KubernetesCandidateTimerName,
  KubernetesParams,
  KubernetesRuleId
>;
