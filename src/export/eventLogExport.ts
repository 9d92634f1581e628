/** Exports the events in a time range as a Mermaid diagram, a ShiViz log or NDJSON. */
import type { Micros } from '../engine/protocol';
import { getTimeWindowAroundElection } from '../drawing/timeline/timeWindow';
import type { RunView } from '../session/types';
import { iterateTraceEvents } from '../session/traceJsonExport';
import { formatMermaidDiagram } from './mermaidSequenceDiagram';
import { formatShivizLog } from './shivizLog';
import { createExportTextFormatter } from './exportTextFormatter';

export const EVENT_FORMAT_EXTENSIONS = { mermaid: 'mmd', shiviz: 'log', ndjson: 'ndjson' } as const;
export type EventLogFormat = keyof typeof EVENT_FORMAT_EXTENSIONS;

/** The range of simulated time to export. Both bounds are inclusive. */
export interface ExportTimeRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * Returns a time range that covers the current election, from its cause until it settles. The range
 * may end later than the run has been simulated.
 */
export function getDefaultExportTimeRange(run: RunView): ExportTimeRange {
  const { fromUs, spanUs } = getTimeWindowAroundElection(run);
  return { fromUs, toUs: fromUs + spanUs };
}

export interface EventLogExportOptions {
  readonly format: EventLogFormat;
  readonly range: ExportTimeRange;
  /** Include routine traffic, such as heartbeats, in a sequence diagram. */
  readonly all: boolean;
}

export function formatEventLog(
  run: RunView,
  { format, range, all }: EventLogExportOptions,
): readonly string[] {
  const from = run.trace.countAt(range.fromUs - 1);
  const to = run.trace.countAt(range.toUs);
  switch (format) {
    case 'mermaid':
      return formatMermaidDiagram(run, createExportTextFormatter(run), { from, to }, all);
    case 'shiviz':
      return formatShivizLog(run, createExportTextFormatter(run), { from, to });
    case 'ndjson':
      return Array.from(iterateTraceEvents(run, from, to), (event) => JSON.stringify(event));
  }
}
