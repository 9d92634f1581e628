/** Lists the rules that an event applied, and picks the one to show first. */
import type { Face, Step } from '../../../engine/protocol';

/** Returns the IDs in order of application, without duplicates. */
export function rulesOf(step: Step | null): readonly string[] {
  if (step === null) return [];
  const ids = step.effects.flatMap((effect) => (effect.do === 'rule' ? [effect.id] : []));
  return [...new Set(ids)];
}

/**
 * Returns the index of the rule that produced the step's caption, or of the last rule if none did.
 */
export function tellingPlace(rules: readonly string[], step: Step | null, face: Face): number {
  if (step === null) return -1;
  for (let place = rules.length - 1; place >= 0; place--) {
    if ((face.sentences[rules[place] as string]?.(step) ?? null) !== null) return place;
  }
  return rules.length - 1;
}

/** The selected rule, as an index into one event's applied rules. */
export interface RulePlace {
  readonly event: number;
  readonly place: number;
}

/** Returns the user's selection if it belongs to this event, otherwise `defaultIndex`. */
export function placeShown(chosen: RulePlace | null, event: number, telling: number): number {
  return chosen !== null && chosen.event === event ? chosen.place : telling;
}
