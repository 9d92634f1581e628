/** Exports the events of a time range as text for other programs. */
import type { Micros } from '../engine/protocol';
import { presetWindow } from '../scene/timeline/window';
import type { RunView } from '../session/types';
import { eventsOf } from '../session/traceEvents';
import { sequenceOf } from './sequence';
import { shivizOf } from './shiviz';
import { speechOf } from './speech';

export const FORMATS = { mermaid: 'mmd', shiviz: 'log', ndjson: 'ndjson' } as const;
export type Format = keyof typeof FORMATS;

/** Both bounds are inclusive. */
export interface Range {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * Returns the range of the election at the playhead, from its cause until it settles. The range may
 * extend past the simulated part of the run.
 */
export function usualRange(run: RunView): Range {
  const { fromUs, spanUs } = presetWindow('election', run, run.frontier.us);
  return { fromUs, toUs: fromUs + spanUs };
}

export interface EventsWish {
  readonly format: Format;
  readonly range: Range;
  /** Include routine traffic, such as heartbeats, in a sequence diagram. */
  readonly all: boolean;
}

export function eventLines(run: RunView, { format, range, all }: EventsWish): readonly string[] {
  const from = run.trace.countAt(range.fromUs - 1);
  const to = run.trace.countAt(range.toUs);
  switch (format) {
    case 'mermaid':
      return sequenceOf(run, speechOf(run.algorithm), { from, to }, all);
    case 'shiviz':
      return shivizOf(run, speechOf(run.algorithm), { from, to });
    case 'ndjson':
      return Array.from(eventsOf(run, from, to), (event) => JSON.stringify(event));
  }
}
