/** Helpers for handlers that record the conditions of their rules. */
import type { Context, Values } from '../engine/protocol';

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
