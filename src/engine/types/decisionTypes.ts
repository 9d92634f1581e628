/** The choices that a node makes, which Steps explains and Quiz me asks about. An algorithm lists them in `decisions.ts`. */
import type { AnyMessage } from './messageTypes';
import type { Step } from './runRecordTypes';
import type { Micros, NodeId } from './valueTypes';

/** What a node knows just before it decides. */
export interface Situation<S, P> {
  readonly node: NodeId;
  readonly state: S;
  readonly params: P;
  /** At a timeout, the sender is empty and the message has no fields. */
  readonly from: NodeId;
  readonly message: Omit<AnyMessage, 'type'>;
  /** The time on the node's own clock. */
  readonly nowUs: Micros;
  readonly all: readonly NodeId[];
  readonly rank: (node: NodeId) => number;
}

/** A row of the question's table. A value is text, a number, a boolean, a list of nodes, or null for none. */
export interface DecisionFact {
  readonly label: string;
  readonly message?: unknown;
  readonly node?: unknown;
}

export interface DecisionOutcome {
  /**
   * What the node visibly does, in words that are false for every other outcome. It may name the
   * sender as `{{from, node}}`.
   */
  readonly text: string;
  /** It is the answer if the step applied one of these rules, and none of `unless`. */
  readonly rules: readonly string[];
  readonly unless?: readonly string[];
  /** The rule to quote instead, if the point is that it did not apply. */
  readonly explainedBy?: string;
  /** Separates outcomes that apply the same rule. */
  readonly requires?: (step: Step) => boolean;
}

export interface Decision<S = object, P = object> {
  /** A message type, or the names of timers with what a question calls them. */
  readonly on: string | { readonly [timer: string]: string };
  /** By rule, its conditions as yes-or-no questions, in the order in which the handler records them. Null hides one. */
  readonly conditions: { readonly [rule: string]: string | readonly (string | null)[] };
  /** The rule whose first condition tests for a majority, and records the count as its first value. */
  readonly majority?: { readonly rule: string; countVoters(step: Step): number | null };
  /** Two to four, which exclude each other. A step that has none of them is not asked about. */
  readonly outcomes: readonly DecisionOutcome[];
  /** Everything that is needed to work out the answer. */
  listFacts(situation: Situation<S, P>): readonly DecisionFact[];
  /** True if there is nothing to decide, or if the facts do not determine the answer. */
  isSkipped?(situation: Situation<S, P>): boolean;
}

/** Decisions by variant. An algorithm without variants uses the key `default`. */
export type DecisionTable = { readonly [variant: string]: readonly Decision[] };
