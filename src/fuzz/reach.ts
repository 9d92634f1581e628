/**
 * Measures coverage goals (`REACH` rows in reports). A passing swarm in which no vote is ever split
 * proves nothing about split votes.
 */
import type { Algorithm } from '../engine/protocol';
import type { Property } from '../properties/types';
import { lookoutsOf, sightsOf } from './coverage/sights';
import type { Row, Sight } from './coverage/types';
import { drawTrial } from './schedule';
import type { TrialOptions } from './schedule';
import { played } from './teach';
import { runTrial } from './trial';

/** A pseudo-property that never fails and only reports the goals that the run reaches. */
function spyOf(algorithm: Algorithm, saw: (id: string) => void): Property {
  return {
    id: 'REACH',
    kind: 'MUST',
    claim: 'Nothing: it only looks.',
    assumes: '',
    source: 'properties that must be seen',
    start: (run) => {
      const eyes = lookoutsOf(algorithm).map((lookout) => lookout(run, saw));
      return {
        see: (step, facts) => {
          for (const eye of eyes) eye(step, facts);
          return null;
        },
        // These runs are never rewound.
        mark: () => null,
        rewind: () => undefined,
      };
    },
  };
}

const KINDS: { readonly [kind in 'swarm' | 'crashes']: TrialOptions } = {
  swarm: {},
  crashes: { exactly: ['crash', 'timeout'], nodes: 5 },
};

/** Counts the seeds that reach each goal in one kind of run. */
function count(
  algorithm: Algorithm,
  seeds: number,
  where: Sight['where'],
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (let number = 1; number <= seeds; number++) {
    const seed = String(number);
    const seen = new Set<string>();
    const spy = spyOf(algorithm, (id) => void seen.add(id));
    if (typeof where === 'function') played(where(seed), algorithm, [spy]);
    else runTrial(drawTrial(algorithm, seed, KINDS[where]), algorithm, [spy]);
    for (const id of seen) counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  return counts;
}

function rowOf(sight: Sight, seen: number, seeds: number): Row {
  const wanted = Math.max(1, Math.ceil(sight.share * seeds));
  const why =
    seen >= wanted
      ? ''
      : `Reached in ${seen} of ${seeds} runs, but the goal is at least ${wanted}.`;
  const verdict = seen >= wanted ? 'ok' : 'vacuous';
  const counts = { with: seen, without: null, seeds };
  const fault = typeof sight.where === 'function' ? 'a dedicated scenario' : PLACES[sight.where];
  return { id: sight.id, kind: 'REACH', what: sight.what, fault, ...counts, verdict, why };
}

const PLACES = { swarm: 'random faults', crashes: 'random crashes and timeouts' } as const;

/** Returns one row for each of the algorithm's coverage goals. */
export function reach(algorithm: Algorithm, seeds: number): readonly Row[] {
  const counted = new Map<Sight['where'], ReadonlyMap<string, number>>();
  return sightsOf(algorithm).map((sight) => {
    const counts = counted.get(sight.where) ?? count(algorithm, seeds, sight.where);
    counted.set(sight.where, counts);
    return rowOf(sight, counts.get(sight.id) ?? 0, seeds);
  });
}
