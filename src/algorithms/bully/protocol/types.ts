/**
 * State, message and parameter types of the Bully algorithm. This file has only types, so that
 * checkers can read a state without importing handlers. Names follow G. Coulouris et al.,
 * "Distributed Systems", chapter on elections. The algorithm is from H. Garcia-Molina, "Elections
 * in a Distributed Computing System", IEEE Trans. Computers C-31(1), 1982.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { BULLY_MESSAGE_SCHEMAS, GARCIA_MOLINA_MESSAGE_SCHEMAS } from './messages';

/**
 * `electing`: the node has sent ELECTION and is waiting for an OK. `waiting`: it has received an OK
 * and is waiting for COORDINATOR. `normal`: it is the leader or a follower.
 */
export type BullyElectionStatus = 'normal' | 'electing' | 'waiting';

/** The state of a Bully node. Everything outside `stable` is lost in a crash. */
export interface BullyState extends ReplyDeadlineState {
  /** The node's own ID is the only state that the algorithm needs on disk. */
  stable: { readonly id: NodeId };
  status: BullyElectionStatus;
  /** The leader according to this node. Null during an election, and only then. */
  leader: NodeId | null;
  /** True while a follower is waiting for the leader to reply to a PING. */
  awaitingPong: boolean;
  /**
   * The local time at which this node last sent or accepted COORDINATOR, or null if it has done
   * neither since starting. Used to recognize late ELECTION messages from a finished election.
   */
  announcedUs: Micros | null;
  /**
   * The local time at which the node last started waiting for OK or COORDINATOR. Used only in
   * captions.
   */
  waitingSinceUs: Micros;
  /**
   * The number of elections that this node has held since it started, including those it won at
   * once. Used only to number elections in the UI.
   */
  bids: number;
}

/** Tracks the deadline of the one message that a node is waiting for. See `deferTimeoutAfterMessages`. */
export interface ReplyDeadlineState {
  /**
   * The most recently started timeout and its deadline on the local clock. Null once the deadline
   * is reached.
   */
  deadline: { readonly timer: string; readonly localUs: Micros } | null;
}

export type BullyMessages = MessagesOf<typeof BULLY_MESSAGE_SCHEMAS>;
export type CoordinatorMessage = BullyMessages['COORDINATOR'];

/** When `pingWait` fires, the node suspects that the leader has crashed. */
export type BullyTimer = 'ping' | 'pingWait' | 'okWait' | 'coordWait';

/** Resolved parameters. Durations are in microseconds on the node's local clock. */
export interface BullyParams {
  /** How long a node waits for an OK before it declares itself leader. */
  readonly okWaitUs: Micros;
  /** How long a node that has received an OK waits for COORDINATOR. */
  readonly coordinatorWaitUs: Micros;
  /** The interval between a follower's pings. */
  readonly pingEveryUs: Micros;
  /** How long a follower waits for a PONG. */
  readonly pingWaitUs: Micros;
  /**
   * If true, a node that suspects the leader takes over without sending ELECTION, provided that no
   * other node has a higher ID.
   */
  readonly shortcut: boolean;
  /** Set under textbook timing: a node holds no election when it first starts. */
  readonly waitsToStart?: true;
  /** Whether COORDINATOR is sent to the lower nodes or to all nodes. */
  readonly announceTo: 'lower' | 'all';
  /**
   * How the current leader responds to ELECTION: by holding a new election, or by replying with
   * COORDINATOR.
   */
  readonly incumbent: 'election' | 'coordinator';
}

export type BullyContext = Context<BullyMessages, BullyTimer, BullyParams>;
export type BullyMessageContext = MessageContext<BullyMessages, BullyTimer, BullyParams>;

// Types of the Garcia-Molina variant.

/**
 * The node states in Garcia-Molina's paper. The fourth state, DOWN, is represented by a crashed
 * node.
 */
export type GarciaMolinaStatus = 'ELECTION' | 'REORGANIZATION' | 'NORMAL';

/**
 * The purpose of a node's current sequence of calls, or null if it is making none. `higher`: check
 * for a live higher node. `halting`: halt the lower nodes. `informing`: announce the new
 * coordinator. `readying`: distribute the task. `checking`: run the coordinator's periodic check.
 * `asking`: check that the coordinator is alive.
 */
export type ElectionCallStage =
  | 'higher'
  | 'halting'
  | 'informing'
  | 'readying'
  | 'checking'
  | 'asking'
  | null;

/**
 * The state of a Garcia-Molina node, using the paper's variable names. Everything outside `stable`
 * is lost in a crash.
 */
export interface GarciaMolinaState extends ReplyDeadlineState {
  stable: { readonly id: NodeId };
  /** The node's status. */
  s: GarciaMolinaStatus;
  /** The coordinator according to this node, or null if it knows of none. */
  c: NodeId | null;
  /**
   * The node that last halted this one, possibly itself. No other node is accepted as coordinator.
   */
  h: NodeId | null;
  /**
   * The task that the coordinator assigned to this node. In this simulation, the task is the list
   * of nodes that the coordinator believes are up.
   */
  d: readonly NodeId[];
  /** The nodes that have acknowledged this candidate's Halt. */
  up: readonly NodeId[];
  stage: ElectionCallStage;
  /** The queue of nodes still to be called. The first one is being called now. */
  calling: readonly NodeId[];
  /** The ID of the most recent call. A reply with a different ID is late. */
  call: number;
  /**
   * The number of elections that this node has held since it started. Used only to number elections
   * in the UI.
   */
  bids: number;
}

export type GarciaMolinaMessages = MessagesOf<typeof GARCIA_MOLINA_MESSAGE_SCHEMAS>;
/** A call or reply that carries only the call ID. */
export type RemoteCallMessage = GarciaMolinaMessages['Halt'];
export type ReadyCallMessage = GarciaMolinaMessages['Ready'];
export type AreYouNormalReply = GarciaMolinaMessages['AreYouNormalReply'];

/**
 * Timers of a Garcia-Molina node. `callWait` limits the wait for a reply to a call. `pingWait`
 * limits the wait for the coordinator's reply to AreYouThere. `silence` detects an inactive
 * coordinator. `coordWait` detects a stalled election. `check` starts the coordinator's periodic
 * check.
 */
export type GarciaMolinaTimer = 'callWait' | 'pingWait' | 'silence' | 'coordWait' | 'check';

/**
 * Resolved parameters of the Garcia-Molina variant. Durations are in microseconds on the node's
 * local clock.
 */
export interface GarciaMolinaParams {
  readonly variant: 'garcia-molina';
  /** The call timeout, which is T in the paper. */
  readonly okWaitUs: Micros;
  /** How long a node waits in the ELECTION state before it starts its own election. */
  readonly coordinatorWaitUs: Micros;
  /** The interval between the coordinator's checks of the other nodes. */
  readonly pingEveryUs: Micros;
  /** How long a follower waits for the coordinator to reply to AreYouThere. */
  readonly pingWaitUs: Micros;
  /** Set under textbook timing: a node holds no election when it first starts. */
  readonly waitsToStart?: true;
}

export type GarciaMolinaContext = Context<
  GarciaMolinaMessages,
  GarciaMolinaTimer,
  GarciaMolinaParams
>;
export type GarciaMolinaMessageContext = MessageContext<
  GarciaMolinaMessages,
  GarciaMolinaTimer,
  GarciaMolinaParams
>;
