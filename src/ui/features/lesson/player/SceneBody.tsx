/** The text of a lesson scene, with its givens, its question and its task. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { LessonQuestion, SceneDryRun } from '../../../../lessons';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { LessonText } from './LessonText';
import { PlaySceneButton } from './PlaySceneButton';
import {
  compareWithPreviousScene,
  isRunWithheld,
  isSheetShown,
  needsGivens,
} from '../control/sceneDisplayRules';
import { SceneFigure, SceneGivens } from './SceneGivens';
import { LessonSceneTask } from './SceneTask';

export interface QuestionProps {
  readonly activeLesson: ActiveLesson;
  readonly run: SceneDryRun;
  readonly ask: LessonQuestion;
}

interface Props {
  readonly activeLesson: ActiveLesson;
  readonly Question: (props: QuestionProps) => ReactNode;
}

export function SceneBody({ activeLesson, Question }: Props): ReactNode {
  const { t } = useTranslation();
  const { phase, run } = activeLesson;
  if (phase === 'failed') {
    return (
      <p role="alert">
        {t('lesson.failed')} {run?.missing?.why}
      </p>
    );
  }
  // CSS delays this loading message, because a lesson scene usually opens instantly.
  if (run === null || phase === 'opens')
    return <p className="lesson__wait">{t('lesson.opening')}</p>;
  const { say, ask, task } = run.scene.scene;
  const hasSheet = isSheetShown(activeLesson);
  const introduction = say !== undefined && (
    <p dir="auto" id="lesson-say">
      <LessonText text={run.fill(say)} />
    </p>
  );
  const givens = needsGivens(activeLesson) && (
    <SceneGivens scene={run.scene} hasFigure={hasSheet} />
  );
  const question = ask !== undefined && (
    <Question activeLesson={activeLesson} run={run} ask={ask} />
  );
  if (hasSheet && givens !== false) {
    const cluster = compareWithPreviousScene(activeLesson);
    return (
      <div className="exercise-sheet">
        <div>
          {cluster !== null && (
            <p className="exercise-sheet__cluster" data-cluster={cluster}>
              {t(`lesson.cluster.${cluster}`)}
            </p>
          )}
          {introduction}
          <SceneFigure scene={run.scene} />
        </div>
        <div>{question}</div>
        <div className="exercise-sheet__givens">{givens}</div>
      </div>
    );
  }
  const isOnlyWatched = ask === undefined && task === undefined && !isRunWithheld(activeLesson);
  return (
    <>
      {introduction}
      {givens}
      {question}
      {task !== undefined && <LessonSceneTask activeLesson={activeLesson} run={run} task={task} />}
      {isOnlyWatched && <WatchPrompt activeLesson={activeLesson} />}
    </>
  );
}

/** The Play button for a lesson scene that has no question or task. */
function WatchPrompt({
  activeLesson: { phase },
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const { t } = useTranslation();
  if (phase === 'seen') return null;
  return <PlaySceneButton label={t(phase === 'stands' ? 'lesson.play' : 'lesson.goOn')} />;
}
