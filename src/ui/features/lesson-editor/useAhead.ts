/** The run of a scene played ahead, for whoever writes it: made anew when the scene has another run or stretch. */
import { useEffect, useMemo, useState } from 'react';
import type { Question, Scene } from '../../../lessons';
import { judgeOptions } from '../../../lessons';
import type { Problem } from '../../../scenario/types';
import type { Ahead } from './ahead';
import { playAhead } from './ahead';

export type Seen = Ahead | readonly Problem[];

/** Null: it is being played. */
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

/** Of each answer whether the run makes it right; null: that is not known. */
export function useRight(seen: Seen | null, ask: Question): readonly boolean[] | null {
  const conditions = JSON.stringify(ask.options.map(({ right }) => right));
  return useMemo(() => {
    if (!isPlayed(seen) || seen.until === null) return null;
    return judgeOptions(seen.run, ask, seen.from, seen.until).map(({ met }) => met);
    // Only the conditions decide, not the texts.
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `conditions` stands for `ask`
  }, [seen, conditions]);
}
