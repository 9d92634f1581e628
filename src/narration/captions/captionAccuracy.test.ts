/**
 * Verifies every caption of many random runs with faults against an independent record: names,
 * terms, counts, timeouts, leaders and who has heard from whom. Covers half of the algorithms, and
 * a second test file covers the rest.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../algorithms/bully/index';
import { algorithm as kubernetes } from '../../algorithms/kubernetes/index';
import { algorithm as raft } from '../../algorithms/raft/index';
import { algorithm as ring } from '../../algorithms/ring/index';
import { algorithmRegistry } from '../../algorithms/registry';
import { qualifyRaftLeaderInCaption } from '../../algorithms/shared/qualifyRaftLeaderInCaption';
import type { Algorithm, Step, TranslatablePhrase } from '../../engine/protocol';
import { pinRegressionTrials } from '../../fuzz/testing/pinRegressionTrials';
import { mapValues } from '../../lib/collections/mapValues';
import {
  defineCaptionAccuracyTests,
  defineCaptionAccuracyTest,
  verifyCaptionsOfRandomRuns,
} from '../testing/captionAccuracySuite';
import { verifyTrialCaptions } from '../testing/verifyTrialCaptions';
import { PLACEHOLDER } from '../../lib/textFormats';

/** Removes the algorithm's own captions, so that the generic ones are used. */
function withoutRuleSentences(algorithm: Algorithm): Algorithm {
  return { ...algorithm, presentation: { ...algorithm.presentation, sentences: {} } };
}

function withChangedSentences(
  algorithm: Algorithm,
  change: (phrase: TranslatablePhrase) => TranslatablePhrase,
): Algorithm {
  const sentences = mapValues(algorithm.presentation.sentences, (build) => (step: Step) => {
    const phrase = build?.(step) ?? null;
    return phrase && change(phrase);
  });
  return { ...algorithm, presentation: { ...algorithm.presentation, sentences } };
}

it('says "Raft leader" in the captions of Raft inside a coordination service', () => {
  const ambiguous = Object.entries(raft.presentation.texts.en)
    .filter(([key]) => key.startsWith('say.'))
    .map(([key, text]) => qualifyRaftLeaderInCaption(key, text).replaceAll(PLACEHOLDER, ''))
    .filter((text) => /\bleads\b|(?<!Raft )\bleader/.test(text));
  expect(ambiguous).toEqual([]);
});

describe('captions match what happened in the run', async () => {
  await defineCaptionAccuracyTests(algorithmRegistry.filter((_, index) => index % 2 === 0));
  defineCaptionAccuracyTest('raft with generic captions', 12, withoutRuleSentences(raft));
  defineCaptionAccuracyTest('bully with generic captions', 12, withoutRuleSentences(bully));

  it.each([
    [
      'a leader steps down in the instant of its election',
      pinRegressionTrials(ring),
      'words-811382291',
    ],
    [
      'a leader is established and challenged in one instant',
      pinRegressionTrials(bully),
      'words-894209742',
    ],
    ['a timeout changes while a node waits', pinRegressionTrials(bully), 'words-894209763'],
    ['a release arrives after its sender has crashed', kubernetes, 'words-173795296'],
    ['only a paused node knows a leader', raft, 'words-811382176'],
    ['a read is confirmed while a server is not a member', raft, 'words-723232658'],
    [
      'a PING is due before the last one has timed out',
      pinRegressionTrials(bully),
      'words-723232664',
    ],
  ])('when %s', (_, algorithm, seed) => {
    expect(verifyTrialCaptions(algorithm, seed).wrong).toEqual([]);
  });
});

describe('the caption verifier', () => {
  it.each([
    ['vote count', 'say.RVR3.other', 'yes'],
    ['timeout duration', 'say.E1.random', 'waitedMs'],
  ])('detects a wrong %s', (_, key, name) => {
    const corrupted = withChangedSentences(raft, (phrase) =>
      phrase.key === key
        ? { key, values: { ...phrase.values, [name]: Number(phrase.values?.[name]) + 2 } }
        : phrase,
    );
    // The seeds are fixed, because other runs may say the sentence less often.
    const wrong = [1, 2, 3, 4, 5, 6, 7, 8].flatMap(
      (seed) => verifyTrialCaptions(corrupted, `words-${seed}`).wrong,
    );
    expect(wrong.length).toBeGreaterThan(5);
  });

  it('detects an unknown node', () => {
    const corrupted = withChangedSentences(raft, ({ key, values = {} }) => ({
      key,
      values: mapValues(values, (value) => (value === 'n1' ? 'n77' : value)),
    }));
    expect(verifyCaptionsOfRandomRuns(corrupted, 8).wrong.length).toBeGreaterThan(50);
  });

  it('reports a sentence that has no check', () => {
    const unknown = withChangedSentences(raft, () => ({ key: 'say.unknown' }));
    expect(verifyTrialCaptions(unknown, 'words-1').unchecked.length).toBeGreaterThan(20);
  });
});
