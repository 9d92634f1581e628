/** Plays homework: the student's ID, the scenes without feedback, and the submission. */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { homeworkPlayerTexts } from '../../../../i18n/en/learn/homeworkPlayer';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { Button } from '../../../components/Button';
import { hasTemporaryStorage, isScormPackage } from '../../../lib/detectHosting';
import { useApp, useGuide } from '../../../state/context/appContext';
import { findSavedWork, homeworkStore, saveWork } from '../../../state/stores/homeworkStore';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { AnswerField } from '../../../features/lesson/player/AnswerField';
import {
  goToLessonScene,
  goToPreviousScene,
} from '../../../features/lesson/control/lessonController';
import { exitLesson } from '../../../features/lesson/control/lessonMode';
import type { AttemptProps } from '../../../features/lesson/player/RetryButton';
import { RetryButton } from '../../../features/lesson/player/RetryButton';
import { useAttemptReport } from '../../../features/lesson/player/useAttemptReport';
import { LessonHeader } from '../../../features/lesson/player/LessonHeader';
import { fillsPage } from '../../../features/lesson/control/sceneLayout';
import { ExploreButton } from '../../../features/lesson/player/ExploreControl';
import { LessonText } from '../../../features/lesson/player/LessonText';
import type { QuestionProps } from '../../../features/lesson/player/SceneBody';
import { SceneBody } from '../../../features/lesson/player/SceneBody';
import {
  isPuzzleScene,
  isRunWithheld,
  isStillPicture,
  isStudentHomework,
} from '../../../features/lesson/control/sceneDisplayRules';
import {
  useFocusOnNext,
  useLessonProgress,
} from '../../../features/lesson/player/useLessonEffects';
import { PuzzleCard } from '../../../features/lesson/puzzle/PuzzleCard';
import { SkipToMoves } from '../../../features/lesson/puzzle/SkipToMoves';
import { StudentIdScreen } from './StudentIdScreen';
import { InstructorTools } from './InstructorTools';
import { SubmissionScreen } from './SubmissionScreen';
import {
  useIdOnReturn,
  useNoPresentation,
  useSavedPosition,
  useSavedWork,
  useWithheldRun,
} from './useHomeworkEffects';
import { getLessonStore } from '../../../state/stores/lessonStore';
import './homework.css';

registerUiTranslations(homeworkPlayerTexts);

interface Props {
  readonly activeLesson: ActiveLesson;
}

export function HomeworkPlayer({ activeLesson }: Props): ReactNode {
  const { t } = useTranslation();
  const store = getLessonStore(useApp());
  const isChangingId = useStore(store, (state) => state.isChangingId === true);
  const setChangingId = (isOn: boolean): void => store.setState({ isChangingId: isOn });
  useEffect(() => () => store.setState({ isChangingId: false }), [store]);
  const { loaded, at, instance, isNarrated = false } = activeLesson;
  const scene = loaded.lesson.scenes[at];
  const asksForId = instance?.key === null || isChangingId;
  const isFullPage = asksForId || fillsPage(activeLesson);
  const isWithheld = useGuide(({ withholdsRun }) => withholdsRun === true) || isFullPage;
  const root = useFocusOnNext(activeLesson);
  const report = useAttemptReport(activeLesson);
  useLessonProgress();
  useSavedWork(activeLesson, report?.verdict === 'willSolve' ? report.ahead : null);
  useSavedPosition(activeLesson);
  useIdOnReturn();
  useWithheldRun(isWithheld);
  useNoPresentation(isStudentHomework(activeLesson));
  return (
    <div
      ref={root}
      className="lesson homework"
      role="group"
      aria-labelledby="lesson-title"
      tabIndex={-1}
      data-terms
      data-full-page={isFullPage}
    >
      <InstructorTools activeLesson={activeLesson} asksForId={asksForId} />
      {asksForId ? (
        <StudentIdScreen
          key={instance?.key}
          activeLesson={activeLesson}
          onDone={() => setChangingId(false)}
        />
      ) : (
        <>
          {isPuzzleScene(activeLesson) && <SkipToMoves phase={activeLesson.phase} />}
          <LessonHeader activeLesson={activeLesson} endTitle={t('student.review')}>
            <StudentStatus activeLesson={activeLesson} onChange={() => setChangingId(true)} />
          </LessonHeader>
          {isPuzzleScene(activeLesson) ? (
            <PuzzleCard
              activeLesson={activeLesson}
              Question={HomeworkQuestion}
              notice={<StorageWarning />}
            >
              <NextButton
                activeLesson={activeLesson}
                isMain={activeLesson.phase === 'seen'}
                isShort
              />
            </PuzzleCard>
          ) : (
            <>
              <div className="lesson__live" aria-live={isNarrated ? 'polite' : undefined}>
                <div
                  key={`${at} ${instance?.key}`}
                  className="lesson__body"
                  tabIndex={scene?.rules && 0}
                  data-scrolls
                >
                  <StorageWarning />
                  {scene === undefined ? (
                    <SubmissionScreen activeLesson={activeLesson} />
                  ) : (
                    <SceneBody
                      activeLesson={activeLesson}
                      report={report}
                      Question={HomeworkQuestion}
                    />
                  )}
                  {!isWithheld && <ExploreButton />}
                </div>
              </div>
              <Navigation activeLesson={activeLesson} report={report} />
            </>
          )}
        </>
      )}
    </div>
  );
}

