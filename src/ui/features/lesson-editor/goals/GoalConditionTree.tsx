/** Renders any goal recursively: a single condition, a combination of conditions, or a negation. */
import { Ellipsis, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_SUBGOALS, MAX_GOAL_DEPTH } from '../../../../lessons/limits';
import type { Goal } from '../../../../scenario/types';
import { Button } from '../../../components/Button';
import { Select } from '../../../components/forms/Select';
import type { GoalOperator, SingleConditionGoal } from './goalTreeEdits';
import {
  GOAL_OPERATORS,
  getGoalDepth,
  combineGoals,
  getGoalOperator,
  getSubgoals,
  replaceSubgoal,
  insertSubgoalAfter,
} from './goalTreeEdits';
import { ConditionSentence } from './ConditionSentence';

export interface GoalConditionTreeProps {
  readonly goal: Goal;
  /** Nesting depth, which is 0 at the top level. */
  readonly level: number;
  /** The condition that was just added, which receives focus. */
  readonly newLine: Goal | null;
  /** Creates a default condition. */
  readonly createLine: () => Goal;
  /** Called with null when the goal is removed. */
  readonly onChange: (goal: Goal | null) => void;
  /**
   * Adds a new condition, combined with only this goal by the given operator. Null if no condition
   * can be added here.
   */
  readonly onAdd: ((operator: GoalOperator) => void) | null;
  /** True if the parent negates this goal. */
  readonly isNegated?: boolean;
  readonly onNegate?: () => void;
}

/** Returns the message to show if one more level would exceed the nesting limit, or null. */
export function useGoalDepthLimitMessage(level: number, goal: Goal): string | null {
  const { t } = useTranslation();
  return level + getGoalDepth(goal) < MAX_GOAL_DEPTH ? null : t('goal.tooDeep');
}

export function GoalConditionTree(props: GoalConditionTreeProps): ReactNode {
  const { goal, level, onChange, isNegated = false, onNegate } = props;
  const { t } = useTranslation();
  if ('not' in goal) {
    return (
      <div className="stack stack--tight indented">
        <strong>{t('goal.not')}</strong>
        <GoalConditionTree
          {...props}
          goal={goal.not}
          level={level + 1}
          onChange={(next) => onChange(next && { not: next })}
          isNegated
          onNegate={() => onChange(goal.not)}
        />
      </div>
    );
  }
  const negate = onNegate ?? ((): void => onChange({ not: goal }));
  if (getGoalOperator(goal) !== null) {
    return (
      <div className={level > 0 ? 'stack indented' : 'stack'}>
        <GoalLines {...props} />
        <div className="row goal__tail">
          {isNegated && <NegateButton isNegated reason={null} onNegate={negate} />}
          {level > 0 && (
            <Button variant="outlined" onPress={() => onChange(null)}>
              {t('goal.removeAll')}
            </Button>
          )}
        </div>
      </div>
    );
  }
  return (
    <ConditionRow
      {...props}
      goal={goal as SingleConditionGoal}
      isNegated={isNegated}
      onNegate={negate}
    />
  );
}

interface NegateButtonProps {
  readonly isNegated: boolean;
  readonly reason: string | null;
  readonly onNegate: () => void;
}

function NegateButton({ isNegated, reason, onNegate }: NegateButtonProps): ReactNode {
  const { t } = useTranslation();
  const label = t(isNegated ? 'goal.turn.back' : 'goal.turn');
  return (
    <Button variant="outlined" disabledReason={reason} onPress={onNegate}>
      {label}
    </Button>
  );
}

type ConditionRowProps = GoalConditionTreeProps & {
  readonly goal: SingleConditionGoal;
  readonly isNegated: boolean;
  readonly onNegate: () => void;
};

/** One condition, with a button that reveals more actions. */
function ConditionRow(props: ConditionRowProps): ReactNode {
  const { goal, level, newLine, onAdd, isNegated, onNegate, onChange } = props;
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const tooDeep = useGoalDepthLimitMessage(level, goal);
  return (
    <div className="goal__line">
      <div className="row row--tight">
        <ConditionSentence goal={goal} isNew={goal === newLine} onChange={onChange} />
      </div>
      <div>
        <Button
          label={t('goal.more')}
          icon={Ellipsis}
          iconSize={18}
          expanded={isOpen}
          onPress={() => setOpen(!isOpen)}
        />
        <Button label={t('goal.remove')} icon={X} iconSize={18} onPress={() => onChange(null)} />
      </div>
      {isOpen && (
        <div className="row goal__tail">
          <NegateButton
            isNegated={isNegated}
            reason={isNegated ? null : tooDeep}
            onNegate={() => {
              setOpen(false);
              onNegate();
            }}
          />
          {onAdd !== null && (
            <AddConditionButtons
              label={t('goal.addHere')}
              reasons={{ all: tooDeep, any: tooDeep, then: tooDeep }}
              onAdd={(operator) => {
                setOpen(false);
                onAdd(operator);
              }}
            />
          )}
        </div>
      )}
    </div>
  );
}

interface AddProps {
  readonly label: string;
  /** For each operator, why it is disabled, or null if it is available. */
  readonly reasons: Readonly<Record<GoalOperator, string | null>>;
  readonly onAdd: (operator: GoalOperator) => void;
}

/** Buttons that add a condition with "and", "or" or "then". */
export function AddConditionButtons({ label, reasons, onAdd }: AddProps): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="row row--tight muted" role="group" aria-label={label}>
      <span aria-hidden>{label}</span>
      {GOAL_OPERATORS.map((operator) => (
        <Button
          key={operator}
          variant="outlined"
          disabledReason={reasons[operator]}
          onPress={() => onAdd(operator)}
        >
          {t(`goal.add.${operator}`)}
        </Button>
      ))}
    </div>
  );
}

/**
 * Renders a list of conditions joined by one operator. Only the first occurrence of the operator is
 * editable.
 */
function GoalLines(props: GoalConditionTreeProps): ReactNode {
  const { goal, level, newLine, createLine, onChange } = props;
  const { t } = useTranslation();
  const [removed, setRemoved] = useState(0);
  const operator = getGoalOperator(goal) ?? 'all';
  const lines = getSubgoals(goal);
  return (
    <ol className="stack goal__lines">
      {lines.map((line, at) => (
        <li
          className="stack stack--start"
          key={`${removed} ${at}`}
          aria-label={t('goal.line', { number: at + 1 })}
        >
          {at === 1 && (
            <Select
              label={t('goal.joint')}
              hideLabel
              value={operator}
              options={GOAL_OPERATORS.map((one) => ({ value: one, label: t(`goal.joint.${one}`) }))}
              onChange={(next) => onChange(combineGoals(next, lines))}
            />
          )}
          {at > 1 && <strong>{t(`goal.joint.${operator}`)}</strong>}
          <GoalConditionTree
            newLine={newLine}
            createLine={createLine}
            goal={line}
            level={level + 1}
            onChange={(next) => {
              if (next === null) setRemoved(removed + 1);
              onChange(replaceSubgoal(goal, at, next));
            }}
            onAdd={
              lines.length < MAX_SUBGOALS
                ? (how) => onChange(insertSubgoalAfter(goal, at, how, createLine()))
                : null
            }
          />
        </li>
      ))}
    </ol>
  );
}
