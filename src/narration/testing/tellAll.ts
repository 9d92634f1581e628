/**
 * Many random runs told and put together, and the test that nothing told of them is wrong. For tests only.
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

/** Tells so many runs of an algorithm and holds every sentence, as it is `read`, against what happened. */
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
 * Random runs of each protocol; fewer of one that has another as a part, because they are long. Many more with
 * CONCLAVE_DEEP=1 (`npm run test:deep`).
 */
const RUNS = isDeep ? 200 : isWhole ? 15 : 3;
const RUNS_WITH_PARTS = isDeep ? 80 : isWhole ? 12 : 2;

/** Without the sentences of embedded parts, which are held against their own algorithm's runs. */
function withoutParts(algorithm: Algorithm): Algorithm {
  const { face } = algorithm;
  const own = Object.entries(face.sentences).filter(([rule]) => !rule.includes(':'));
  return { ...algorithm, face: { ...face, sentences: Object.fromEntries(own) } };
}

/** The same of algorithms as they are, by their lines of the registry. */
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
