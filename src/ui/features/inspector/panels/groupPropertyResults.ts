/**
 * Sorts a run's property results for display: violations first, then the remaining properties by
 * category. Properties with the same assumptions are listed together.
 */
import type { PropertyCategory } from '../../../../properties/propertyCategory';
import { PROPERTY_CATEGORIES, getPropertyCategory } from '../../../../properties/propertyCategory';
import type { PropertyResult, Property, PropertyVerdict } from '../../../../properties/types';

/** The possible outcomes of a property check, in display order. */
const VERDICTS: readonly PropertyVerdict[] = ['bug', 'stalled', 'lesson', 'holds'];

export interface PropertyResultGroup {
  readonly assumes: string;
  /** False if the run did not meet the assumptions, so nothing is guaranteed. */
  readonly assumed: boolean;
  readonly findings: readonly PropertyResult[];
}

export interface PropertyResultSection {
  readonly category: PropertyCategory;
  readonly verdict: PropertyVerdict;
  readonly count: number;
  readonly groups: readonly PropertyResultGroup[];
}

/**
 * Groups property results by category, omitting empty categories. A self-check of the simulator is
 * included only if it failed.
 */
export function groupPropertyResultsByCategory(
  findings: readonly PropertyResult[],
  properties: readonly Property[],
): readonly {
  readonly category: PropertyCategory;
  readonly findings: readonly PropertyResult[];
}[] {
  const categories = new Map(
    properties.map((property) => [property.id, getPropertyCategory(property)]),
  );
  return PROPERTY_CATEGORIES.map((category) => ({
    category,
    findings: findings.filter(
      ({ id, verdict, breach }) =>
        (breach?.isStall ? 'liveness' : (categories.get(id) ?? 'safety')) === category &&
        (category !== 'simulator' || verdict !== 'holds'),
    ),
  })).filter((group) => group.findings.length > 0);
}

function groupByAssumptions(findings: readonly PropertyResult[]): readonly PropertyResultGroup[] {
  return [true, false].flatMap((assumed) => {
    const matching = findings.filter((result) => result.assumed === assumed);
    return [...new Set(matching.map(({ assumes }) => assumes))].map((assumes) => ({
      assumes,
      assumed,
      findings: matching.filter((result) => result.assumes === assumes),
    }));
  });
}

/**
 * Returns the non-empty sections of the Checks panel, most serious first. A violation of the
 * property `firstId` comes before all others.
 */
export function buildPropertyResultSections(
  findings: readonly PropertyResult[],
  properties: readonly Property[],
  firstId?: string,
): readonly PropertyResultSection[] {
  const isFirst = ({ id, verdict }: PropertyResult): boolean =>
    id === firstId && verdict !== 'holds';
  const sorted = findings.toSorted((a, b) => Number(isFirst(b)) - Number(isFirst(a)));
  const byCategory = groupPropertyResultsByCategory(sorted, properties);
  const hasFirst = ({ groups }: PropertyResultSection): boolean =>
    groups.some((group) => group.findings.some(isFirst));
  return VERDICTS.flatMap((verdict) =>
    byCategory.flatMap(({ category, findings: all }) => {
      const own = all.filter((result) => result.verdict === verdict);
      if (own.length === 0) return [];
      return [{ category, verdict, count: own.length, groups: groupByAssumptions(own) }];
    }),
  ).toSorted((a, b) => Number(hasFirst(b)) - Number(hasFirst(a)));
}
