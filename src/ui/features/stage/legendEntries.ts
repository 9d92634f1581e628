/**
 * Chooses the legend's entries. When paused they match the scene exactly. During playback, entries
 * linger for a while after their marks disappear.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { LegendContent, LegendEntry } from '../../../scene/legend';
import { PRIORITY_LEGEND_KEYS, getLegendEntries } from '../../../scene/legend';
import type { LegendKey } from '../../../scene/legendKey';
import { useApp } from '../../state/context/app';

/** How long an entry stays after its mark has disappeared, in wall-clock time. */
const LINGER_MS = 4000;

interface TrackedLegendEntry extends LegendEntry {
  /** Wall-clock time at which the mark was last visible. */
  readonly seenMs: number;
}

/**
 * Orders entries during playback. Urgent entries come first and never linger. Other entries keep
 * their position, and new ones are appended.
 */
export function mergeLegendEntries(
  previous: readonly TrackedLegendEntry[],
  of: LegendContent,
  nowMs: number,
): readonly TrackedLegendEntry[] {
  const keys = of.legend;
  const track = (key: LegendKey): TrackedLegendEntry => ({ key, of, seenMs: nowMs });
  const isFresh = ({ key, seenMs }: TrackedLegendEntry): boolean =>
    !PRIORITY_LEGEND_KEYS.includes(key) && (keys.includes(key) || nowMs - seenMs < LINGER_MS);
  const kept = previous
    .filter(isFresh)
    .map((one) => (keys.includes(one.key) ? track(one.key) : one));
  const urgent = keys.filter((key) => PRIORITY_LEGEND_KEYS.includes(key));
  const added = keys.filter(
    (key) => !PRIORITY_LEGEND_KEYS.includes(key) && !kept.some((one) => one.key === key),
  );
  return [...urgent.map(track), ...kept, ...added.map(track)];
}

/** When paused, returns the scene's entries in the scene's order. */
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
  if (!playing) return getLegendEntries(of);
  if (previous.for === of && previous.opened === opened) return previous.entries;
  const entries = mergeLegendEntries(
    previous.opened === opened ? previous.entries : [],
    of,
    performance.now(),
  );
  setPrevious({ opened, for: of, entries });
  return entries;
}
