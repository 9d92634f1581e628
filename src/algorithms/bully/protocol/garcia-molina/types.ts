/** The state and messages of the Garcia-Molina variant. Checkers can import them without depending on the handlers. */
import type * as engine from '../../../../engine/protocol';
import type { MessagesOf, NodeId } from '../../../../engine/protocol';
import type { DeadlineState } from '../inclusiveTimeout';
import type { MESSAGES } from './messages';
import type { Params } from './params';

export type { Params };

/** The purpose of a sequence of calls. */
export type Stage =
  | 'higher' // Check for a live higher node.
  | 'halting' // Halt the lower nodes.
  | 'informing' // Announce the new coordinator.
  | 'readying' // Distribute the task.
  | 'checking' // Run the coordinator's periodic check.
  | 'asking'; // Check that the coordinator is alive.

/** `s`, `c`, `h`, `d` and `up` are the paper's names. Everything outside `stable` is lost in a crash. */
export interface State extends DeadlineState {
  stable: { readonly id: NodeId };
  /** The node's status. The paper's fourth, DOWN, is represented by a crashed node. */
  s: 'ELECTION' | 'REORGANIZATION' | 'NORMAL';
  /** The coordinator according to this node, or null if it knows of none. */
  c: NodeId | null;
  /** The node that last halted this one, possibly itself. No other node is accepted as coordinator. */
  h: NodeId | null;
  /** The task that the coordinator assigned. Here, it is the list of nodes that the coordinator believes are up. */
  d: readonly NodeId[];
  /** The nodes that have acknowledged this candidate's Halt. */
  up: readonly NodeId[];
  /** Null if the node is making no calls. */
  stage: Stage | null;
  /** The queue of nodes still to be called. The first one is being called now. */
  calling: readonly NodeId[];
  /** The ID of the most recent call. A reply with a different ID is late. */
  call: number;
  /** The number of elections held since the node started. Used only in the UI. */
  bids: number;
}

export type Messages = MessagesOf<typeof MESSAGES>;
/** A call or reply that carries only the call ID. */
export type Call = Messages['Halt'];
export type AreYouNormalReply = Messages['AreYouNormalReply'];

export type Timer =
  | 'callWait' // Limits the wait for a reply to a call.
  | 'pingWait' // Limits the wait for the coordinator's reply to AreYouThere.
  | 'silence' // Detects an inactive coordinator.
  | 'coordWait' // Detects a stalled election.
  | 'check'; // Starts the coordinator's periodic check.

export type Context = engine.Context<Messages, Timer, Params>;
export type MessageContext = engine.MessageContext<Messages, Timer, Params>;
