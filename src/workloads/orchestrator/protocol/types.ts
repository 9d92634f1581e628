/**
 * State, message and parameter types of the orchestrator. Workers monitor API servers, the leader
 * monitors the workers, and unresponsive nodes are restarted. Types only, so that checkers can
 * import them.
 */
import type {
  Context,
  MessageContext,
  NodeId,
  Micros,
  WithWorkloadParams,
} from '../../../engine/protocol';

/** Resolved parameters, as handlers read them. */
export interface OrchestratorParams {
  /**
   * The kind of node that the workers run on, which is the kind that takes part in the election.
   */
  readonly hosts: string;
  /**
   * The number of candidates that monitor API servers, starting with the first. Null means all of
   * them.
   */
  readonly workers: number | null;
  readonly pingEveryUs: Micros;
  readonly pingWaitUs: Micros;
  readonly spawnUs: Micros;
  readonly elect: boolean;
  /**
   * The 1-based position of the faulty candidate, which tells the workers to stop their API servers
   * while it leads. If null, no leader sends serve or stop commands.
   */
  readonly wrong: number | null;
}

export interface HealthCheckRequest {
  /** The health check round. A reply counts only for its own round. */
  readonly round: number;
}
export interface HealthCheckReply {
  readonly round: number;
}

/**
 * An instruction to serve or to stop, from the leader to the workers or from a worker to its API
 * servers.
 */
export interface ServeOrStopCommand {
  readonly serve: boolean;
}

export type OrchestratorMessages = {
  readonly Check: HealthCheckRequest;
  readonly CheckReply: HealthCheckReply;
  readonly Order: ServeOrStopCommand;
  readonly Switch: ServeOrStopCommand;
};

/** A worker's state. None of it survives a crash. */
export interface OrchestratorWorkerState {
  stable: object;
  /** True while this worker believes that it is the leader. */
  mine: boolean;
  round: number;
  /** Nodes that have not yet answered this round's health check. */
  asked: readonly NodeId[];
  /** Nodes that this worker is restarting. */
  mending: readonly NodeId[];
}

export interface MonitoredApiServerState {
  stable: object;
  /** The number of health checks received since the last start. */
  checks: number;
  /** True while the API server is serving users. */
  serves: boolean;
}

export type OrchestratorWorkerTimerName = 'checkRound' | 'checkWait';
type P = WithWorkloadParams<OrchestratorParams>;

export type OrchestratorWorkerContext = Context<
  OrchestratorMessages,
  OrchestratorWorkerTimerName,
  P
>;
export type OrchestratorWorkerMessageContext = MessageContext<
  OrchestratorMessages,
  OrchestratorWorkerTimerName,
  P
>;
export type ApiServerHandlerContext = MessageContext<OrchestratorMessages, string, P>;
