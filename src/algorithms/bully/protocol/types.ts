/**
 * The state and messages of textbook Bully. Checkers can import them without depending on the handlers.
 * Names follow G. Coulouris et al., "Distributed Systems", chapter on elections.
 */
import type * as engine from '../../../engine/protocol';
import type { MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { DeadlineState } from './inclusiveTimeout';
import type { MESSAGES } from './messages';
import type { Params } from './params';

export type { Params };

/** Everything outside `stable` is lost in a crash. Times are on the node's own clock. */
export interface State extends DeadlineState {
  /** The node's own ID is the only state that the algorithm needs on disk. */
  stable: { readonly id: NodeId };
  /**
   * `electing`: the node has sent ELECTION and is waiting for an OK. `waiting`: it has received an OK
   * and is waiting for COORDINATOR. `normal`: it is the leader or a follower.
   */
  status: 'normal' | 'electing' | 'waiting';
  /** The leader according to this node. Null during an election, and until the node first learns of a leader. */
  leader: NodeId | null;
  /** True while a follower is waiting for the leader to reply to a PING. */
  awaitingPong: boolean;
  /**
   * When this node last sent or accepted COORDINATOR, or null if it has done neither since starting.
   * Used to recognize late ELECTION messages from a finished election.
   */
  announcedUs: Micros | null;
  /** When the node last started waiting for OK or COORDINATOR. Used only in captions. */
  waitingSinceUs: Micros;
  /** The number of elections held since the node started, including those won at once. Used only in the UI. */
  bids: number;
}

export type Messages = MessagesOf<typeof MESSAGES>;

/** When `pingWait` fires, the node suspects that the leader has crashed. */
export type Timer = 'ping' | 'pingWait' | 'okWait' | 'coordWait';

export type Context = engine.Context<Messages, Timer, Params>;
export type MessageContext = engine.MessageContext<Messages, Timer, Params>;
