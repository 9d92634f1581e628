/**
 * A scene's task: instructions, changes used, an optional hint and, once solved, why the solution
 * works. The learner can submit any started attempt.
 */
import { Lightbulb } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { SceneDryRun, LessonTask } from '../../../../lessons';
import { openGradingPage } from '../../../state/actions/openGradingPage';
import { isScormPackage } from '../../../lib/detectHosting';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { useComparison } from '../../../state/context/currentMode';
import { useLessonLayout } from '../../../state/context/lessonLayout';
import { FaultButtons } from '../../actions/FaultButtons';
import { Button } from '../../../components/Button';
import { isAtRunEnd } from '../../../state/player/isAtRunEnd';
import { getTaskEndMessageKey, getLessonTaskState } from '../control/sceneProgress';
import { TaskSubmission } from './TaskSubmissionForm';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { isBuiltInLesson } from '../../../state/stores/lessonProgress';
import { LessonText } from './LessonText';
import { scrollLessonTo } from './PlaySceneButton';
import { isHomework, isVaryingScene } from '../control/sceneDisplayRules';
import { AnswerVerdict } from './AnswerVerdict';
import { useLayoutFlag } from '../../../lib/useLayoutFlag';
import { useKeptState } from '../../../lib/useKeptState';

interface Props {
  readonly activeLesson: ActiveLesson;
  readonly run: SceneDryRun;
  readonly task: LessonTask;
}

const openHints = new WeakMap<object, boolean>();
const openSubmissions = new WeakMap<object, boolean>();

export function LessonSceneTask({ activeLesson, run, task }: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const [isHinted, setHinted] = useKeptState(openHints, run, false);
  const [isSubmitting, setSubmitting] = useKeptState(openSubmissions, run, false);
  useSessionTick();
  useLayoutFlag('task-controls');
  const { acts: count = 0, met = false } = getLessonTaskState(app) ?? {};
  const { phase, solved, loaded } = activeLesson;
  const { hint, atMost: most } = task;
  const isDone = phase === 'seen';
  const isOver = isAtRunEnd(app.session);
  const hasStarted = app.session.commands.some(({ origin }) => origin === 'hand');
  // Treat a teacher's own lesson as an assignment that expects a submitted answer. Built-in lessons
  // are mostly for self-study.
  // Homework and the tasks of a drawn instance cannot be graded from a single run's link.
  const canSubmit = !isScormPackage && !isHomework(activeLesson) && !isVaryingScene(activeLesson);
  const isAssigned = canSubmit && !isBuiltInLesson(activeLesson.id);
  const showsSubmission = isSubmitting || (isDone && isAssigned);
  const submitLabel = t(isDone ? 'answer.submit' : 'answer.unfinished');
  const [layout, comparison] = [useLessonLayout(), useComparison()];
  // In any other task, a primary button would suggest a solution.
  const namesCrashButton = task.text.includes(t('faults.crash'));
  const status = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if ((isDone || met || isHinted || (isOver && hasStarted)) && status.current !== null)
      scrollLessonTo(status.current);
  }, [hasStarted, isDone, isOver, met, isHinted]);
  return (
    <>
      <div className="lesson__task">
        <p dir="auto" className="lesson__ask" id="lesson-task">
          <LessonText text={run.fill(task.text)} />
        </p>
        {layout === 'focused' && comparison === null && (
          <FaultButtons offersRestart isCrashPrimary={namesCrashButton && !hasStarted} />
        )}
        {!isDone && hint !== undefined && (
          <Button
            className="lesson__hint"
            icon={Lightbulb}
            expanded={isHinted}
            onPress={() => setHinted(!isHinted)}
          >
            {t('lesson.hint')}
          </Button>
        )}
      </div>
      {(most !== undefined || count > 0) && (
        <p className="note">
          {t(most === undefined ? 'lesson.acts' : 'lesson.actsOf', { count, most })}
        </p>
      )}
      <div ref={status} role="status">
        {isDone && <AnswerVerdict isCorrect>{t('lesson.done')}</AnswerVerdict>}
        {isDone && solved !== null && (
          <p dir="auto">
            <LessonText text={solved} />
          </p>
        )}
        {!isDone && !met && !isOver && hasStarted && <p>{t('lesson.notYet')}</p>}
        {!isDone && met && <p>{t('lesson.tooMany')}</p>}
        {!isDone && !met && isOver && (
          <p>{t(getTaskEndMessageKey(app.session.ended, most === undefined || count < most))}</p>
        )}
        {isHinted && !isDone && hint !== undefined && (
          <p dir="auto">
            <LessonText text={run.fill(hint)} />
          </p>
        )}
      </div>
      {canSubmit && (hasStarted || isDone) && !showsSubmission && (
        <Button variant="link" onPress={() => setSubmitting(true)}>
          {submitLabel}
        </Button>
      )}
      {showsSubmission && (
        <TaskSubmission task={run.scene.scene.title} lesson={loaded.lesson.title} />
      )}
      {(isAssigned || showsSubmission) && (
        <Button variant="link" className="lesson__teachers" onPress={() => openGradingPage(app)}>
          {t('lesson.answers')}
        </Button>
      )}
    </>
  );
}
