/** Helpers for recording and displaying the conditions of rules. */
import type { Context, Guard, Json, Step, Values } from '../engine/protocol';

/** Like `ctx.given`, for a condition that several rules share. */
export function givenAll(
  ctx: Pick<Context, 'given'>,
  rules: readonly string[],
  holds: boolean,
  values?: Values,
): boolean {
  for (const id of rules) ctx.given(id, holds, values);
  return holds;
}

/** A value as pseudocode writes it: nobody and nothing are `none`. */
export function shown(value: Json | undefined): string {
  if (value === null || value === undefined) return 'none';
  return Array.isArray(value) ? value.map(shown).join(', ') || 'none' : String(value);
}

/** True if a rule was come to and all its conditions hold: exactly then it is applied. */
export function applies(guards: readonly Guard[] | null): boolean {
  return guards !== null && guards.every(({ holds }) => holds);
}

/** True if what the step did after `persist` waits for the disk: those rules come when it has written. */
export function waitsForDisk(step: Step): boolean {
  return step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0);
}
