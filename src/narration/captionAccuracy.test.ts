/**
 * Verifies every caption of many random runs with faults against an independent record: names,
 * terms, counts, timeouts, leaders and who has heard from whom. Covers half of the algorithms, and
 * a second test file covers the rest.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as raft } from '../algorithms/raft/index';
import { algorithm as ring } from '../algorithms/ring/index';
import { algorithmRegistry } from '../algorithms/registry';
import { qualifyRaftLeaderInCaption } from '../algorithms/shared/qualifyRaftLeaderInCaption';
import type { Algorithm } from '../engine/protocol';
import { pinRegressionTrials } from '../fuzz/testing/pinRegressionTrials';
import {
  defineCaptionAccuracyTests,
  defineCaptionAccuracyTest,
  verifyCaptionsOfRandomRuns,
} from './testing/captionAccuracySuite';
import type { CaptionTransform } from './testing/verifyTrialCaptions';
import { verifyTrialCaptions } from './testing/verifyTrialCaptions';

/** Removes the algorithm's own captions, so that the generic ones are used. */
function withoutRuleSentences(algorithm: Algorithm): Algorithm {
  return { ...algorithm, presentation: { ...algorithm.presentation, sentences: {} } };
}

/** Applies the wording that a coordination service uses for the election among its servers. */
function withServerWording(algorithm: Algorithm): Algorithm {
  const { presentation } = algorithm;
  const entries = Object.entries(presentation.texts.en).map(([key, text]) => [
    key,
    qualifyRaftLeaderInCaption(key, text),
  ]);
  const en = Object.fromEntries(entries) as Algorithm['presentation']['texts']['en'];
  return { ...algorithm, presentation: { ...presentation, texts: { en } } };
}

/**
 * Checks that a coordination service's captions always say "Raft leader", then changes that back to
 * the wording that the Raft caption checks expect.
 */
const restoreLeaderWording: CaptionTransform = ({ key }, text) => {
  if (key.startsWith('say.')) expect(text).not.toMatch(/\bleads\b|(?<!Raft )\bleader/);
  return text.replaceAll('Raft leader', 'leader');
};

describe('captions match what happened in the run', async () => {
  await defineCaptionAccuracyTests(algorithmRegistry.filter((_, index) => index % 2 === 0));
  defineCaptionAccuracyTest('raft with generic captions', 12, withoutRuleSentences(raft));
  defineCaptionAccuracyTest(
    'raft inside a coordination service',
    12,
    withServerWording(raft),
    restoreLeaderWording,
  );
  defineCaptionAccuracyTest('bully with generic captions', 12, withoutRuleSentences(bully));

  it.each([
    [
      'a leader steps down in the instant of its election',
      pinRegressionTrials(ring),
      'words-811382291',
    ],
    ['a leader is established and challenged in one instant', bully, 'words-894209742'],
    ['a timeout changes while a node waits', bully, 'words-894209763'],
    ['only a paused node knows a leader', raft, 'words-811382176'],
  ])('when %s', (_, algorithm, seed) => {
    expect(verifyTrialCaptions(algorithm, seed).wrong).toEqual([]);
  });
});

describe('the caption verifier', () => {
  /**
   * Corrupts the captions of Raft runs with `transform`, and returns the errors that the checks
   * find.
   */
  const verifyWithInjectedError = (transform: CaptionTransform, runs = 8): readonly string[] =>
    verifyCaptionsOfRandomRuns(raft, runs, transform).wrong;

  it('detects a wrong vote count', () => {
    const counted = verifyWithInjectedError(({ key, values }, text) =>
      key === 'say.RVR3.other'
        ? text.replace(/with \d+ of/, `with ${String(values?.['no'] ?? 0)} of`)
        : text,
    );
    expect(counted.length).toBeGreaterThan(5);
  });

  it('detects a wrong timeout duration', () => {
    const longer = verifyWithInjectedError((_sentence, text) =>
      text.replace(/has waited (\d+) ms/, (_, ms: string) => `has waited ${Number(ms) + 2} ms`),
    );
    expect(longer.length).toBeGreaterThan(5);
  });

  it('detects an unknown node', () => {
    const unknownNode = verifyWithInjectedError((_sentence, text) => text.replace(/^n1\b/, 'n77'));
    expect(unknownNode.length).toBeGreaterThan(50);
  });

  it('reports a sentence that matches no claim', () => {
    const { unchecked } = verifyTrialCaptions(raft, 'words-1', () => 'Things go on.');
    expect(new Set(unchecked).size).toBeGreaterThan(5);
  });
});
