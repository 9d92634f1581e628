/**
 * Types that define a workload: an `app` layer on every candidate, its own node kinds, and their
 * presentation. A workload can run on any algorithm and never checks which one it is.
 */
import type {
  NonCandidateNode,
  Presentation,
  RuleConditionTable,
  Json,
  LeadershipRule,
  NodeId,
  NodeKind,
  WorkloadRuntimeInfo,
  NodeDecoration,
  ProtocolLayer,
  LayerState,
  TranslatablePhrase,
  ScenarioPreset,
  PseudocodeRule,
  WorldView,
} from '../engine/protocol';

/** Parameters as written in a scenario, with defaults filled in. Times are in milliseconds. */
export type ScenarioParams = { readonly [name: string]: Json };

/** The information that a workload may use about the underlying algorithm. */
export interface HostAlgorithmInfo {
  readonly leadershipRule: LeadershipRule;
  /** The node kind of the algorithm's candidates. */
  readonly candidates: string;
}

/**
 * The workload's additions to the algorithm's presentation. Texts are in English, and their keys
 * must not collide with the algorithm's.
 */
export interface WorkloadPresentation {
  readonly roles: Presentation['roles'];
  /** The style and variables of each of the workload's node kinds, by kind name. */
  readonly kinds: NonNullable<Presentation['kinds']>;
  readonly messages: Presentation['messages'];
  readonly routine: Presentation['routine'];
  readonly waits: Presentation['waits'];
  /** Captions by engine rule ID: `app:PY1` on candidates, `PB1` on the workload's own nodes. */
  readonly sentences: Presentation['sentences'];
  /** Returns the decorations shown on a candidate in addition to the algorithm's. */
  readonly onCandidate: (
    app: LayerState,
    world: WorldView,
    node: NodeId,
  ) => readonly NodeDecoration[];
  /**
   * Describes an unusual situation under the current leader. Takes precedence over the algorithm's
   * caption.
   */
  readonly underLeader?: (
    app: LayerState,
    world: WorldView,
    leader: NodeId,
  ) => TranslatablePhrase | null;
  /**
   * Returns the text key for what a paused candidate will do when it resumes, or null if nothing.
   */
  readonly onWaking?: (app: LayerState, world: WorldView) => string | null;
  /** Returns the decorations of the workload's own nodes. */
  readonly decorations: Presentation['decorations'];
  readonly texts: { readonly en: { readonly [key: string]: string } };
}

/** A workload definition, as loaded from the registry. */
export interface Workload extends WorkloadRuntimeInfo {
  /** The purpose of the workload, in one sentence. */
  readonly idea: string;
  /**
   * The protocol layer added to every candidate node as its last layer. It has the `plain` option
   * set.
   */
  readonly app: ProtocolLayer;
  /** The workload's own node kinds. Their protocol layer is also named `app`. */
  readonly kinds: { readonly [kind: string]: NodeKind };
  /**
   * Creates the workload's own nodes, which are listed after all others. The parameters may not
   * have been validated yet.
   */
  readonly otherNodes: (given: ScenarioParams) => readonly NonCandidateNode[];
  /** Computes the values that handlers read from `params.workload`. Times are in microseconds. */
  readonly resolveParams: (given: ScenarioParams, host: HostAlgorithmInfo) => object;
  /** The workload's pseudocode rules, listed after the algorithm's rules. */
  readonly rules: readonly PseudocodeRule[];
  /** The conditions of the workload's rules, shown in the UI's Why panel. */
  readonly guards: RuleConditionTable;
  readonly presentation: WorkloadPresentation;
  readonly presets: readonly ScenarioPreset[];
}

/** The shape of `params` in a workload's handlers. */
export interface WithWorkloadParams<P> {
  readonly workload: P;
}
