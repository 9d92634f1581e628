/** Renders any goal recursively: a single condition, a combination of conditions, or a negation. */
import { Ellipsis, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GOALS_MAX, GOAL_DEPTH_MAX } from '../../../lessons/limits';
import type { Goal } from '../../../scenario/types';
import { Press } from '../../components/Press';
import type { Joint, Plain } from './joined';
import { JOINTS, depthOf, joined, jointOf, linesOf, withChanged, withLineAfter } from './joined';
import { Pick } from './Pick';
import { PlainLine } from './PlainLine';

export interface PartProps {
  readonly goal: Goal;
  /** Nesting depth, which is 0 at the top level. */
  readonly level: number;
  /** The condition that was just added, which receives focus. */
  readonly fresh: Goal | null;
  /** Creates a default condition. */
  readonly begin: () => Goal;
  /** Called with null when the goal is removed. */
  readonly onChange: (goal: Goal | null) => void;
  /** Adds a condition combined with only this one. Null if that is not possible here. */
  readonly onAdd: ((joint: Joint) => void) | null;
  /** True if the parent negates this goal. */
  readonly turned?: boolean;
  readonly onTurn?: () => void;
}

/** Returns the message to show if one more level would exceed the nesting limit, or null. */
export function useTooDeep(level: number, goal: Goal): string | null {
  const { t } = useTranslation();
  return level + depthOf(goal) < GOAL_DEPTH_MAX ? null : t('goal.tooDeep');
}

export function GoalPart(props: PartProps): ReactNode {
  const { goal, level, onChange, turned = false, onTurn } = props;
  const { t } = useTranslation();
  if ('not' in goal) {
    return (
      <div className="goal__turned">
        <strong>{t('goal.not')}</strong>
        <GoalPart
          {...props}
          goal={goal.not}
          level={level + 1}
          onChange={(next) => onChange(next && { not: next })}
          turned
          onTurn={() => onChange(goal.not)}
        />
      </div>
    );
  }
  const turn = onTurn ?? ((): void => onChange({ not: goal }));
  if (jointOf(goal) !== null) {
    return (
      <div className="goal__joined">
        <GoalLines {...props} />
        <div className="goal__tail">
          {turned && <Turn turned reason={null} onTurn={turn} />}
          {level > 0 && (
            <Press
              className="button--outlined"
              label={t('goal.removeAll')}
              onPress={() => onChange(null)}
            >
              {t('goal.removeAll')}
            </Press>
          )}
        </div>
      </div>
    );
  }
  return <Line {...props} goal={goal as Plain} turned={turned} onTurn={turn} />;
}

interface TurnProps {
  readonly turned: boolean;
  readonly reason: string | null;
  readonly onTurn: () => void;
}

function Turn({ turned, reason, onTurn }: TurnProps): ReactNode {
  const { t } = useTranslation();
  const label = t(turned ? 'goal.turn.back' : 'goal.turn');
  return (
    <Press className="button--outlined" label={label} reason={reason} onPress={onTurn}>
      {label}
    </Press>
  );
}

type LineProps = PartProps & {
  readonly goal: Plain;
  readonly turned: boolean;
  readonly onTurn: () => void;
};

/** One condition, with a button that reveals more actions. */
function Line(props: LineProps): ReactNode {
  const { goal, level, fresh, onAdd, turned, onTurn, onChange } = props;
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const tooDeep = useTooDeep(level, goal);
  return (
    <div className="goal__line">
      <div className="goal__sentence">
        <PlainLine goal={goal} isNew={goal === fresh} onChange={onChange} />
      </div>
      <div className="goal__ways">
        <Press
          label={t('goal.more')}
          icon={Ellipsis}
          iconSize={18}
          expanded={isOpen}
          onPress={() => setOpen(!isOpen)}
        />
        <Press label={t('goal.remove')} icon={X} iconSize={18} onPress={() => onChange(null)} />
      </div>
      {isOpen && (
        <div className="goal__tail">
          <Turn
            turned={turned}
            reason={turned ? null : tooDeep}
            onTurn={() => {
              setOpen(false);
              onTurn();
            }}
          />
          {onAdd !== null && (
            <AddLine
              label={t('goal.addHere')}
              reasons={{ all: tooDeep, any: tooDeep, then: tooDeep }}
              onAdd={(joint) => {
                setOpen(false);
                onAdd(joint);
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
  readonly reasons: Readonly<Record<Joint, string | null>>;
  readonly onAdd: (joint: Joint) => void;
}

/** Buttons that add a condition with "and", "or" or "then". */
export function AddLine({ label, reasons, onAdd }: AddProps): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="goal__add" role="group" aria-label={label}>
      <span aria-hidden>{label}</span>
      {JOINTS.map((joint) => (
        <Press
          key={joint}
          className="button--outlined"
          label={t(`goal.add.${joint}`)}
          reason={reasons[joint]}
          onPress={() => onAdd(joint)}
        >
          {t(`goal.add.${joint}`)}
        </Press>
      ))}
    </div>
  );
}

/**
 * Conditions separated by an operator. The first operator is editable, and the others mirror it.
 */
function GoalLines(props: PartProps): ReactNode {
  const { goal, level, begin, onChange } = props;
  const { t } = useTranslation();
  const [removed, setRemoved] = useState(0);
  const joint = jointOf(goal) ?? 'all';
  const lines = linesOf(goal);
  const rejoin = (next: string): void => {
    const chosen = JOINTS.find((one) => one === next);
    if (chosen !== undefined) onChange(joined(chosen, lines));
  };
  return (
    <ol className="goal__lines">
      {lines.map((line, at) => (
        <li key={`${removed} ${at}`} aria-label={t('goal.line', { number: at + 1 })}>
          {at === 1 && (
            <Pick
              label={t('goal.joint')}
              value={joint}
              of={JOINTS.map((one) => ({ value: one, words: t(`goal.joint.${one}`) }))}
              onPick={rejoin}
            />
          )}
          {at > 1 && <strong className="goal__joint">{t(`goal.joint.${joint}`)}</strong>}
          <GoalPart
            {...props}
            goal={line}
            level={level + 1}
            onChange={(next) => {
              if (next === null) setRemoved(removed + 1);
              onChange(withChanged(goal, at, next));
            }}
            onAdd={
              lines.length < GOALS_MAX
                ? (how) => onChange(withLineAfter(goal, at, how, begin()))
                : null
            }
          />
        </li>
      ))}
    </ol>
  );
}
