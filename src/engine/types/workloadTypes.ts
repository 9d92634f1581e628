/**
 * A workload is an application that runs on top of leader election. It adds a protocol layer to every
 * candidate, and has its own kinds of nodes. It can run on any algorithm and never checks which one it is.
 */
import type {
  LeadershipRule,
  NonCandidateNode,
  ScenarioPreset,
  WorkloadRuntimeInfo,
} from './algorithmTypes';
import type { LayerState, NodeKind, ProtocolLayer } from './layerTypes';
import type { NodeDecoration } from './decorationTypes';
import type { Presentation } from './presentationTypes';
import type { TranslatablePhrase } from './textTypes';
import type { PseudocodeRule, RuleConditionTable } from './ruleTypes';
import type { WorldView } from './runRecordTypes';
import type { NodeId, ScenarioParams } from './valueTypes';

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
  readonly panels?: NonNullable<Presentation['panels']>;
  readonly waits: Presentation['waits'];
  /**
   * Functions that build step captions, by rule ID. IDs of rules that run on candidate nodes have
   * the prefix `app:`.
   */
  readonly sentences: Presentation['sentences'];
  readonly supervision?: NonNullable<Presentation['supervision']>;
  /** A presentation stops at these steps instead of the algorithm's. */
  readonly importances: Presentation['importances'];
  readonly actions: Presentation['actions'];
  /**
   * Returns extra indicators to draw on a candidate node, beside those that the algorithm draws.
   */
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
  /** Returns the indicators to draw on the workload's own nodes. */
  readonly decorations: Presentation['decorations'];
  readonly texts: { readonly en: { readonly [key: string]: string } };
}

/** A workload definition, as loaded from the registry. */
export interface Workload extends WorkloadRuntimeInfo {
  /** Returns the text keys of warnings about the workload's resolved parameters. */
  getParamWarnings?(params: object): readonly string[];
  /** The purpose of the workload, in one sentence. */
  readonly idea: string;
  /**
   * The protocol layer that runs the application on every candidate node, after the algorithm's
   * layers. Its `plain` option is set.
   */
  readonly app: ProtocolLayer;
  /** The workload's own node kinds. Their protocol layer is also named `app`. */
  readonly kinds: { readonly [kind: string]: NodeKind };
  /**
   * Creates the workload's own nodes, which are listed after the algorithm's nodes. The parameters
   * may not have been validated yet.
   */
  readonly otherNodes: (given: ScenarioParams) => readonly NonCandidateNode[];
  /** Computes the values that handlers read from `params.workload`. Times are in microseconds. */
  readonly resolveParams: (given: ScenarioParams, host: HostAlgorithmInfo) => object;
  /** The workload's pseudocode rules, listed after the algorithm's rules. */
  readonly rules: readonly PseudocodeRule[];
  /** The conditions of the workload's rules, shown under All rules in Steps. */
  readonly guards: RuleConditionTable;
  readonly presentation: WorkloadPresentation;
  readonly presets: readonly ScenarioPreset[];
}

/** The shape of `params` in a workload's handlers. */
export interface WithWorkloadParams<P> {
  readonly workload: P;
}
