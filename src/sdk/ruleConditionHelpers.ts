/** Helpers for recording and displaying the conditions of rules. */
import type { Context, Json, Step, RuleConditionValues } from '../engine/protocol';

/**
 * Records the same condition for several pseudocode rules, so that the UI can show why each did or
 * did not apply. Returns whether the condition holds.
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

/**
 * True if the step started a disk write that takes time. The rest of the handler's effects then
 * wait until the write completes.
 */
export function isWaitingForDisk(step: Step): boolean {
  return step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0);
}
