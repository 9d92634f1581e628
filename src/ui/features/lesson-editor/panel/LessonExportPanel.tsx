/** Exports the draft lesson as a file or share link. */
import { Library, ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback, useEffect } from 'react';
import { useStore } from 'zustand';
import type { Lesson } from '../../../../lessons';
import { omitContinuedScenarios } from '../../../../lessons/sceneSteps';
import { downloadText, toFileName } from '../../../lib/download';
import { markOwnHomework } from '../../../state/stores/ownHomework';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { ExportButton } from '../../notices/ExportButton';
import { useDraftCheck, useHandOutProblems } from '../drafts/checkDraft';
import { DraftHomeworkActions } from './DraftHomeworkActions';
import { ProblemList } from '../../../components/ProblemList';
import { getQuestionNumber, sumPoints } from '../drafts/sceneGroupEdits';
import { draftStore } from '../drafts/draftStoreInstance';
import { createStudentsCopy } from '../../../../lessons/studentsCopy';
import { buildLessonDocument } from '../drafts/buildLesson';
import { LessonLinkSection } from '../scene-form/LessonLinkSection';
import { useEditorTexts } from '../scene-form/useEditorTexts';
import { findRevealingScenes, hasUncheckedScenes } from '../drafts/revealingScenes';
import { handOutAsHomework, handOutAsLesson } from '../drafts/answerReview';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import { useApp } from '../../../state/context/appContext';

function saveLesson(lesson: Lesson, reader: 'author' | 'students'): void {
  downloadText(
    `${toFileName(lesson.title)}-${reader}.json`,
    JSON.stringify(omitContinuedScenarios(lesson), null, 2),
  );
  // The students' file is no backup.
  if (reader === 'author') draftStore.markSavedAsFile();
}

const buildCurrentLesson = (): Promise<Lesson> =>
  buildLessonDocument(draftStore.store.getState().draft);

const buildStudentLesson = (): Promise<Lesson> => buildCurrentLesson().then(createStudentsCopy);

function setHomeworkMode(isOn: boolean): void {
  if (isOn) void handOutAsHomework();
  else handOutAsLesson();
}

function RevealWarning({ count }: { readonly count: number }): ReactNode {
  const { t } = useEditorTexts();
  return (
    <div className="callout stack stack--tight scene__warning">
      <p>{t('writing.reveal.warning', { count })}</p>
      <Button variant="outlined" onPress={() => void handOutAsHomework()}>
        {t('writing.check')}
      </Button>
    </div>
  );
}

export function LessonExportPanel({ onBack }: { readonly onBack: () => void }): ReactNode {
  const { t } = useEditorTexts();
  const { modes } = useApp();
  const draft = useStore(draftStore.store, (state) => state.draft);
  const check = useDraftCheck();
  const isHomework = draft.mode === 'homework';
  useEffect(() => {
    if (check?.lesson.mode === 'homework') markOwnHomework(check.lesson);
  }, [check]);
  const scenes = check?.lesson.scenes ?? [];
  const problems = useHandOutProblems(check).map(({ key, problem, hint }) => {
    const scene = draft.scenes.find((one) => one.key === key);
    const number = scene === undefined ? 0 : getQuestionNumber(draft, scene);
    return {
      problem: number === 0 ? problem : `${t('writing.sceneNumber', { number })}: ${problem}`,
      hint,
    };
  });
  const ungraded = scenes.filter(({ ask, task }) => !ask && !task).map(({ title }) => `“${title}”`);
  // A link that is already shown would be out of date.
  const linkKey = `${isHomework} ${draft.title}`;
  const emptyReason = draft.scenes.length === 0 ? t('writing.empty') : null;
  const reason = emptyReason ?? (problems.length > 0 ? t('writing.fixProblems') : null);
  const checked = check?.draft;
  const findRevealing = useCallback(
    async () => (checked?.mode === 'homework' ? findRevealingScenes(checked) : []),
    [checked],
  );
  const revealing = useAsyncValue(findRevealing, true) ?? [];
  const studentReason =
    reason ?? (hasUncheckedScenes(revealing) ? t('writing.reveal.unchecked') : null);
  return (
    <div className="column writing__body">
      <Button icon={ArrowLeft} autoFocus onPress={onBack}>
        {t('writing.back')}
      </Button>
      <ProblemList problems={problems} />
      <div>
        <Checkbox
          label={t('writing.homeworkMode')}
          checked={isHomework}
          onChange={setHomeworkMode}
        />
        <p className="note">{t(isHomework ? 'writing.homeworkHint' : 'writing.opened')}</p>
      </div>
      {revealing.length > 0 && <RevealWarning count={revealing.length} />}
      <section className="column writing__audience">
        <h2>{t('writing.forStudents')}</h2>
        <p className="note">{t('writing.forStudentsHint', { context: draft.mode ?? '' })}</p>
        <LessonLinkSection
          key={linkKey}
          label={t(isHomework ? 'writing.studentLink' : 'writing.link')}
          reason={studentReason}
          lesson={buildStudentLesson}
        />
        <ExportButton
          disabledReason={studentReason}
          label={t('writing.studentFile')}
          save={async () => saveLesson(await buildStudentLesson(), 'students')}
        />
      </section>
      <section className="column writing__audience">
        <h2>{t('writing.forAuthor')}</h2>
        <p className="note">{t('writing.forAuthorHint', { context: draft.mode ?? '' })}</p>
        <ExportButton
          disabledReason={emptyReason}
          label={t('writing.authorFile')}
          save={async () => saveLesson(await buildCurrentLesson(), 'author')}
        />
        <LessonLinkSection
          key={linkKey}
          label={t('writing.authorLink')}
          reason={reason}
          lesson={buildCurrentLesson}
        />
      </section>
      <DraftHomeworkActions reason={reason} />
      {isHomework && check !== null && (
        <p className="note">
          {t('writing.totalPoints', { count: sumPoints(scenes) })}{' '}
          {ungraded.length > 0 && t('writing.ungradedScenes', { titles: ungraded.join(', ') })}
        </p>
      )}
      <Button icon={Library} onPress={() => void modes.showPage('teach')}>
        {t('writing.others')}
      </Button>
    </div>
  );
}
