/** Labels for the condition types of the open run. */
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { conditionEditorTexts } from '../../../../i18n/en/teach/conditionEditor';
import { getAlgorithmI18nNamespace } from '../../../../i18n/initTranslations';
import { useApp } from '../../../state/context/appContext';
import type { GoalConditionType } from './conditionTypes';

export interface GoalLabels {
  /**
   * Returns the label for a condition type. With `hasNode`, the label is worded to follow a node's
   * name.
   */
  choice(choice: GoalConditionType, hasNode: boolean): string;
  /** The label shown when no specific node is chosen. */
  anyone(choice: GoalConditionType): string;
}

export function useGoalLabels(): GoalLabels {
  const { t } = useTranslation();
  const { session } = useApp();
  const { algorithm } = session;
  return useMemo(
    () => ({
      choice: ({ of, name }, hasNode) => {
        if (of !== 'figure') {
          // Use the generic word "message" here, because a separate dropdown selects the message
          // type.
          const type = t('goal.message');
          return t(`goal.${of}.${name}${hasNode ? '' : '.all'}`, { type });
        }
        const key = `goal.figure.${name}`;
        if (key in conditionEditorTexts) return t(key);
        const workloadKey = `${algorithm.workload?.id}.amount.${name}`;
        return workloadKey in algorithm.presentation.texts.en
          ? t(workloadKey, { ns: getAlgorithmI18nNamespace(algorithm) })
          : t('goal.stranger', { what: name });
      },
      anyone: ({ of, name }) => {
        const key = `goal.who.${of}.${name}`;
        return t(key in conditionEditorTexts ? key : 'goal.who.any');
      },
    }),
    [t, algorithm],
  );
}
