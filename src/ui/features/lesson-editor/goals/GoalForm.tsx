/**
 * Edits a goal as a sentence: events, lasting states and metric bounds, joined by "and", "or" and
 * "then". It shows immediately whether the open run meets the goal. An unedited goal is preserved
 * exactly, and every edit yields a valid goal.
 */
import type { ReactNode } from 'react';
import { useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_SUBGOALS } from '../../../../lessons/limits';
import type { Goal } from '../../../../scenario/types';
import type { Playhead } from '../../../../session/types';
import { useApp } from '../../../state/context/appContext';
import { conditionEditorTexts } from '../../../../i18n/en/teach/conditionEditor';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { createGoalCondition } from './conditionTypes';
import {
  AddConditionButtons,
  GoalConditionTree,
  useGoalDepthLimitMessage,
} from './GoalConditionTree';
import type { GoalOperator } from './goalTreeEdits';
import { getGoalOperator, getSubgoals, appendSubgoal } from './goalTreeEdits';
import { GoalStatus } from './GoalStatus';
import { ConditionTypeSelect } from './ConditionTypeSelect';
import './goalEditor.css';

registerUiTranslations(conditionEditorTexts);

export interface GoalFormProps {
  readonly label: string;
  /** Null if no goal has been chosen. */
  readonly goal: Goal | null;
  readonly onChange: (goal: Goal | null) => void;
  /** The position in the run from which the goal is evaluated. */
  readonly from: Playhead;
}

export function GoalForm({ label, goal, onChange, from }: GoalFormProps): ReactNode {
  const { session } = useApp();
  const id = useId();
  const form = useRef<HTMLDivElement>(null);
  const [newLine, setNewLine] = useState<Goal | null>(null);
  const createLine = (): Goal => {
    const line = createGoalCondition({ of: 'event', name: 'seated' }, null, session);
    setNewLine(line);
    return line;
  };
  const change = (next: Goal | null): void => {
    // Removing a condition may also remove the control that has focus.
    if (
      next === null ||
      getSubgoals(next).length < (goal === null ? 0 : getSubgoals(goal).length)
    ) {
      form.current?.focus();
    }
    onChange(next);
  };
  return (
    <div ref={form} className="stack goal" role="group" aria-labelledby={id} tabIndex={-1}>
      <span id={id} className="strong">
        {label}
      </span>
      {goal === null ? (
        <ConditionTypeSelect
          choice={null}
          hasNode={false}
          isNew={false}
          onPick={(choice) => {
            const line = createGoalCondition(choice, null, session);
            setNewLine(line);
            onChange(line);
          }}
        />
      ) : (
        <>
          <GoalConditionTree
            goal={goal}
            level={0}
            newLine={newLine}
            createLine={createLine}
            onChange={change}
            onAdd={null}
          />
          <AddTopLevelLine
            goal={goal}
            onAdd={(operator) => onChange(appendSubgoal(goal, operator, createLine()))}
          />
          <GoalStatus goal={goal} from={from} />
        </>
      )}
    </div>
  );
}

interface AddProps {
  readonly goal: Goal;
  readonly onAdd: (operator: GoalOperator) => void;
}

function AddTopLevelLine({ goal, onAdd }: AddProps): ReactNode {
  const { t } = useTranslation();
  const tooDeep = useGoalDepthLimitMessage(0, goal);
  const tooMany =
    getSubgoals(goal).length < MAX_SUBGOALS ? null : t('goal.tooMany', { count: MAX_SUBGOALS });
  const reason = (operator: GoalOperator): string | null =>
    getGoalOperator(goal) === operator ? tooMany : tooDeep;
  return (
    <AddConditionButtons
      label={t('goal.add')}
      reasons={{ all: reason('all'), any: reason('any'), then: reason('then') }}
      onAdd={onAdd}
    />
  );
}
