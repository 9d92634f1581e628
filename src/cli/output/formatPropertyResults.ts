/** Readable results of property checks. A property that a run did not confirm never counts as holding. */
import type { BatchPropertyReport } from '../../experiments/batchPropertyChecks';
import { formatInstant } from '../../session/exercises/exerciseTime';
import type { Summary } from '../../session/runSummary';
import { formatCountWithNoun, formatNumber, formatTableSection } from './terminalFormatting';

type PropertySummary = Summary['properties'][number];

const LABELS = {
  bug: 'violated',
  stalled: 'stalled',
  lesson: 'violated as expected (assumptions not met)',
  unchecked: 'not checked',
  unguaranteed: 'not guaranteed (assumptions not met)',
} as const;

const getStatus = ({ verdict, inconclusive }: PropertySummary): keyof typeof LABELS | 'holds' =>
  inconclusive ?? verdict;

export function formatVerdicts({ properties }: Summary): string {
  const others = Object.entries(LABELS).flatMap(([status, label]) => {
    const ids = properties.filter((one) => getStatus(one) === status).map(({ id }) => id);
    return ids.length === 0 ? [] : [`${ids.join(', ')} ${label}`];
  });
  const holding = properties.filter((one) => getStatus(one) === 'holds').length;
  return [`${holding} of ${properties.length} hold`, ...others].join('; ');
}

/** Leaves out unexpected violations, which are printed among the findings. */
export function formatVerdictReasons({ properties, scenario }: Summary, width: number): string[] {
  const formatSection = (heading: string, status: keyof typeof LABELS): string[] => {
    const listed = properties.filter((one) => getStatus(one) === status);
    return formatTableSection(
      heading,
      listed.map(({ id, why, atMs }) => [
        atMs === undefined ? id : `${id} at ${formatInstant(scenario, atMs)}`,
        why,
      ]),
      width,
    );
  };
  return [
    ...formatSection('Expected violations', 'lesson'),
    ...formatSection('Not checked', 'unchecked'),
    ...formatSection('Not guaranteed', 'unguaranteed'),
  ];
}

export function formatBatchVerdicts(
  claims: readonly BatchPropertyReport[],
  width: number,
): string[] {
  const violations = claims
    .filter(({ broken }) => broken > 0)
    .map(({ id, broken, lessons, firstSeed, unmet }) => [
      id,
      `${formatCountWithNoun(broken, 'run')} (${formatNumber(lessons)} expected), first with seed ${firstSeed}` +
        (unmet ? `. The first expected violation occurred because ${unmet}.` : ''),
    ]);
  const open = claims.flatMap(({ id, inconclusive: one }) =>
    one ? [[id, `${formatCountWithNoun(one.runs, 'run')}, first because ${one.why}`]] : [],
  );
  return [
    ...formatTableSection('Property violations', violations, width),
    ...(violations.length === 0 ? ['', 'No property was violated.'] : []),
    ...formatTableSection('Not checked or not guaranteed', open, width),
  ];
}
