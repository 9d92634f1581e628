/** The category under which a property is listed for the user. */
import type { Property } from './types';

/** In display order. `simulator` holds the engine's self-checks. */
export const CATEGORIES = ['simulator', 'safety', 'liveness', 'complexity'] as const;

export type Category = (typeof CATEGORIES)[number];

/** Matches the IDs of the engine's self-checks. */
const SELF_CHECK_ID = /^E\d/;

/** A property is a safety property unless it is marked otherwise, even if it has assumptions. */
export function getCategory({ id, kind, liveness }: Property): Category {
  if (SELF_CHECK_ID.test(id)) return 'simulator';
  if (kind === 'COUNT') return 'complexity';
  return liveness === true ? 'liveness' : 'safety';
}
