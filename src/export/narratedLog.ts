/** Formats a run as plain text, with one line per event that gives its time and caption. */
import type { KeyEventKind } from '../narration/key-events/keyEvent';
import { getKeyEvents } from '../narration/key-events/keyEventList';
import { describeEvent } from '../narration/captions/stepCaptions';
import { isNotableEvent } from '../narration/key-events/notableEvents';
import { getProgramOutput } from '../session/programEventDetails';
import type { RunView } from '../session/types';
import { formatBugLabel } from './bugLabel';
import type { ExportTimeRange } from './eventLogExport';
import { createExportTextFormatter } from './exportTextFormatter';
import { hasRounds } from '../narration/rounds/rounds';
import { omitToldRestarts } from '../narration/captions/omitToldRestarts';

/**
 * The kinds of key event that concern the whole cluster. They get their own log line, because the
 * caption of one node's step does not cover them.
 */
const CLUSTER_EVENTS: ReadonlySet<KeyEventKind> = new Set([
  'accepted',
  'unseated',
  'leaseLost',
  'twoLeaders',
  'point',
  'broken',
  'ended',
] as const);

/**
 * Formats a run as a readable log. Routine events, such as heartbeats, are omitted unless
 * `includesRoutine` is set.
 */
export function formatNarratedLog(
  run: RunView,
  { fromUs, toUs }: ExportTimeRange,
  includesRoutine: boolean,
): string[] {
  const { say, instant } = createExportTextFormatter(run);
  const entries = getKeyEvents(run)
    .all.filter(({ kind, us }) => CLUSTER_EVENTS.has(kind) && us >= fromUs && us <= toUs)
    // Sort each key event (such as an election result) just after the last step that belongs to it.
    .map(({ until, us, phrase }) => ({ order: until - 0.5, us, text: say(phrase) }));
  const start = run.trace.countAt(fromUs - 1);
  const events = Array.from({ length: run.trace.countAt(toUs) - start }, (_, at) => start + at);
  const listed = events.filter(
    (event) =>
      includesRoutine || getProgramOutput(run, event).length > 0 || isNotableEvent(run, event),
  );
  for (const event of omitToldRestarts(run, listed)) {
    const output = getProgramOutput(run, event).map((line) => `  log: ${line}`);
    const us = run.trace.timeUs(event);
    for (const text of [say(describeEvent(run, event)), ...output])
      entries.push({ order: event, us, text });
  }
  entries.sort((a, b) => a.us - b.us || a.order - b.order);
  const formatTime = (us: number): string =>
    hasRounds(run) ? instant(us) : `${(us / 1000).toFixed(1)} ms`;
  const lines = entries
    .filter(
      ({ order, text }, index) => Number.isInteger(order) || text !== entries[index - 1]?.text,
    )
    .map(({ us, text }) => `${formatTime(us).padStart(formatTime(toUs).length)}  ${text}`);
  const label = formatBugLabel(run);
  return label === '' ? lines : [label, ...lines];
}
