/**
 * A scene's task: instructions, changes used, an optional hint and, once solved, why the solution
 * works. The learner can submit any started attempt.
 */
import { Check, Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { SceneDryRun, Task } from '../../../lessons';
import { pageStore } from '../../state/stores/pageStore';
import { useApp, useSessionTick } from '../../state/context/app';
import { Button } from '../../components/Button';
import { isAtRunEnd } from '../../state/player/runEnd';
import { getTaskEndMessageKey, getTaskState } from './lessonController';
import { TaskSubmission } from './TaskSubmission';
import type { ActiveLesson } from '../../state/stores/lessonStore';
import { LessonText } from './LessonText';

interface Props {
  readonly standing: ActiveLesson;
  readonly run: SceneDryRun;
  readonly task: Task;
}

export function SceneTask({ standing, run, task }: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const [isHinted, setHinted] = useState(false);
  const [isSubmitting, setSubmitting] = useState(false);
  useSessionTick();
  const { acts: count = 0, met = false } = getTaskState(app) ?? {};
  const { phase, solved, loaded } = standing;
  const { hint, atMost: most } = task;
  const isDone = phase === 'seen';
  const isOver = isAtRunEnd(app.session);
  const hasStarted = app.session.commands.some(({ origin }) => origin === 'hand');
  return (
    <>
      <p dir="auto" className="lesson__ask" id="lesson-ask" data-task>
        <LessonText text={run.fill(task.text)} />
      </p>
      {(most !== undefined || count > 0) && (
        <p className="lesson__quiet">
          {t(most === undefined ? 'lesson.acts' : 'lesson.actsOf', { count, most })}
        </p>
      )}
      <div role="status">
        {isDone && (
          <p className="lesson__verdict" data-right>
            <Check size={20} aria-hidden />
            {t('lesson.done')}
          </p>
        )}
        {isDone && solved !== null && (
          <p dir="auto">
            <LessonText text={solved} />
          </p>
        )}
        {!isDone && met && <p>{t('lesson.tooMany')}</p>}
        {!isDone && !met && isOver && (
          <p>{t(getTaskEndMessageKey(app.session.ended, most === undefined || count < most))}</p>
        )}
        {isHinted && hint !== undefined && (
          <p dir="auto">
            <LessonText text={run.fill(hint)} />
          </p>
        )}
      </div>
      {!isDone && (
        <div className="lesson__row">
          {!isOver && <PlayOrPause />}
          {hint !== undefined && !isHinted && (
            <Button
              className="button--outlined"
              label={t('lesson.hint')}
              onPress={() => setHinted(true)}
            >
              {t('lesson.hint')}
            </Button>
          )}
          {hasStarted && !isSubmitting && (
            <Button
              className="button--outlined"
              label={t('answer.unfinished')}
              onPress={() => setSubmitting(true)}
            >
              {t('answer.unfinished')}
            </Button>
          )}
        </div>
      )}
      {(isSubmitting || isDone) && (
        <TaskSubmission task={run.scene.scene.title} lesson={loaded.lesson.title} />
      )}
      <Button
        className="lesson__see lesson__teachers"
        label={t('lesson.answers')}
        onPress={() => pageStore.setState({ dialog: 'answers' })}
      >
        {t('lesson.answers')}
      </Button>
    </>
  );
}

/** Repeated beside the task, because on a phone the playback bar is far away. */
function PlayOrPause(): ReactNode {
  const { stores, controls } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const label = t(playing ? 'lesson.pause' : 'lesson.play');
  return (
    <Button
      className="button--outlined"
      icon={playing ? Pause : Play}
      iconSize={18}
      label={label}
      onPress={() => controls.toggle()}
    >
      {label}
    </Button>
  );
}
