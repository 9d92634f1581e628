/**
 * Looks up the algorithm's word for an election round, such as "term" or "ballot", so that shared
 * caption code can say "term 2".
 */
import type { Algorithm, Attempt, TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { createNarrationPhrase, markAsTranslationKey } from '../phraseFormat';
import type { PhrasePlaceholderValues } from '../phraseFormat';

const labelKeyCache = new WeakMap<Algorithm, string>();

/**
 * Returns the translation key of the algorithm's word for an election round, such as "term".
 * Without an `attemptWord`, the label on a node's badge is used. Returns null if there is neither.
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
 * Returns the translation key of the word that captions use for an election round, such as "term".
 * Returns null if the algorithm's round numbers mean nothing to readers.
 */
export function getCaptionTermLabelKey(run: RunView): string | null {
  return run.algorithm.presentation.leadsBy === undefined ? getTermLabelKey(run) : null;
}

/**
 * Creates a caption from the template `key`. If the algorithm shows term or ballot numbers, the
 * template `key` + "In" is used instead, so both templates must exist.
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
