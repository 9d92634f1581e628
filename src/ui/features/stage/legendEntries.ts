/**
 * Chooses the legend's entries. When paused they match the scene exactly. During playback, entries
 * linger for a while after their marks disappear.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { Explained, LegendEntry } from '../../../scene/legend';
import { NEWS, entriesAtRest } from '../../../scene/legend';
import type { LegendKey } from '../../../scene/legendKey';
import { useApp } from '../../state/context/app';

/** How long an entry stays after its mark has disappeared, in wall-clock time. */
const STAYS_MS = 4000;

interface Seen extends LegendEntry {
  /** Wall-clock time at which the mark was last visible. */
  readonly seenMs: number;
}

/**
 * Orders entries during playback. Urgent entries come first and never linger. Other entries keep
 * their position, and new ones are appended.
 */
export function staying(told: readonly Seen[], of: Explained, nowMs: number): readonly Seen[] {
  const keys = of.legend;
  const seen = (key: LegendKey): Seen => ({ key, of, seenMs: nowMs });
  const isFresh = ({ key, seenMs }: Seen): boolean =>
    !NEWS.includes(key) && (keys.includes(key) || nowMs - seenMs < STAYS_MS);
  const kept = told.filter(isFresh).map((one) => (keys.includes(one.key) ? seen(one.key) : one));
  const news = keys.filter((key) => NEWS.includes(key));
  const added = keys.filter((key) => !NEWS.includes(key) && !kept.some((one) => one.key === key));
  return [...news.map(seen), ...kept, ...added.map(seen)];
}

/** When paused, returns the scene's entries in the scene's order. */
export function useEntries(of: Explained): readonly LegendEntry[] {
  const { stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const opened = useStore(stores.player, (state) => state.opened);
  const [told, setTold] = useState<{ opened: number; for: unknown; entries: readonly Seen[] }>({
    opened: -1,
    for: null,
    entries: [],
  });
  if (!playing) return entriesAtRest(of);
  if (told.for === of && told.opened === opened) return told.entries;
  const entries = staying(told.opened === opened ? told.entries : [], of, performance.now());
  setTold({ opened, for: of, entries });
  return entries;
}
