/**
 * Looks up what an algorithm calls an attempt ("term", "ballot") in its presentation, so that
 * captions can say "term 2" without knowing the algorithm.
 */
import type { Algorithm, Attempt, TranslatablePhrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { createNarrationPhrase, markAsTranslationKey } from './phraseFormat';
import type { PhrasePlaceholderValues } from './phraseFormat';

const labelKeyCache = new WeakMap<Algorithm, string>();

/**
 * Returns the translation key for the algorithm's name for an attempt: the presentation's
 * `attemptWord`, or else the label on a node's badge. Null while no node has a badge.
 */
export function getTermLabelKey(run: RunView): string | null {
  const { attemptWord } = run.algorithm.presentation;
  if (attemptWord !== undefined) return attemptWord;
  const cached = labelKeyCache.get(run.algorithm);
  if (cached !== undefined) return cached;
  for (const id of run.world.candidates) {
    const { kind, state } = run.world.node(id);
    const { presentation } = run.algorithm;
    const badge = (presentation.kinds?.[kind]?.badge ?? presentation.badge)(state);
    if (badge === null) continue;
    labelKeyCache.set(run.algorithm, badge.word);
    return badge.word;
  }
  return null;
}

/**
 * Like `getTermLabelKey`, but null if attempt numbers mean nothing to the reader. In that case
 * the presentation's `leadsBy` explains why a node is the leader.
 */
export function getCaptionTermLabelKey(run: RunView): string | null {
  return run.algorithm.presentation.leadsBy === undefined ? getTermLabelKey(run) : null;
}

/**
 * Creates the phrase `key`, or `key` + "In" with the attempt's label and number ("term 2") if
 * captions show attempt numbers. The text catalog must contain both forms of the key.
 */
export function createPhraseWithTerm(
  run: RunView,
  key: string,
  attempt: Attempt | null,
  values: PhrasePlaceholderValues = {},
): TranslatablePhrase {
  const badge = attempt === null ? null : getCaptionTermLabelKey(run);
  if (badge === null || attempt === null) return createNarrationPhrase(key, values);
  return createNarrationPhrase(`${key}In`, {
    ...values,
    word: markAsTranslationKey(badge),
    attempt,
  });
}
