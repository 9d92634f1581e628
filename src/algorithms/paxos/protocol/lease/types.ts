/**
 * State, message and parameter types of PaxosLease. Contains only types, so that checkers can read
 * a state without importing the handlers.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
} from '../../../../engine/protocol';
import type { PaxosLeaseRuleId } from '../../presentation/lease/rules';
import type { LEASE_MESSAGE_SCHEMAS } from './messages';

/** The proposer's phase: idle, collecting replies to Prepare, or collecting acceptances. */
export type LeaseProposerPhase = 'none' | 'prepare' | 'propose';

/** A proposal that an acceptor has accepted. It is dropped when the `accepted` timer fires. */
export interface AcceptedLeaseProposal {
  readonly ballot: number;
  readonly owner: NodeId;
}

export interface HeldLease {
  /** The ballot that last extended the lease. */
  readonly ballot: number;
  /** The ballot that first acquired the lease. */
  readonly first: number;
  /** Key of the `lease` timer that ends this lease. */
  readonly timer: LeaseTimerKey;
}

/**
 * Identifies one of a node's two `lease` timers. During an extension, one times the current lease
 * and the other times the proposed one. They swap roles with each extension.
 */
export type LeaseTimerKey = 'a' | 'b';

/**
 * The leaseholder named in a Learn message. The information may be stale, because the message delay
 * is unknown.
 */
export interface LeaseholderHint {
  readonly owner: NodeId;
  readonly ballot: number;
}

/**
 * The state of a PaxosLease node. Everything outside `stable` is lost in a crash, because acceptors
 * need no disk.
 */
export interface PaxosLeaseNodeState {
  /** The restart counter is part of every ballot, so that no ballot is used twice. */
  stable: { readonly restarts: number };
  /**
   * The highest round counter that this proposer has used or seen. The round counter is the most
   * significant part of a ballot.
   */
  run: number;
  phase: LeaseProposerPhase;
  /** The ballot of the latest round, or 0 before the first. */
  ballot: number;
  /** Deadline for replies to this round's Prepare, on the local clock. */
  roundUntilUs: Micros;
  /** The local time at which the lease timer of the pending proposal expires. */
  untilUs: Micros;
  timer: LeaseTimerKey;
  /** The acceptors whose reply to Prepare showed that no other node holds the lease. */
  open: readonly NodeId[];
  /** Acceptors that reported another owner or rejected the ballot. */
  against: readonly NodeId[];
  /** Acceptors that accepted this node's proposal. */
  accepts: readonly NodeId[];
  held: HeldLease | null;
  /** True while a restarted acceptor must not reply. Cleared when the `silence` timer fires. */
  silent: boolean;
  /** The highest ballot promised, or 0 if none. */
  promised: number;
  accepted: AcceptedLeaseProposal | null;
  /**
   * The node last reported to hold the lease, or null if none is known. Cleared when the `hint`
   * timer fires.
   */
  hint: LeaseholderHint | null;
}

export type LeaseMessages = MessagesOf<typeof LEASE_MESSAGE_SCHEMAS>;
export type LeasePrepareMessage = LeaseMessages['Prepare'];
export type LeasePrepareReply = LeaseMessages['PrepareReply'];
export type LeaseProposeMessage = LeaseMessages['Propose'];
export type LeaseProposeReply = LeaseMessages['ProposeReply'];
export type LeaseNack = LeaseMessages['Nack'];
export type LeaseReleaseMessage = LeaseMessages['Release'];
export type LeaseLearnMessage = LeaseMessages['Learn'];

/**
 * `retry` starts a round, and `extend` starts a lease extension. `lease` and `accepted` measure the
 * lease duration on the proposer and the acceptor. `silence` is the wait after a restart. `hint`
 * expires the known leaseholder.
 */
export type PaxosLeaseTimerName = 'retry' | 'extend' | 'lease' | 'accepted' | 'silence' | 'hint';

/** Resolved PaxosLease parameters. Times are in microseconds on the local clock. */
export interface LeaseParams {
  readonly variant: 'lease';
  /** The nodes that compete for the lease: all, the highest-priority node, or a list. */
  readonly proposers: 'all' | 'one' | readonly NodeId[];
  /**
   * Delay before each proposer's first round, in proposer order. The last value applies to all
   * remaining proposers.
   */
  readonly proposeAtUs: readonly Micros[];
  /** The lower bound of the random retry timeout, which starts when Prepare is sent. */
  readonly retryUsMin: Micros;
  readonly retryUsMax: Micros;
  /** Whether acceptors send a Nack when they reject a ballot. */
  readonly nack: boolean;
  /** The lease duration, T in the paper. */
  readonly leaseUs: Micros;
  /**
   * How long a restarted acceptor waits before replying, M in the paper. Null disables the wait.
   */
  readonly restartWaitUs: Micros | null;
}

export type LeaseHandlerContext = Context<
  LeaseMessages,
  PaxosLeaseTimerName,
  LeaseParams,
  PaxosLeaseRuleId
>;
export type LeaseMessageContext = MessageContext<
  LeaseMessages,
  PaxosLeaseTimerName,
  LeaseParams,
  PaxosLeaseRuleId
>;
