/** The node states and messages. Checkers can import them without depending on the handlers. */
import type { MessagesOf, NodeId } from '../../../engine/protocol';
import type { API_SERVER_MESSAGES, WORKER_MESSAGES } from './messages';

export type { Params } from './params';

export type Messages = MessagesOf<typeof WORKER_MESSAGES & typeof API_SERVER_MESSAGES>;

/** A worker's state. None of it survives a crash. */
export interface WorkerState {
  stable: object;
  /** True while this worker believes that it is the leader. */
  mine: boolean;
  round: number;
  /** Nodes that have not yet answered this round's health check. */
  asked: readonly NodeId[];
  /** Nodes that this worker is restarting. */
  mending: readonly NodeId[];
}

export interface ApiServerState {
  stable: object;
  /** The number of health checks received since the last start. */
  checks: number;
  /** True while the API server is serving users. */
  serves: boolean;
}
