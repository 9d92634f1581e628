/** Lists the rules that an event applied, and picks the one to show first. */
import type { Presentation, Step } from '../../../../engine/protocol';

/** Returns the IDs of the protocol rules that a step applied, in order and without duplicates. */
export function getAppliedRuleIds(step: Step | null): readonly string[] {
  if (step === null) return [];
  const ids = step.effects.flatMap((effect) => (effect.do === 'rule' ? [effect.id] : []));
  return [...new Set(ids)];
}

/**
 * Returns the index of the applied rule that produced the event's caption, or of the last rule if
 * none did.
 */
export function findCaptionRuleIndex(
  rules: readonly string[],
  step: Step | null,
  presentation: Presentation,
): number {
  if (step === null) return -1;
  for (let place = rules.length - 1; place >= 0; place--) {
    if ((presentation.sentences[rules[place] as string]?.(step) ?? null) !== null) return place;
  }
  return rules.length - 1;
}

/** The selected rule, as an index into one event's applied rules. */
export interface RuleSelection {
  readonly event: number;
  readonly place: number;
}

/** Returns the user's selection if it belongs to this event, otherwise `defaultIndex`. */
export function getSelectedRuleIndex(
  chosen: RuleSelection | null,
  event: number,
  defaultIndex: number,
): number {
  return chosen !== null && chosen.event === event ? chosen.place : defaultIndex;
}
