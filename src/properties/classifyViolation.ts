/**
 * Distinguishes bugs from expected violations, based on the kind of property and whether its
 * assumptions held.
 */
import type {
  InconclusiveKind,
  PropertyAssumptionStatus,
  Violation,
  Property,
  PropertyVerdict,
} from './types';

/**
 * Classifies a violation. It is expected (`lesson`) if one of the property's assumptions failed.
 * Otherwise it is `stalled` for a liveness property and `bug` for any other. An unconditional
 * (MUST) property assumes only the fault model of its source.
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

/** For a property that was not violated: returns why the run does not confirm it, or null if it does. */
export function getInconclusiveKind(
  { kind, liveness }: Property,
  assumed: PropertyAssumptionStatus,
  remark: string,
): InconclusiveKind | null {
  if (assumed.held) return remark === '' ? null : 'unchecked';
  return liveness === true || kind === 'COUNT' ? 'unchecked' : 'unguaranteed';
}
