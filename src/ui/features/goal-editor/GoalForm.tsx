/**
 * Edits a goal as a sentence: events, lasting states and metric bounds, joined by "and", "or" and
 * "then". It shows immediately whether the open run meets the goal. An unedited goal is preserved
 * exactly, and every edit yields a valid goal.
 */
import type { ReactNode } from 'react';
import { useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GOALS_MAX } from '../../../lessons/limits';
import type { Goal } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import { useApp } from '../../state/context/app';
import { conditionTexts } from '../../../i18n/en/conditions';
import { addPageTexts } from '../../../i18n/words';
import { begun } from './choices';
import { AddLine, GoalPart, useTooDeep } from './GoalPart';
import type { Joint } from './joined';
import { jointOf, linesOf, withLine } from './joined';
import { Verdict } from './Verdict';
import { WhatPart } from './WhatPart';
import './conditions.css';

addPageTexts(conditionTexts);

export interface GoalFormProps {
  readonly label: string;
  /** Null if no goal has been chosen. */
  readonly goal: Goal | null;
  readonly onChange: (goal: Goal | null) => void;
  /** The position from which the run is evaluated. */
  readonly from: Playhead;
}

export function GoalForm({ label, goal, onChange, from }: GoalFormProps): ReactNode {
  const { session } = useApp();
  const id = useId();
  const form = useRef<HTMLDivElement>(null);
  const [fresh, setFresh] = useState<Goal | null>(null);
  const begin = (): Goal => {
    const line = begun({ of: 'event', name: 'seated' }, null, session);
    setFresh(line);
    return line;
  };
  const change = (next: Goal | null): void => {
    // The focused control may be removed along with its line.
    if (next === null || linesOf(next).length < (goal === null ? 0 : linesOf(goal).length)) {
      form.current?.focus();
    }
    onChange(next);
  };
  return (
    <div ref={form} className="goal" role="group" aria-labelledby={id} tabIndex={-1}>
      <span id={id} className="goal__label">
        {label}
      </span>
      {goal === null ? (
        <WhatPart
          choice={null}
          hasNode={false}
          isNew={false}
          onPick={(choice) => {
            const line = begun(choice, null, session);
            setFresh(line);
            onChange(line);
          }}
        />
      ) : (
        <>
          <GoalPart
            goal={goal}
            level={0}
            fresh={fresh}
            begin={begin}
            onChange={change}
            onAdd={null}
          />
          <AddToAll goal={goal} onAdd={(joint) => onChange(withLine(goal, joint, begin()))} />
          <Verdict goal={goal} from={from} />
        </>
      )}
    </div>
  );
}

interface AddProps {
  readonly goal: Goal;
  readonly onAdd: (joint: Joint) => void;
}

function AddToAll({ goal, onAdd }: AddProps): ReactNode {
  const { t } = useTranslation();
  const tooDeep = useTooDeep(0, goal);
  const tooMany = linesOf(goal).length < GOALS_MAX ? null : t('goal.tooMany', { count: GOALS_MAX });
  const reason = (joint: Joint): string | null => (jointOf(goal) === joint ? tooMany : tooDeep);
  return (
    <AddLine
      label={t('goal.add')}
      reasons={{ all: reason('all'), any: reason('any'), then: reason('then') }}
      onAdd={onAdd}
    />
  );
}
