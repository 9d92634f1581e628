/** The CSV file of an experiment on the page. */
import { formatBatchResultsCsv } from '../../../experiments/resultsCsv';
import { formatCsvRow } from '../../../lib/csvWriter';
import { hasSeveralClusters } from './experimentStore';
import type { ExperimentState } from './experimentStore';

const COMPARED = ['leaderlessMs', 'splitBrainMs', 'splitAuthorityMs', 'messages'] as const;

/**
 * One CSV row per run. With several clusters or sweep values, the first column holds the name or
 * value. A sweep of several clusters has the name in a later column.
 */
export function buildExperimentCsv({ over, points }: ExperimentState): string {
  const runs = points.flatMap((point) => point.report.perRun.map((row) => ({ ...point, row })));
  const compared = [
    [...COMPARED.map((key) => `${key}AfterStartup`), ...(over === null ? [] : ['cluster'])],
    ...runs.map(({ row, name }) => [
      ...COMPARED.map((key) => row.compared?.[key] ?? null),
      ...(over === null ? [] : [name]),
    ]),
  ];
  const lines = formatBatchResultsCsv(
    runs.map(({ row }) => row),
    hasSeveralClusters(points) ? compared : [],
  );
  if (points.length === 1 && over === null) return lines.join('\r\n');
  const first = [
    over ?? 'cluster',
    ...runs.map(({ name, value }) =>
      over === null ? name : typeof value === 'number' ? value : JSON.stringify(value),
    ),
  ];
  return lines.map((line, at) => `${formatCsvRow([first[at] ?? null])},${line}`).join('\r\n');
}
