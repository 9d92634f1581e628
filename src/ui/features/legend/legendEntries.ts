/**
 * Chooses the legend's entries. While paused, they match the drawing exactly. During playback, an
 * entry stays after its symbol disappears, because a legend that keeps changing cannot be read.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { StageLegendContent, LegendEntry } from '../../../drawing/legend/buildLegend';
import {
  LEGEND_ENTRY_ORDER,
  MAX_LEGEND_ENTRIES,
  getMainLegendEntries,
} from '../../../drawing/legend/buildLegend';
import { useApp } from '../../state/context/appContext';

/**
 * A legend entry can be replaced by any new entry once its symbol has not been drawn for this much
 * wall-clock time.
 */
const STALE_MS = 3000;

interface TrackedLegendEntry extends LegendEntry {
  /** The wall-clock time at which this legend entry's symbol was last drawn. */
  readonly seenMs: number;
  /**
   * The wall-clock time at which this legend entry's text last matched what its symbol meant in the
   * drawing.
   */
  readonly matchedMs: number;
}

const getRank = ({ key }: LegendEntry): number => LEGEND_ENTRY_ORDER.indexOf(key);

/**
 * Updates a legend entry. One symbol can represent different message types over time, so the
 * entry's text changes only after it has been outdated for a while.
 */
function refreshEntry(
  entry: TrackedLegendEntry,
  of: StageLegendContent,
  nowMs: number,
): TrackedLegendEntry {
  const { key } = entry;
  if (!of.legend.includes(key)) return entry;
  const isSame = of.legendWords[key] === entry.of.legendWords[key];
  return isSame || nowMs - entry.matchedMs >= STALE_MS
    ? { key, of, seenMs: nowMs, matchedMs: nowMs }
    : { ...entry, seenMs: nowMs };
}

/**
 * Updates the legend entries during playback, sorted by `LEGEND_ENTRY_ORDER`. An entry is removed only to
 * make room, and only if it is outdated or less important than the new entry.
 */
export function mergeLegendEntries(
  previous: readonly TrackedLegendEntry[],
  of: StageLegendContent,
  nowMs: number,
): readonly TrackedLegendEntry[] {
  const added = of.unlabeled
    .filter((key) => !previous.some((entry) => entry.key === key))
    .map((key) => ({ key, of, seenMs: nowMs, matchedMs: nowMs }));
  const isStale = ({ seenMs }: TrackedLegendEntry): number => Number(nowMs - seenMs >= STALE_MS);
  return [...previous.map((entry) => refreshEntry(entry, of, nowMs)), ...added]
    .sort((a, b) => isStale(a) - isStale(b) || getRank(a) - getRank(b))
    .slice(0, MAX_LEGEND_ENTRIES)
    .sort((a, b) => getRank(a) - getRank(b));
}

export function useLegendEntries(of: StageLegendContent): readonly LegendEntry[] {
  const { stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const opened = useStore(stores.player, (state) => state.opened);
  const [previous, setPrevious] = useState<{
    opened: number;
    for: unknown;
    entries: readonly TrackedLegendEntry[];
  }>({
    opened: -1,
    for: null,
    entries: [],
  });
  if (!playing) {
    // Forget the remembered legend entries while paused, so that playback resumes with those of the
    // paused drawing.
    if (previous.for !== null) setPrevious({ opened: -1, for: null, entries: [] });
    return getMainLegendEntries(of);
  }
  if (previous.for === of && previous.opened === opened) return previous.entries;
  const entries = mergeLegendEntries(
    previous.opened === opened ? previous.entries : [],
    of,
    performance.now(),
  );
  setPrevious({ opened, for: of, entries });
  return entries;
}
