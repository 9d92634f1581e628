/**
 * The words of the Kubernetes leader election as data: the record, what the API server and the candidates
 * keep and say. Types only, so that checkers can read a state without knowing a handler.
 */
import type {
  Context,
  FieldsOf,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  PartState,
} from '../../../engine/protocol';
import type { RECORD, TO_CANDIDATES, TO_SERVER } from './messages';
import type { KubernetesRule } from '../presentation/rules';

/** The record of the election. */
export type LeaseRecord = FieldsOf<typeof RECORD>;

// -------------------------------------------------------------------------------- API server

/** What the store behind the API server holds. */
export interface Stored {
  readonly record: LeaseRecord | null;
  /** Raised by every write; a write must name the one it has read. */
  readonly resourceVersion: number;
}

/** All that the API server keeps. */
export interface ServerState extends PartState {
  stable: { -readonly [K in keyof Stored]: Stored[K] };
}

// -------------------------------------------------------------------------------- candidates

/** `leading` is the belief: from OnStartedLeading to OnStoppedLeading. */
export type CandidateRole = 'standby' | 'leader';

/** A request under way. `fast`: the leader writes without having read. `release`: it clears its name. */
export interface Pending {
  readonly number: number;
  readonly what: 'fast' | 'read' | 'create' | 'write' | 'release';
  readonly sentUs: Micros;
  /** What is written, if it writes. */
  readonly record: LeaseRecord | null;
}

/** All that a candidate keeps: a library inside a program, which forgets everything when it crashes. */
export interface CandidateState extends PartState {
  stable: { readonly id: NodeId };
  /** The name of this process. */
  identity: string;
  leading: boolean;
  /** The record as it was last seen, with its version; null: none seen. */
  observed: LeaseRecord | null;
  version: number;
  /** On its own clock: when it saw the record change; null: it never saw one. */
  observedTime: Micros | null;
  /** Number of its last request. */
  number: number;
  pending: Pending | null;
  /** On its own clock: when the try under way began. */
  triedUs: Micros;
  /** On its own clock: it stops leading then, unless a renewal succeeds; null: it does not lead. */
  deadline: Micros | null;
}

// ----------------------------------------------------------------------------------- messages

export type ServerMessages = MessagesOf<typeof TO_SERVER>;
export type Numbered = ServerMessages['Get'];
export type CreateMessage = ServerMessages['Create'];
export type UpdateMessage = ServerMessages['Update'];

export type CandidateMessages = MessagesOf<typeof TO_CANDIDATES>;
export type GetReply = CandidateMessages['GetReply'];
export type Written = CandidateMessages['UpdateReply'];
export type Reset = CandidateMessages['Reset'];

export type KubernetesMessages = ServerMessages & CandidateMessages;

/** `retry`: it tries to acquire or renew. `call`: no answer. `renewDeadline`: it stops leading. */
export type CandidateTimer = 'retry' | 'call' | 'renewDeadline';

// --------------------------------------------------------------------------------- parameters

/** Parameters as handlers read them: microseconds on the local clock. */
export interface KubernetesParams {
  /** The lease as it was asked for, and as the record says it: that one counts. */
  readonly askedUs: Micros;
  readonly leaseUs: Micros;
  readonly deadlineUs: Micros;
  readonly retryUs: Micros;
  /** It stops before it lets go of the record. */
  readonly careful: boolean;
  /** Derived: a request that is not answered by then has failed. */
  readonly callUs: Micros;
  /** Derived: how long one renewal lets a leader act. The next round starts a retry period later and has its own deadline. */
  readonly actUs: Micros;
}

export type ServerContext = Context<KubernetesMessages, never, KubernetesParams, KubernetesRule>;
export type ServerMessageContext = MessageContext<
  KubernetesMessages,
  never,
  KubernetesParams,
  KubernetesRule
>;
export type CandidateContext = Context<
  KubernetesMessages,
  CandidateTimer,
  KubernetesParams,
  KubernetesRule
>;
export type CandidateMessageContext = MessageContext<
  KubernetesMessages,
  CandidateTimer,
  KubernetesParams,
  KubernetesRule
>;
