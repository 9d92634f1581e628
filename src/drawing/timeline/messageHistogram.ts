/**
 * Counts the messages that each node sent per time bin, for time ranges in which individual lines
 * would be unreadable. Bin widths are powers of two in microseconds.
 */
import type { Micros } from '../../engine/protocol';
import { countSentUntil } from '../../narration/key-events/notableEvents';
import type { RunView } from '../../session/types';
import type { TimeWindow } from './timeWindow';

/** The counted range is widened to a multiple of this many bins. */
const BINS_PER_BLOCK = 256;

export interface MessageHistogram {
  /** The start of the first bin. */
  readonly fromUs: Micros;
  /** By lane, and then by bin. */
  readonly counts: readonly Uint32Array[];
}

/**
 * Chooses the histogram's bin width, as a power of two in microseconds, and returns the exponent.
 * Bins are at least `minBinPx` wide.
 */
export function getHistogramBinLevel(spanUs: Micros, widthPx: number, minBinPx: number): number {
  const wanted = (spanUs * minBinPx) / Math.max(1, widthPx);
  let level = 0;
  while (1 << level < wanted && level < 30) level++;
  return level;
}

export function countMessagesByBin(
  run: RunView,
  window: TimeWindow,
  binUs: Micros,
): MessageHistogram {
  const { ids } = run.world;
  const blockUs = binUs * BINS_PER_BLOCK;
  const fromUs = Math.max(0, Math.floor(window.fromUs / blockUs)) * blockUs;
  const toUs = (Math.floor((window.fromUs + window.spanUs) / blockUs) + 1) * blockUs;
  const counts = ids.map(() => new Uint32Array(Math.max(0, toUs - fromUs) / binUs));
  const end = countSentUntil(run, toUs - 1);
  for (let sent = countSentUntil(run, fromUs - 1); sent < end; sent++) {
    const { from, sentUs } = run.trace.sent(sent);
    counts[ids.indexOf(from)]![Math.floor((sentUs - fromUs) / binUs)]!++;
  }
  return { fromUs, counts };
}
