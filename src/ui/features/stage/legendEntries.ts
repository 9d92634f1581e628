/**
 * Chooses the legend's entries. When paused they match the scene exactly. During playback an entry
 * stays after its mark disappears, because a legend that keeps changing cannot be read.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { LegendContent, LegendEntry } from '../../../scene/buildLegend';
import { LEGEND_ORDER, MAX_LEGEND_ENTRIES, getMainLegendEntries } from '../../../scene/buildLegend';
import { useApp } from '../../state/context/appContext';

/** After its mark has been gone this long (wall clock), an entry yields to any new entry. */
const STALE_MS = 10_000;

interface TrackedLegendEntry extends LegendEntry {
  /** Wall-clock time at which the mark was last visible. */
  readonly seenMs: number;
  /** Wall-clock time at which the entry last matched the scene's text for its mark. */
  readonly matchedMs: number;
}

const getRank = ({ key }: LegendEntry): number => LEGEND_ORDER.indexOf(key);

/** One mark can stand for several message types in turn. Its text changes only once it is stale. */
function refreshEntry(
  entry: TrackedLegendEntry,
  of: LegendContent,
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
 * Updates the entries during playback. An entry leaves only to make room, either for a more
 * important one or because it is stale. The order is always `LEGEND_ORDER`.
 */
export function mergeLegendEntries(
  previous: readonly TrackedLegendEntry[],
  of: LegendContent,
  nowMs: number,
): readonly TrackedLegendEntry[] {
  const added = of.legend
    .filter((key) => !previous.some((entry) => entry.key === key))
    .map((key) => ({ key, of, seenMs: nowMs, matchedMs: nowMs }));
  const isStale = ({ seenMs }: TrackedLegendEntry): number => Number(nowMs - seenMs >= STALE_MS);
  return [...previous.map((entry) => refreshEntry(entry, of, nowMs)), ...added]
    .sort((a, b) => isStale(a) - isStale(b) || getRank(a) - getRank(b))
    .slice(0, MAX_LEGEND_ENTRIES)
    .sort((a, b) => getRank(a) - getRank(b));
}

export function useLegendEntries(of: LegendContent): readonly LegendEntry[] {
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
    // Playback resumes from the paused scene, not from the entries of before the pause.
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
