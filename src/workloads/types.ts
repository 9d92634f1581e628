/**
 * Types that define a workload: an `app` layer on every candidate, its own node kinds, and their
 * presentation. A workload can run on any algorithm and never checks which one it is.
 */
import type {
  OtherNode,
  Face,
  Guards,
  Json,
  Mandate,
  NodeId,
  NodeKind,
  RunningWorkload,
  Ornament,
  Part,
  PartState,
  Phrase,
  Preset,
  RuleText,
  WorldView,
} from '../engine/protocol';

/** Parameters as written in a scenario, with defaults filled in. Times are in milliseconds. */
export type Given = { readonly [name: string]: Json };

/** The information that a workload may use about the underlying algorithm. */
export interface Below {
  readonly mandate: Mandate;
  /** The node kind of the algorithm's candidates. */
  readonly candidates: string;
}

/**
 * The workload's additions to the algorithm's presentation. Texts are in English, and their keys
 * must not collide with the algorithm's.
 */
export interface WorkloadFace {
  readonly roles: Face['roles'];
  /** The style and variables of each of the workload's node kinds, by kind name. */
  readonly kinds: NonNullable<Face['kinds']>;
  readonly messages: Face['messages'];
  readonly routine: Face['routine'];
  readonly waits: Face['waits'];
  /** Captions by engine rule ID: `app:PY1` on candidates, `PB1` on the workload's own nodes. */
  readonly sentences: Face['sentences'];
  /** Returns the decorations shown on a candidate in addition to the algorithm's. */
  readonly onCandidate: (app: PartState, world: WorldView, node: NodeId) => readonly Ornament[];
  /**
   * Describes an unusual situation under the current leader. Takes precedence over the algorithm's
   * caption.
   */
  readonly underLeader?: (app: PartState, world: WorldView, leader: NodeId) => Phrase | null;
  /**
   * Returns the text key for what a paused candidate will do when it resumes, or null if nothing.
   */
  readonly onWaking?: (app: PartState, world: WorldView) => string | null;
  /** Returns the decorations of the workload's own nodes. */
  readonly ornaments: Face['ornaments'];
  readonly texts: { readonly en: { readonly [key: string]: string } };
}

/** A workload definition, as loaded from the registry. */
export interface Workload extends RunningWorkload {
  /** The purpose of the workload, in one sentence. */
  readonly idea: string;
  /** The protocol layer added to every candidate. It is `plain`, and is the node's last layer. */
  readonly app: Part;
  /** The workload's own node kinds. Their protocol layer is also named `app`. */
  readonly kinds: { readonly [kind: string]: NodeKind };
  /**
   * Creates the workload's own nodes, which are listed after all others. The parameters may not
   * have been validated yet.
   */
  readonly otherNodes: (given: Given) => readonly OtherNode[];
  /** Computes the values that handlers read from `params.workload`. Times are in microseconds. */
  readonly resolveParams: (given: Given, below: Below) => object;
  /** Pseudocode by engine rule ID, like `sentences`. Listed after the algorithm's rules. */
  readonly rules: readonly RuleText[];
  /** The conditions of its rules, for the Why panel. */
  readonly guards: Guards;
  readonly face: WorkloadFace;
  readonly presets: readonly Preset[];
}

/** The shape of `params` in a workload's handlers. */
export interface Over<P> {
  readonly workload: P;
}
