/**
 * Formats lab results as CSV, with times in milliseconds and a column for each message type and
 * workload metric.
 */
import { formatCsvRow } from '../lib/csvWriter';
import { getDisplayed, METRIC_IDS } from '../measure/metrics';
import type { ElectionResultRow } from './batchRunner';
import { isMetricCutOffByRunEnd } from './rightCensoredMetrics';
import { countElectionMessages, listWorkloadMetrics } from './statistics';

/** Returns the message types that occur in any row, in alphabetical order. */
function listMessageTypes(rows: readonly ElectionResultRow[]): readonly string[] {
  const types = new Set<string>();
  // Key order does not matter here, because the result is sorted.

  for (const { messages } of rows) for (const type of Object.keys(messages)) types.add(type);
  return [...types].sort((a, b) => (a < b ? -1 : 1));
}

export const ANSWER_COLUMNS = {
  winner: 'answerWinner',
  total: 'answerTotal',
  duration: 'answerDuration',
} as const;

/** The ranges that have columns. The last one is the range that charts and summaries show. */
export const listRangeSuffixes = (rows: readonly ElectionResultRow[]): readonly string[] =>
  rows.some((row) => row.afterIntervention) ? ['AfterFault', 'AfterIntervention'] : ['AfterFault'];

type Column = readonly [
  header: string,
  read: (row: ElectionResultRow) => string | number | null | undefined,
];

/** A workload's duration has a status column, because its number is only a lower bound if the run never recovered. */
function formatStatus(row: ElectionResultRow, name: string): string | null {
  if (isMetricCutOffByRunEnd(row, `workload.${name}`)) return 'never recovered';
  return row.workload?.[name] === undefined ? null : 'complete';
}

function listRangeColumns(suffix: string, at: number): readonly Column[] {
  const getTotals = (row: ElectionResultRow) => (at === 0 ? row.afterFault : getDisplayed(row));
  return [
    ...METRIC_IDS.map((id): Column => [id + suffix, (row) => getTotals(row)?.[id]]),
    [`ongoing${suffix}`, (row) => getTotals(row)?.ongoing.join(' ')],
  ];
}

/** Returns the CSV lines, starting with the header. */
export function formatBatchResultsCsv(rows: readonly ElectionResultRow[]): readonly string[] {
  const workloadMetrics = listWorkloadMetrics(rows);
  const answerKeys = rows.some(({ answer }) => answer)
    ? (['winner', 'total', 'duration'] as const)
    : [];
  const columns: readonly Column[] = [
    ...(['seed', 'traceHash', 'startMs', 'electedMs', 'endMs', 'rounds', 'winner'] as const).map(
      (key): Column => [key, (row) => row[key]],
    ),
    ['messages', countElectionMessages],
    ...listMessageTypes(rows).map((type): Column => [type, (row) => row.messages[type] ?? 0]),
    ...workloadMetrics.map((name): Column => [name, (row) => row.workload?.[name]]),
    ['outcome', (row) => row.outcome],
    ...workloadMetrics
      .filter((name) => name.endsWith('Ms'))
      .map((name): Column => [name.replace(/Ms$/, 'Status'), (row) => formatStatus(row, name)]),
    ...answerKeys.map((key): Column => [ANSWER_COLUMNS[key], (row) => row.answer?.[key]]),
    ['outageMs', (row) => row.outageMs],
    ['twoActiveLeadersMs', (row) => row.twoActiveLeadersMs],
    ['ongoing', (row) => row.ongoing?.join(' ')],
    ...listRangeSuffixes(rows).flatMap(listRangeColumns),
  ];
  return [
    formatCsvRow(columns.map(([header]) => header)),
    ...rows.map((row) => formatCsvRow(columns.map(([, read]) => read(row) ?? null))),
  ];
}
