/**
 * A scene's task: instructions, actions, hints, feedback on the attempt and, once solved, why the
 * solution works. The learner can submit any started attempt.
 */
import { Lightbulb } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { SceneDryRun, LessonTask } from '../../../../lessons';
import { openGradingPage } from '../../../state/actions/openGradingPage';
import { isScormPackage } from '../../../lib/detectHosting';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { useComparison } from '../../../state/context/currentMode';
import { useLessonLayout } from '../../../state/context/lessonLayout';
import { FaultButtons } from '../../actions/FaultButtons';
import { Button } from '../../../components/Button';
import { getLessonTaskState } from '../control/sceneProgress';
import { TaskSubmission } from './TaskSubmissionForm';
import { isBuiltInLesson } from '../../../state/stores/lessonProgress';
import { LessonText } from './LessonText';
import { scrollLessonTo } from './PlaySceneButton';
import { isHomework, isVaryingScene } from '../control/sceneDisplayRules';
import { AnswerVerdict } from './AnswerVerdict';
import { useKeptState } from '../../../lib/useKeptState';
import { listTaskHints } from '../../../../lessons/listTaskHints';
import { ActionButton } from '../../actions/ActionButton';
import { AttemptFeedback } from './AttemptFeedback';
import { TaskActionButtons } from './TaskActionButtons';
import type { AttemptProps } from './RetryButton';
import './task.css';

interface Props extends AttemptProps {
  readonly run: SceneDryRun;
  readonly task: LessonTask;
}

/** By task, so that the hints stay for another try. */
const hintCounts = new WeakMap<object, number>();
const openSubmissions = new WeakMap<object, boolean>();

export function LessonSceneTask({ activeLesson, report, run, task }: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const [hintCount, setHintCount] = useKeptState(hintCounts, task, 0);
  const [isSubmitting, setSubmitting] = useKeptState(openSubmissions, run, false);
  useSessionTick();
  const { acts: count = 0 } = getLessonTaskState(app) ?? {};
  const { phase, solved, loaded } = activeLesson;
  const { actions, atMost: most } = task;
  const hints = listTaskHints(task);
  const hasMoreHints = hintCount < hints.length;
  const isDone = phase === 'seen';
  const verdict = report?.verdict;
  const offersActions = actions !== undefined && !isDone && verdict !== 'failed';
  const hint = isDone ? undefined : hints[hintCount - 1];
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
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if ((isDone || verdict !== undefined) && status.current) scrollLessonTo(status.current);
  }, [isDone, verdict]);
  const showNextHint = (): void => {
    flushSync(() => setHintCount(hasMoreHints ? hintCount + 1 : 0));
    if (card.current !== null) scrollLessonTo(card.current);
  };
  return (
    <>
      <div ref={card} className="lesson__task">
        <p dir="auto" className="lesson__ask" id="lesson-task">
          <LessonText text={run.fill(task.text)} />
        </p>
        <p dir="auto" className="task-hint" aria-live="polite" aria-atomic>
          {hint !== undefined && hints.length > 1 && (
            <strong>{t('task.hintPlace', { at: hintCount, of: hints.length })} </strong>
          )}
          {hint !== undefined && <LessonText text={run.fill(hint)} />}
        </p>
        {actions === undefined && layout === 'focused' && comparison === null && (
          <FaultButtons offersRestart isCrashPrimary={namesCrashButton && !hasStarted} />
        )}
        {offersActions && <TaskActionButtons kinds={actions} />}
        {offersActions && hasStarted && <ActionButton action="undo" showLabel />}
        {!isDone && hints.length > 0 && (
          <Button className="lesson__hint" icon={Lightbulb} onPress={showNextHint}>
            {hasMoreHints
              ? t(hintCount === 0 ? 'lesson.hint' : 'task.nextHint')
              : t('task.hideHint')}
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
        {report !== null && <AttemptFeedback report={report} />}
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
