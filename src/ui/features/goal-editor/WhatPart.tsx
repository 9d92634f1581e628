/**
 * Selects a condition's event, state or metric. It lists everything that this run supports, plus
 * the current choice if the run does not.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/app';
import type { Choice } from './choices';
import { KINDS, choiceKey, choicesOf } from './choices';
import { useGoalWords } from './useGoalWords';

interface Props {
  /** Null if nothing has been chosen. */
  readonly choice: Choice | null;
  readonly hasNode: boolean;
  /** True if the condition was just added, so the select takes focus. */
  readonly isNew: boolean;
  readonly onPick: (choice: Choice) => void;
}

export function WhatPart({ choice, hasNode, isNew, onPick }: Props): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const words = useGoalWords();
  const known = choicesOf(session);
  const key = choice === null ? '' : choiceKey(choice);
  const isKnown = choice === null || known.some((one) => choiceKey(one) === key);
  const all = isKnown ? known : [...known, choice];
  return (
    <select
      className="field goal__pick goal__what"
      aria-label={t('goal.what')}
      autoFocus={isNew}
      value={key}
      onChange={(event) => {
        const next = all.find((one) => choiceKey(one) === event.target.value);
        if (next !== undefined) onPick(next);
      }}
    >
      {choice === null && <option value="">{t('goal.choose')}</option>}
      {KINDS.map((kind) => (
        <optgroup key={kind} label={t(`goal.kind.${kind}`)}>
          {all
            .filter(({ of }) => of === kind)
            .map((one) => (
              <option key={choiceKey(one)} value={choiceKey(one)}>
                {words.choice(one, hasNode)}
              </option>
            ))}
        </optgroup>
      ))}
    </select>
  );
}
