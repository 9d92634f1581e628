/**
 * Sorts a run's property results for display: violations first, then the remaining properties by
 * category. Properties with the same assumptions are listed together.
 */
import type { Category } from '../../../properties/category';
import { CATEGORIES, getCategory } from '../../../properties/category';
import type { Finding, Property, Verdict } from '../../../properties/types';

/** In display order. */
const VERDICTS: readonly Verdict[] = ['bug', 'stalled', 'lesson', 'holds'];

export interface CheckGroup {
  readonly assumes: string;
  /** False if the run did not meet the assumptions, so nothing is guaranteed. */
  readonly assumed: boolean;
  readonly findings: readonly Finding[];
}

export interface CheckSection {
  readonly category: Category;
  readonly verdict: Verdict;
  readonly count: number;
  readonly groups: readonly CheckGroup[];
}

/** The non-empty categories. A self-check of the simulator is included only if it failed. */
export function groupByCategory(
  findings: readonly Finding[],
  properties: readonly Property[],
): readonly { readonly category: Category; readonly findings: readonly Finding[] }[] {
  const categories = new Map(properties.map((property) => [property.id, getCategory(property)]));
  return CATEGORIES.map((category) => ({
    category,
    findings: findings.filter(
      ({ id, verdict }) =>
        (categories.get(id) ?? 'safety') === category &&
        (category !== 'simulator' || verdict !== 'holds'),
    ),
  })).filter((group) => group.findings.length > 0);
}

function groupByAssumptions(findings: readonly Finding[]): readonly CheckGroup[] {
  return [true, false].flatMap((assumed) => {
    const matching = findings.filter((finding) => finding.assumed === assumed);
    return [...new Set(matching.map(({ assumes }) => assumes))].map((assumes) => ({
      assumes,
      assumed,
      findings: matching.filter((finding) => finding.assumes === assumes),
    }));
  });
}

/** The non-empty sections, most serious first. */
export function buildSections(
  findings: readonly Finding[],
  properties: readonly Property[],
): readonly CheckSection[] {
  const byCategory = groupByCategory(findings, properties);
  return VERDICTS.flatMap((verdict) =>
    byCategory.flatMap(({ category, findings: all }) => {
      const own = all.filter((finding) => finding.verdict === verdict);
      if (own.length === 0) return [];
      return [{ category, verdict, count: own.length, groups: groupByAssumptions(own) }];
    }),
  );
}
