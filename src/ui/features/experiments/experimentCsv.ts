/** The CSV file of an experiment on the page. */
import { formatBatchResultsCsv } from '../../../experiments/resultsCsv';
import { formatCsvRow } from '../../../lib/csvWriter';
import { hasSeveralClusters } from './experimentStore';
import type { ExperimentState } from './experimentStore';

/** One CSV row per run. The first columns hold the swept value and the cluster's name, if they vary. */
export function buildExperimentCsv({ over, points }: ExperimentState): string {
  const hasNames = hasSeveralClusters(points);
  const labels = [
    [...(over === null ? [] : [over]), ...(hasNames ? ['cluster'] : [])],
    ...points.flatMap(({ name, value, report }) =>
      report.perRun.map(() => [
        ...(over === null ? [] : [typeof value === 'number' ? value : JSON.stringify(value)]),
        ...(hasNames ? [name] : []),
      ]),
    ),
  ];
  return formatBatchResultsCsv(points.flatMap(({ report }) => report.perRun))
    .map((line, at) => (labels[at]?.length ? `${formatCsvRow(labels[at])},${line}` : line))
    .join('\r\n');
}
