/**
 * Test helpers that verify the captions of many random runs and define the tests that assert they
 * are accurate.
 */
import { expect, it } from 'vitest';
import type { Entry } from '../../algorithms/registry';
import { isComplete } from '../../algorithms/testing/complete';
import type { Algorithm } from '../../engine/protocol';
import { variantsOf, speaksForParts } from './faces';
import type { Spoil } from './trial';
import { tellTrial } from './trial';
import { isDeep, isWhole } from '../../lib/testing/amount';

export const seeds = (runs: number): readonly string[] =>
  Array.from({ length: runs }, (_, index) => `words-${index + 1}`);

export function tellAll(
  algorithm: Algorithm,
  runs: number,
  spoil?: Spoil,
): {
  readonly wrong: string[];
  readonly unchecked: Set<string>;
  sentences: number;
  claims: number;
} {
  const all = { wrong: [] as string[], unchecked: new Set<string>(), sentences: 0, claims: 0 };
  for (const seed of seeds(runs)) {
    const told = tellTrial(algorithm, seed, spoil);
    all.wrong.push(...told.wrong);
    for (const one of told.unchecked) all.unchecked.add(one);
    all.sentences += told.sentences;
    all.claims += told.claims;
  }
  return all;
}

/**
 * Defines a test that verifies every caption in `runs` random runs of an algorithm. `transform` is
 * applied to each caption first.
 */
export function itTellsTheTruth(
  name: string,
  runs: number,
  algorithm: Algorithm,
  read?: Spoil,
): void {
  it(`${name}, in ${runs} random runs`, { timeout: 240_000 }, () => {
    const { wrong, unchecked, sentences, claims } = tellAll(algorithm, runs, read);
    expect(wrong.slice(0, 20)).toEqual([]);
    expect([...unchecked].slice(0, 20)).toEqual([]);
    expect(sentences).toBeGreaterThan(runs * 200);
    expect(claims).toBeGreaterThan(sentences);
  });
}

/**
 * Number of random runs per protocol. Algorithms that embed another protocol get fewer, because
 * their runs are long. CONCLAVE_DEEP=1 (`npm run test:deep`) runs many more.
 */
const RUNS = isDeep ? 200 : isWhole ? 15 : 3;
const RUNS_WITH_PARTS = isDeep ? 80 : isWhole ? 12 : 2;

/**
 * Removes the sentences of embedded protocol layers, which are verified in their own algorithm's
 * runs.
 */
function withoutParts(algorithm: Algorithm): Algorithm {
  const { face } = algorithm;
  const own = Object.entries(face.sentences).filter(([rule]) => !rule.includes(':'));
  return { ...algorithm, face: { ...face, sentences: Object.fromEntries(own) } };
}

/** Defines a caption accuracy test for each of these registry entries. */
export async function eachTellsTheTruth(lines: readonly Entry[]): Promise<void> {
  for (const { id, load } of lines) {
    const { algorithm } = await load();
    if (variantsOf(id) === 0 && !isComplete(id)) {
      // Without claims for its own captions, only the generic ones can be verified.
      itTellsTheTruth(id, RUNS, { ...algorithm, face: { ...algorithm.face, sentences: {} } });
      continue;
    }
    const hasParts = algorithm.rules.some((rule) => rule.id.includes(':'));
    const runs = hasParts ? RUNS_WITH_PARTS : RUNS * variantsOf(id);
    const told = speaksForParts(id) ? algorithm : withoutParts(algorithm);
    itTellsTheTruth(id, runs, told);
  }
}
