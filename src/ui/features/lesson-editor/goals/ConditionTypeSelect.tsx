/**
 * Selects a condition's event, state or metric. It lists everything that this run supports, plus
 * the current choice if the run does not.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../../state/context/appContext';
import { Select } from '../../../components/forms/Select';
import type { GoalConditionType } from './conditionTypes';
import {
  GOAL_CONDITION_CATEGORIES,
  getConditionTypeKey,
  getGoalConditionTypes,
} from './conditionTypes';
import { useGoalLabels } from './useGoalLabels';

interface Props {
  /** The selected condition type, or null if none has been chosen. */
  readonly choice: GoalConditionType | null;
  readonly hasNode: boolean;
  /** True if the condition was just added, so the select takes focus. */
  readonly isNew: boolean;
  readonly onPick: (choice: GoalConditionType) => void;
}

export function ConditionTypeSelect({ choice, hasNode, isNew, onPick }: Props): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const labels = useGoalLabels();
  const known = getGoalConditionTypes(session);
  const key = choice === null ? '' : getConditionTypeKey(choice);
  const isKnown = choice === null || known.some((one) => getConditionTypeKey(one) === key);
  const all = isKnown ? known : [...known, choice];
  return (
    <Select
      label={t('goal.what')}
      hideLabel
      autoFocus={isNew}
      placeholder={t('goal.choose')}
      value={key}
      options={GOAL_CONDITION_CATEGORIES.flatMap((kind) => all.filter(({ of }) => of === kind)).map(
        (one) => ({
          value: getConditionTypeKey(one),
          label: labels.choice(one, hasNode),
          group: t(`goal.kind.${one.of}`),
        }),
      )}
      onChange={(value) => {
        const next = all.find((one) => getConditionTypeKey(one) === value);
        if (next !== undefined) onPick(next);
      }}
    />
  );
}
