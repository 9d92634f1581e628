/**
 * Published measurements and formulas to compare with a parameter sweep. Each curve is valid only
 * for the setup described with it.
 */
import type { Json } from '../engine/protocol';
import type { Scenario } from '../scenario/types';

export interface PublishedReferenceCurve {
  readonly id: 'raftFigure16' | 'bullyWorst' | 'changRoberts';
  readonly measure: 'downtimeMs' | 'messages';
  /** Returns the curve's value for a swept value, or null if the curve has none. */
  readonly at: (value: Json) => number | null;
}

/**
 * Median downtime in milliseconds by election timeout range, from the upper graph of Figure 16 in
 * the extended Raft paper. Read from `leaderelection/benchmarks-randomness.svg` in
 * github.com/ongardie/dissertation (1,000 crashes each).
 */
const FIGURE_16: { readonly [range: string]: number } = {
  '[150,151]': 1199,
  '[150,155]': 287,
  '[150,175]': 141,
  '[150,200]': 147,
  '[150,300]': 171,
};

const toNodeCount = (value: Json): number | null =>
  typeof value === 'number' && Number.isInteger(value) && value > 1 ? value : null;

/**
 * Bully's worst case: the lowest node detects that the highest has crashed, and every node
 * challenges all higher nodes and gets their answers.
 */
const bullyWorst = (value: Json): number | null => {
  const n = toNodeCount(value);
  return n && n * n - n - 1;
};

/**
 * Returns the average message count of the Chang-Roberts election: n times the n-th harmonic
 * number, plus n messages to announce the leader.
 */
const changRoberts = (value: Json): number | null => {
  const n = toNodeCount(value);
  if (n === null) return null;
  let harmonic = 0;
  for (let k = 1; k <= n; k++) harmonic += 1 / k;
  return n * harmonic + n;
};

/** Returns the curves that apply to a sweep of this scenario over the parameter `over`. */
export function findPublishedReferenceCurves(
  { algorithm, params }: Scenario,
  over: string,
): readonly PublishedReferenceCurve[] {
  const variant = params?.['variant'];
  if (algorithm === 'raft' && over === 'electionTimeoutMs') {
    const at = (value: Json): number | null => FIGURE_16[JSON.stringify(value)] ?? null;
    return [{ id: 'raftFigure16', measure: 'downtimeMs', at }];
  }
  if (over !== 'nodes') return [];
  if (algorithm === 'bully' && (variant === undefined || variant === 'textbook'))
    return [{ id: 'bullyWorst', measure: 'messages', at: bullyWorst }];
  if (algorithm === 'ring' && (variant === undefined || variant === 'chang-roberts'))
    return [{ id: 'changRoberts', measure: 'messages', at: changRoberts }];
  return [];
}
