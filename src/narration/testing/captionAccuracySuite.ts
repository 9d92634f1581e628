/**
 * Test helpers that verify the captions of many random runs and define the tests that assert they
 * are accurate.
 */
import { expect, it } from 'vitest';
import type { AlgorithmRegistryEntry } from '../../algorithms/registry';
import { electsOnlyOnce } from '../../lib/electsOnlyOnce';
import { isRequiredToHaveAllDocsAndTests } from '../../algorithms/testing/completeAlgorithms';
import { applyAlgorithmVariant } from '../../engine/algorithmVariants';
import type { Algorithm } from '../../engine/protocol';
import { listPhraseChecks, selectsCaption } from './captionClaimHelpers';
import {
  countProtocolVariants,
  doCaptionClaimsCoverEmbeddedLayers,
  getAlgorithmPhraseChecks,
} from './loadCaptionClaims';
import { verifyTrialCaptions } from './verifyTrialCaptions';
import { mapValues } from '../../lib/collections/mapValues';
import { isDeepTestRun, listSeeds } from '../../lib/testing/testDepth';

export function verifyCaptionsOfRandomRuns(
  algorithm: Algorithm,
  runs: number,
): {
  readonly wrong: string[];
  readonly unchecked: Set<string>;
  sentences: number;
  claims: number;
} {
  const all = { wrong: [] as string[], unchecked: new Set<string>(), sentences: 0, claims: 0 };
  for (const seed of listSeeds(runs, runs)) {
    const verified = verifyTrialCaptions(algorithm, `words-${seed}`);
    all.wrong.push(...verified.wrong);
    for (const one of verified.unchecked) all.unchecked.add(one);
    all.sentences += verified.sentences;
    all.claims += verified.claims;
  }
  return all;
}

/** Defines a test that verifies every caption in `runs` random runs of an algorithm. */
export function defineCaptionAccuracyTest(name: string, runs: number, algorithm: Algorithm): void {
  it(`${name}, in ${runs} random runs`, { tags: ['full'] }, () => {
    const { wrong, unchecked, sentences, claims } = verifyCaptionsOfRandomRuns(algorithm, runs);
    expect(wrong.slice(0, 20)).toEqual([]);
    expect([...unchecked].slice(0, 20)).toEqual([]);
    expect(sentences).toBeGreaterThan(runs * (electsOnlyOnce(algorithm) ? 20 : 200));
    expect(claims).toBeGreaterThan(sentences);
  });
}

/**
 * Number of random runs per protocol. Algorithms that embed another protocol get fewer, because
 * their runs are long.
 */
const RUNS = isDeepTestRun ? 200 : 15;
const RUNS_WITH_LAYERS = isDeepTestRun ? 80 : 12;

/** Removes the captions of embedded protocols, which are verified in those protocols' own tests. */
function withoutEmbeddedSentences<A extends Partial<Algorithm>>(algorithm: A): A {
  const { presentation, variants } = algorithm;
  if (presentation === undefined) return algorithm;
  const own = Object.entries(presentation.sentences).filter(([rule]) => !rule.includes(':'));
  return {
    ...algorithm,
    presentation: { ...presentation, sentences: Object.fromEntries(own) },
    ...(variants && { variants: mapValues(variants, withoutEmbeddedSentences) }),
  };
}

/** Random runs miss rare captions, so this compares the keys of the checks with the templates. */
function defineCaptionKeyTest(algorithm: Algorithm): void {
  const { id, variantNames, specialCase } = algorithm;
  const listKeys = ({ presentation }: Algorithm): readonly string[] =>
    Object.keys(presentation.texts.en).map((key) => key.replace(/_(?:one|other)$/, ''));
  it(`${id} has a check for each step caption, and a caption for each check`, () => {
    const variants = (variantNames.length > 0 ? variantNames : [undefined]).map((name) => ({
      checks: getAlgorithmPhraseChecks(id, name),
      keys: [
        ...listKeys(applyAlgorithmVariant(algorithm, name)),
        ...(specialCase ? listKeys({ ...algorithm, ...specialCase.overrides }) : []),
      ],
    }));
    const allKeys = variants.flatMap(({ keys }) => keys);
    for (const { checks, keys } of variants) {
      const stepKeys = keys.filter((key) => /^(?:say|quiet)\./.test(key));
      expect({
        unchecked: stepKeys.filter((key) => listPhraseChecks(checks, key).length === 0),
        unused: Object.keys(checks).filter(
          (name) => !allKeys.some((key) => selectsCaption(name, key)),
        ),
      }).toEqual({ unchecked: [], unused: [] });
    }
  });
}

/** Defines a caption accuracy test for each of these registry entries. */
export async function defineCaptionAccuracyTests(
  entries: readonly AlgorithmRegistryEntry[],
): Promise<void> {
  for (const { id, load } of entries) {
    const { algorithm } = await load();
    if (countProtocolVariants(id) === 0 && !isRequiredToHaveAllDocsAndTests(id)) {
      // This algorithm has no checks for its own captions, so verify only the generic captions.
      defineCaptionAccuracyTest(id, RUNS, {
        ...algorithm,
        presentation: { ...algorithm.presentation, sentences: {} },
      });
      continue;
    }
    defineCaptionKeyTest(algorithm);
    const hasLayers = algorithm.rules.some((rule) => rule.id.includes(':'));
    const runs = hasLayers ? RUNS_WITH_LAYERS : RUNS * countProtocolVariants(id);
    const verified = doCaptionClaimsCoverEmbeddedLayers(id)
      ? algorithm
      : withoutEmbeddedSentences(algorithm);
    defineCaptionAccuracyTest(id, runs, verified);
  }
}
