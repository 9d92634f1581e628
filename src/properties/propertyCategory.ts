/** The category under which a property is listed for the user. */
import type { Property } from './types';

/** The property categories in display order. `simulator` holds the engine's self-checks. */
export const PROPERTY_CATEGORIES = ['simulator', 'safety', 'liveness', 'complexity'] as const;

export type PropertyCategory = (typeof PROPERTY_CATEGORIES)[number];

/** Matches the IDs of the engine's self-checks. */
const SELF_CHECK_ID = /^E\d/;

/** A property is a safety property unless it is marked otherwise, even if it has assumptions. */
export function getPropertyCategory({ id, kind, liveness }: Property): PropertyCategory {
  if (SELF_CHECK_ID.test(id)) return 'simulator';
  if (kind === 'COUNT') return 'complexity';
  return liveness === true ? 'liveness' : 'safety';
}
