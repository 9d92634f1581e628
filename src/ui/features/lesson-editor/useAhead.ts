/**
 * Hooks that simulate the scene being edited, again whenever its scenario or time range changes.
 */
import { useEffect, useMemo, useState } from 'react';
import type { Question, Scene } from '../../../lessons';
import { judgeOptions } from '../../../lessons';
import type { Problem } from '../../../scenario/types';
import type { Ahead } from './ahead';
import { playAhead } from './ahead';

export type Seen = Ahead | readonly Problem[];

/** Returns null until the first preview has been computed. */
export function useAhead({ scenario, from, until }: Scene): Seen | null {
  const [seen, setSeen] = useState<Seen | null>(null);
  useEffect(() => {
    let isWanted = true;
    const stretch = { scenario, ...(from && { from }), ...(until && { until }) };
    void playAhead(stretch).then((ahead) => isWanted && setSeen(ahead));
    return () => {
      isWanted = false;
    };
  }, [scenario, from, until]);
  return seen;
}

export const isPlayed = (seen: Seen | null): seen is Ahead => seen !== null && 'run' in seen;

/** Returns whether each option is correct in the simulated run, or null if that is not known. */
export function useRight(seen: Seen | null, ask: Question): readonly boolean[] | null {
  const conditions = JSON.stringify(ask.options.map(({ right }) => right));
  return useMemo(() => {
    if (!isPlayed(seen) || seen.until === null) return null;
    return judgeOptions(seen.run, ask, seen.from, seen.until).map(({ met }) => met);
    // Editing an option's text must not trigger another evaluation.
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `conditions` stands for `ask`
  }, [seen, conditions]);
}