function StudentStatus({
  activeLesson,
  onChange,
}: Props & { readonly onChange: () => void }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  if (!isStudentHomework(activeLesson)) {
    return (
      <p className="lesson__status">
        <span>{t('student.preview')}</span>
        <Button variant="link" onPress={() => exitLesson(app)}>
          {t('student.endPreview')}
        </Button>
      </p>
    );
  }
  return (
    <p className="lesson__status">
      <span>{t('student.current', { id: activeLesson.instance?.key })}</span>
      {!isScormPackage && (
        <Button variant="link" onPress={onChange}>
          {t('student.change')}
        </Button>
      )}
    </p>
  );
}

function StorageWarning(): ReactNode {
  const { t } = useTranslation();
  const isUnsaved = useStore(homeworkStore, (state) => state.isUnsaved);
  return isUnsaved && <p className="callout strong">{t('student.unsaved')}</p>;
}

function HomeworkQuestion({ activeLesson, run, ask }: QuestionProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const state = useStore(homeworkStore);
  const scene = activeLesson.loaded.scenes[activeLesson.at];
  if (scene === undefined) return null;
  const { response = null } = findSavedWork(scene, state);
  const isSaved = response !== null && state.stored !== null && !state.isUnsaved;
  return (
    <form
      className="answer-form answer-form--with-question"
      onSubmit={(event) => {
        event.preventDefault();
        goToLessonScene(app, activeLesson.at + 1);
      }}
    >
      <p dir="auto" className="lesson__ask" id="lesson-ask">
        <LessonText text={run.fill(ask.text)} />{' '}
        <span className="muted homework__points">
          ({t('student.points', { count: ask.points ?? 1 })})
        </span>
      </p>
      <AnswerField
        run={run}
        ask={ask}
        value={response}
        onChange={(value) => saveWork(scene, { response: value ?? undefined })}
      />
      <p className="note">
        {isSaved &&
          !isScormPackage &&
          t(hasTemporaryStorage() ? 'storage.temporary' : 'student.saved')}
      </p>
    </form>
  );
}

function Navigation({ activeLesson, report }: AttemptProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { at, loaded, isNarrated } = activeLesson;
  const scene = loaded.scenes[at];
  const end = loaded.scenes.length;
  const canReplay = isNarrated && !isStillPicture(activeLesson) && !isRunWithheld(activeLesson);
  const offersRetry = canReplay || scene?.scene.task !== undefined;
  return (
    <footer className="lesson__ways">
      {at > 0 && (
        <Button icon={ArrowLeft} onPress={() => goToPreviousScene(app)}>
          {t('lesson.back')}
        </Button>
      )}
      {offersRetry && <RetryButton activeLesson={activeLesson} report={report} />}
      {scene !== undefined && (
        <span className="lesson__on">
          {at < end - 1 && (
            <Button label={t('student.review')} onPress={() => goToLessonScene(app, end)}>
              {t('student.reviewShort')}
            </Button>
          )}
          <NextButton
            activeLesson={activeLesson}
            isMain={report?.verdict !== 'failed'}
            isShort={offersRetry}
          />
        </span>
      )}
    </footer>
  );
}

/** A narrow panel has no room for both Retry and the long label. */
function NextButton({
  activeLesson: { at, loaded },
  isMain,
  isShort,
}: Props & { readonly isMain: boolean; readonly isShort: boolean }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const reviewKey = isShort ? 'student.reviewShort' : 'student.review';
  return (
    <Button variant={isMain ? 'primary' : 'outlined'} onPress={() => goToLessonScene(app, at + 1)}>
      {t(at === loaded.scenes.length - 1 ? reviewKey : 'lesson.next')}
    </Button>
  );
}
