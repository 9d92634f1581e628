/**
 * What a workload is: a part `app` on every candidate, kinds of node of its own, and how both look. Types
 * only. `withWorkload.ts` puts one on an algorithm; a workload never asks which algorithm that is.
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

/** Parameters as a scenario gives them, defaults filled in. Times in ms. */
export type Given = { readonly [name: string]: Json };

/** What a workload may know of the algorithm below it. */
export interface Below {
  readonly mandate: Mandate;
  /** The kind of its candidates. */
  readonly candidates: string;
}

/** How it looks: what of a face is its own. Texts are in English, by key; no key may be the algorithm's. */
export interface WorkloadFace {
  readonly roles: Face['roles'];
  /** By name of the kind: every kind of the workload, each with its variables. */
  readonly kinds: NonNullable<Face['kinds']>;
  readonly messages: Face['messages'];
  readonly routine: Face['routine'];
  readonly waits: Face['waits'];
  /** By rule as the engine names it: `app:PY1` on candidates, `PB1` on the workload's own nodes. */
  readonly sentences: Face['sentences'];
  /** What a candidate wears beside the algorithm's marks. */
  readonly onCandidate: (app: PartState, world: WorldView, node: NodeId) => readonly Ornament[];
  /** What is out of the ordinary under the leader; it goes before what the algorithm has to say. */
  readonly underLeader?: (app: PartState, world: WorldView, leader: NodeId) => Phrase | null;
  /** Key of what a paused candidate will do when it wakes up; null: nothing. */
  readonly onWaking?: (app: PartState, world: WorldView) => string | null;
  /** What the workload's own nodes wear. */
  readonly ornaments: Face['ornaments'];
  readonly texts: { readonly en: { readonly [key: string]: string } };
}

/** One workload: what a registry line loads. */
export interface Workload extends RunningWorkload {
  /** What it is good for in one sentence. */
  readonly idea: string;
  /** The part of every candidate. It is `plain` and the last of its node. */
  readonly app: Part;
  /** Its own kinds of node; the part of each is called `app` too. */
  readonly kinds: { readonly [kind: string]: NodeKind };
  /** Its own nodes, after all others in list order. Values may be unchecked. */
  readonly otherNodes: (given: Given) => readonly OtherNode[];
  /** What its handlers read under `params.workload`; times in us. */
  readonly resolveParams: (given: Given, below: Below) => object;
  /** By id as the engine names it, like `sentences`. They stand below those of the algorithm. */
  readonly rules: readonly RuleText[];
  /** The conditions of its rules, for the Why panel. */
  readonly guards: Guards;
  readonly face: WorkloadFace;
  readonly presets: readonly Preset[];
}

/** The parameters as every handler of a workload finds them. */
export interface Over<P> {
  readonly workload: P;
}
