/**
 * Suggests questions and tasks generated from a scene's run, each of which can be added with one
 * click.
 */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Press } from '../../components/Press';
import type { SceneChange } from './edits';
import { addExercise } from './edits';
import { desk } from './ourDesk';
import type { Say } from './ready';
import { describeNewLeader, readyQuestions, readyTasks } from './ready';
import type { Seen } from './useAhead';
import { isPlayed } from './useAhead';

/** Number of questions shown before the list is expanded. */
const FEW = 3;

interface Props {
  readonly scene: string;
  readonly seen: Seen | null;
}

export function Choices({ scene, seen }: Props): ReactNode {
  const { t } = useTranslation();
  const [all, setAll] = useState(false);
  const ready = useMemo(() => {
    if (!isPlayed(seen)) return null;
    const say: Say = (key, values = {}) => t(key, values);
    return {
      questions: readyQuestions(seen, say),
      tasks: readyTasks(seen, say),
      goal: describeNewLeader(seen),
    };
  }, [seen, t]);
  if (ready === null) return null;
  const questions = all ? ready.questions : ready.questions.slice(0, FEW);
  const tasks = all ? ready.tasks : ready.tasks.slice(0, 1);
  const add = (change: SceneChange): void => desk.change(addExercise(scene, change));
  const option = { text: '', right: ready.goal, because: '' };
  const other = { text: '', right: { not: ready.goal }, because: '' };
  return (
    <>
      <div className="writing__ready" role="group" aria-labelledby={`${scene}-ask`}>
        <p className="writing__label" id={`${scene}-ask`}>
          {t('writing.ask')}
        </p>
        {questions.map(({ id, ask, until }) => (
          <Press
            key={id}
            className="button--outlined"
            label={ask.text}
            onPress={() => add({ ask, ...(until && { until }) })}
          >
            {ask.text}
          </Press>
        ))}
        {all && (
          <Press
            className="button--outlined"
            label={t('writing.own')}
            onPress={() => add({ ask: { text: '', options: [option, other] } })}
          >
            {t('writing.own')}
          </Press>
        )}
      </div>
      <div className="writing__ready" role="group" aria-labelledby={`${scene}-task`}>
        <p className="writing__label" id={`${scene}-task`}>
          {t('writing.task')}
        </p>
        {tasks.map(({ id, task }) => (
          <Press
            key={id}
            className="button--outlined"
            label={task.text}
            onPress={() => add({ task, until: undefined })}
          >
            {task.text}
          </Press>
        ))}
        {all && (
          <Press
            className="button--outlined"
            label={t('writing.ownTask')}
            onPress={() => add({ task: { text: '', goal: ready.goal }, until: undefined })}
          >
            {t('writing.ownTask')}
          </Press>
        )}
        {!all && (
          <Press
            className="writing__quiet"
            label={t('writing.more')}
            expanded={false}
            onPress={() => setAll(true)}
          >
            {t('writing.more')}
          </Press>
        )}
      </div>
    </>
  );
}
