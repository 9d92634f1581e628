/**
 * Formats lab results as CSV, with times in milliseconds and a column for each message type and
 * workload metric. Add new columns at the end, so that scripts that read by position keep working.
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

/** Each duration has a status column, because its number is only a lower bound if the run never recovered. */
const DURATIONS = ['downtimeMs', 'doubtMs', 'leaderlessMs', 'splitBrainMs'] as const;

function formatStatus(row: ElectionResultRow, metric: string, value: number | null): string | null {
  if (isMetricCutOffByRunEnd(row, metric)) return 'never recovered';
  return value === null ? null : 'complete';
}

export const ANSWER_COLUMNS = {
  winner: 'answerWinner',
  total: 'answerTotal',
  duration: 'answerDuration',
} as const;

/** The ranges that have columns. The last one is the range that charts and summaries show. */
export const listRangeSuffixes = (rows: readonly ElectionResultRow[]): readonly string[] =>
  rows.some((row) => row.afterIntervention) ? ['AfterFault', 'AfterIntervention'] : ['AfterFault'];

type Cell = string | number | null;

/** Returns the CSV lines, starting with the header. `extra` has a caller's released columns, one list per line. */
export function formatBatchResultsCsv(
  rows: readonly ElectionResultRow[],
  extra: readonly (readonly Cell[])[] = [],
): readonly string[] {
  const types = listMessageTypes(rows);
  const workloadMetrics = listWorkloadMetrics(rows);
  const durations = workloadMetrics.filter((name) => name.endsWith('Ms'));
  const answerKeys = rows.some(({ answer }) => answer)
    ? (['winner', 'total', 'duration'] as const)
    : [];
  const ranges = listRangeSuffixes(rows);
  const fixed = 'seed traceHash startMs electedMs endMs downtimeMs rounds winner splitBrainMs';
  const header = formatCsvRow([
    ...fixed.split(' '),
    'messages',
    ...types,
    'doubtMs',
    'leaderlessMs',
    ...workloadMetrics,
    'outcome',
    ...[...DURATIONS, ...durations].map((name) => name.replace(/Ms$/, 'Status')),
    ...answerKeys.map((key) => ANSWER_COLUMNS[key]),
    ...(extra[0] ?? []),
    ...['outageMs', 'twoActiveLeadersMs', 'ongoing'],
    ...ranges.flatMap((range) => [...METRIC_IDS, 'ongoing'].map((id) => id + range)),
  ]);
  return [
    header,
    ...rows.map((row, at) =>
      formatCsvRow([
        row.seed,
        row.traceHash,
        row.startMs,
        row.electedMs,
        row.endMs,
        row.downtimeMs,
        row.rounds,
        row.winner,
        row.splitBrainMs,
        countElectionMessages(row),
        ...types.map((type) => row.messages[type] ?? 0),
        row.doubtMs,
        row.leaderlessMs,
        ...workloadMetrics.map((name) => row.workload?.[name] ?? null),
        row.outcome,
        ...DURATIONS.map((name) => formatStatus(row, name, row[name])),
        ...durations.map((name) =>
          formatStatus(row, `workload.${name}`, row.workload?.[name] ?? null),
        ),
        ...answerKeys.map((key) => row.answer?.[key] ?? null),
        ...(extra[at + 1] ?? []),
        row.outageMs ?? null,
        row.twoActiveLeadersMs ?? null,
        row.ongoing?.join(' ') ?? null,
        ...[row.afterFault, getDisplayed(row)]
          .slice(0, ranges.length)
          .flatMap((totals) => [
            ...METRIC_IDS.map((id) => totals?.[id] ?? null),
            totals?.ongoing.join(' ') ?? null,
          ]),
      ]),
    ),
  ];
}
