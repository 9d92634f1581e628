/**
 * Looks up what an algorithm calls an attempt ("term", "ballot") in its presentation, so that
 * captions can say "term 2" without knowing the algorithm.
 */
import type { Algorithm, Attempt, Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { phrase, word } from './words';
import type { Values } from './words';

const known = new WeakMap<Algorithm, string>();

/**
 * Returns the translation key for the algorithm's name for an attempt: the presentation's
 * `attemptWord`, or else the label on a node's badge. Null while no node has a badge.
 */
export function badgeWord(run: RunView): string | null {
  const { attemptWord } = run.algorithm.face;
  if (attemptWord !== undefined) return attemptWord;
  const cached = known.get(run.algorithm);
  if (cached !== undefined) return cached;
  for (const id of run.world.candidates) {
    const { kind, state } = run.world.node(id);
    const { face } = run.algorithm;
    const badge = (face.kinds?.[kind]?.badge ?? face.badge)(state);
    if (badge === null) continue;
    known.set(run.algorithm, badge.word);
    return badge.word;
  }
  return null;
}

/**
 * Like `getAttemptLabelKey`, but null if attempt numbers mean nothing to the reader. In that case
 * the presentation's `leadsBy` explains why a node is the leader.
 */
export function spokenWord(run: RunView): string | null {
  return run.algorithm.face.leadsBy === undefined ? badgeWord(run) : null;
}

/**
 * Creates the phrase `key`, or `key` + "In" with the attempt's label and number ("term 2") if
 * captions show attempt numbers. The text catalog must contain both forms of the key.
 */
export function attemptPhrase(
  run: RunView,
  key: string,
  attempt: Attempt | null,
  values: Values = {},
): Phrase {
  const badge = attempt === null ? null : spokenWord(run);
  if (badge === null || attempt === null) return phrase(key, values);
  return phrase(`${key}In`, { ...values, word: word(badge), attempt });
}
