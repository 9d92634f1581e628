/** Helpers for recording and displaying the conditions of rules. */
import type { Context, RuleCondition, Json, Step, RuleConditionValues } from '../engine/protocol';

/**
 * Records one condition for each of several rules, as `ctx.given` does for a single rule, and
 * returns whether it holds.
 */
export function recordConditionForRules(
  ctx: Pick<Context, 'given'>,
  rules: readonly string[],
  holds: boolean,
  values?: RuleConditionValues,
): boolean {
  for (const id of rules) ctx.given(id, holds, values);
  return holds;
}

/** Formats a value as in pseudocode. Null, undefined and an empty list become `none`. */
export function formatPseudocodeValue(value: Json | undefined): string {
  if (value === null || value === undefined) return 'none';
  return Array.isArray(value)
    ? value.map(formatPseudocodeValue).join(', ') || 'none'
    : String(value);
}

/** A rule is applied exactly when the step reaches it and all its conditions hold. */
export function doesRuleApply(guards: readonly RuleCondition[] | null): boolean {
  return guards !== null && guards.every(({ holds }) => holds);
}

/**
 * True if the step started a slow disk write. Rules after `persist` then apply only when the write
 * completes.
 */
export function isWaitingForDisk(step: Step): boolean {
  return step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0);
}
