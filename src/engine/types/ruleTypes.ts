/** An algorithm's pseudocode, and the conditions that explain why a rule applied. */
import type { Step } from './runRecordTypes';

/** One numbered rule of an algorithm's pseudocode. */
export interface PseudocodeRule {
  readonly id: string;
  /** Citation for the rule: the paper and its section. */
  readonly source: string;
  /** The heading (a handler name) under which the rule is listed. */
  readonly group: string;
  /** The pseudocode, one entry per line, indented by two spaces per level. */
  readonly lines: readonly string[];
  /** The first and last line of the handler in `Algorithm.program`, starting at 1. */
  readonly sourceLines?: { readonly from: number; readonly to: number };
  /** The correct pseudocode, if an injected bug has replaced it with `lines`. */
  readonly correctLines?: readonly string[];
  /** Set if another layer has a rule with the same ID. True if the step ran this rule's layer. */
  readonly belongsTo?: (step: Step) => boolean;
}

/** One condition of a rule, as evaluated in a particular step. */
export interface RuleCondition {
  /** The condition as written in the pseudocode, such as `its term > currentTerm`. */
  readonly text: string;
  /**
   * The condition with actual values substituted, such as `2 > 1`. Empty if `text` needs no values.
   */
  readonly value: string;
  readonly holds: boolean;
}

/**
 * Functions that explain why a rule was or was not applied in a step, by rule ID. Each returns the
 * rule's conditions, or null if the step never reached the rule. The rule was applied exactly when
 * all conditions hold. The table is loaded on demand and never affects a run.
 */
export type RuleConditionTable = {
  readonly [rule: string]: (step: Step) => readonly RuleCondition[] | null;
};
