/**
 * The rows of a lab as comma-separated values, for spreadsheets: one line for each row, times in ms,
 * one column for each type of message that occurs and for each figure of the workload. New columns come
 * last, so that whoever reads by position still finds the old ones.
 */
import { formatCsvRow } from '../lib/csv';
import type { LabRow } from './batch';
import { isCensored } from './censoring';
import { messagesOf, workloadFigures } from './measures';

/** All types that occur, in alphabetical order. */
function typesOf(rows: readonly LabRow[]): readonly string[] {
  const types = new Set<string>();
  // Sorted below: the order in which they are found makes no difference.

  for (const { messages } of rows) for (const type of Object.keys(messages)) types.add(type);
  return [...types].sort((a, b) => (a < b ? -1 : 1));
}

/** Each duration has a status column, because its number is only a lower bound if the run never recovered. */
const DURATIONS = ['downtimeMs', 'doubtMs', 'leaderlessMs', 'splitBrainMs'] as const;

function formatStatus(row: LabRow, metric: string, value: number | null): string | null {
  if (isCensored(row, metric)) return 'never recovered';
  return value === null ? null : 'complete';
}

/** The lines of the table, its head first. */
export function csvLines(rows: readonly LabRow[]): readonly string[] {
  const types = typesOf(rows);
  const figures = workloadFigures(rows);
  const durations = figures.filter((name) => name.endsWith('Ms'));
  const fixed = 'seed traceHash startMs electedMs endMs downtimeMs rounds winner splitBrainMs';
  const head = formatCsvRow([
    ...fixed.split(' '),
    'messages',
    ...types,
    'doubtMs',
    'leaderlessMs',
    ...figures,
    'outcome',
    ...[...DURATIONS, ...durations].map((name) => name.replace(/Ms$/, 'Status')),
  ]);
  return [
    head,
    ...rows.map((row) =>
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
        messagesOf(row),
        ...types.map((type) => row.messages[type] ?? 0),
        row.doubtMs,
        row.leaderlessMs,
        ...figures.map((name) => row.workload?.[name] ?? null),
        row.outcome,
        ...DURATIONS.map((name) => formatStatus(row, name, row[name])),
        ...durations.map((name) =>
          formatStatus(row, `workload.${name}`, row.workload?.[name] ?? null),
        ),
      ]),
    ),
  ];
}
