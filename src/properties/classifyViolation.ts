/**
 * Distinguishes bugs from expected violations, based on the kind of property and whether its
 * assumptions held.
 */
import type { PropertyAssumptionStatus, Violation, Property, PropertyVerdict } from './types';

/**
 * A violation is expected (`lesson`) if an assumption failed. Otherwise it is `stalled` for a
 * liveness property and `bug` for any other. A MUST property assumes at most that no fault excluded
 * by its source occurred.
 */
export function getPropertyVerdict(
  property: Property,
  violation: Violation | null,
  assumed: PropertyAssumptionStatus,
): PropertyVerdict {
  if (violation === null) return 'holds';
  if (!assumed.held) return 'lesson';
  return property.liveness === true ? 'stalled' : 'bug';
}
