/**
 * Which entries the line under the stage shows: at rest those of the picture; while the run plays, what
 * has gone keeps its place for a while. Not which marks there are: that is the scene's to say.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { Explained, LegendEntry } from '../../../scene/legend';
import { NEWS, entriesAtRest } from '../../../scene/legend';
import type { LegendKey } from '../../../scene/legendKey';
import { useApp } from '../../state/context/app';

/** How long an entry stands in the line although its mark has gone, wall ms. */
const STAYS_MS = 4000;

interface Seen extends LegendEntry {
  /** When its mark was last in the picture, wall ms. */
  readonly seenMs: number;
}

/**
 * What is told while the run plays: first the news, as long as it is true; of the rest, what was there stays where it is
 * and what is new comes at the end.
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

/** The entries to show: at rest those of the picture, in its order. */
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
