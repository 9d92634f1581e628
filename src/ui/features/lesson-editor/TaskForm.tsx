/** Edits a scene's task: its instructions, its goal and the number of changes allowed. */
import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Task } from '../../../lessons';
import { ABOUT_POINTS_MAX } from '../../../scenario/limits';
import { judgeGoal } from '../../../session/goals';
import { Press } from '../../components/Press';
import { removeExercise } from './edits';
import { changeScene, desk } from './ourDesk';
import { Field } from './Field';
import { GoalPlace } from './GoalPlace';
import type { Seen } from './useAhead';
import { isPlayed } from './useAhead';

const MOST = [1, 2, 3, 4, 5, 10] as const;

interface Props {
  readonly scene: string;
  readonly task: Task;
  readonly seen: Seen | null;
}

export function TaskForm({ scene, task, seen }: Props): ReactNode {
  const { t } = useTranslation();
  const { text, goal, atMost, hint = '', done = '' } = task;
  const isSolved = useMemo(() => {
    if (!isPlayed(seen)) return false;
    return judgeGoal(seen.run, goal, seen.from, seen.until ?? seen.run.frontier).met;
  }, [seen, goal]);
  const change = (next: Partial<Task>, isTyped = false): void =>
    changeScene(scene, { task: { ...task, ...next } }, isTyped ? 'task' : undefined);
  return (
    <section className="writing__ask">
      <Field
        label={t('writing.taskText')}
        value={text}
        most={ABOUT_POINTS_MAX}
        onType={(words) => change({ text: words }, true)}
      />
      <GoalPlace
        scene={scene}
        label={t('writing.goal')}
        goal={goal}
        seen={seen}
        onChange={(next) => change({ goal: next })}
      />
      {isSolved && (
        <p className="writing__wrong" role="status">
          {t('writing.solvesItself')}
        </p>
      )}
      <label className="writing__label writing__most">
        {t('writing.atMost')}
        <select
          className="field"
          value={atMost ?? ''}
          onChange={({ target }) => {
            const { atMost: _, ...rest } = task;
            const most = Number(target.value);
            changeScene(scene, { task: most === 0 ? rest : { ...rest, atMost: most } });
          }}
        >
          <option value="">{t('writing.anyNumber')}</option>
          {[...new Set([...MOST, ...(atMost === undefined ? [] : [atMost])])].map((count) => (
            <option key={count} value={count}>
              {count}
            </option>
          ))}
        </select>
      </label>
      <Field
        label={t('writing.hint')}
        value={hint}
        most={ABOUT_POINTS_MAX}
        onType={(words) => change({ hint: words }, true)}
      />
      <Field
        label={t('writing.because')}
        value={done}
        most={ABOUT_POINTS_MAX}
        onType={(words) => change({ done: words }, true)}
      />
      <Press
        className="writing__quiet"
        label={t('writing.removeTask')}
        icon={Trash2}
        iconSize={16}
        onPress={() => desk.change(removeExercise(scene, 'task'))}
      >
        {t('writing.removeTask')}
      </Press>
    </section>
  );
}
