/** The grading dialog: the teacher chooses a lesson, and then grades its homework or its task answers. */
import type { ReactNode } from 'react';
import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { answerGradingTexts } from '../../../i18n/en/answerGrading';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { LoadedLesson } from '../../../lessons';
import { loadBuiltInLesson, readLesson } from '../../../lessons';
import { builtInLessons } from '../../state/catalog/lessons.precomputed';
import { useApp } from '../../state/context/appContext';
import { getLessonAsWritten } from '../../state/stores/lessonStore';
import type { EditedLesson } from '../../state/stores/editedLessonStore';
import { editedLessonStore } from '../../state/stores/editedLessonStore';
import { isKeyWithheld } from '../../state/stores/ownHomework';
import { FileButton } from '../../components/FileInput';
import { Select } from '../../components/Select';
import { formatProblems } from '../../lib/labels/formatProblems';
import type { GradableLesson } from './gradingStore';
import { gradingStore, setLessonToGrade } from './gradingStore';
import { HomeworkGradingForm } from './HomeworkGradingForm';
import { homeworkGradingStore } from './homeworkGradingStore';
import { TaskAnswersForm } from './TaskAnswersForm';
import { readLessonFile } from '../lesson-file/readLessonFile';
import { useAsyncValue } from '../../lib/useAsyncValue';
import './answers.css';
import './homeworkGrading.css';

registerUiTranslations(answerGradingTexts);

const LESSONS_WITH_TASKS: readonly GradableLesson[] = builtInLessons
  .filter(({ scenes }) => scenes.some(({ task }) => task !== null))
  .map(({ id, title }) => ({ id, title, load: () => loadBuiltInLesson(id) }));

function toGradableLesson({ id, title, build }: EditedLesson): GradableLesson {
  const load = async (): Promise<LoadedLesson> => {
    const read = await readLesson(await build(), 'link');
    if (!read.ok) throw new Error(formatProblems(read.problems));
    return read.value;
  };
  return { id, title, load };
}

/**
 * Returns the open lesson, the homework in the editor, the built-in lessons that have a task, and the lesson of the current
 * results.
 */
function useGradableLessons(): readonly GradableLesson[] {
  const { stores } = useApp();
  const activeLesson = useStore(stores.lesson, (state) => state.active);
  const chosen = useStore(gradingStore, (state) => state.lesson);
  const openId = activeLesson?.id ?? '';
  const written = activeLesson && getLessonAsWritten(activeLesson);
  const loaded = activeLesson && isKeyWithheld(activeLesson) ? null : written;
  const open = useMemo(
    () =>
      loaded && {
        id: openId,
        title: loaded.lesson.title,
        load: () => Promise.resolve(loaded),
      },
    [openId, loaded],
  );
  const edited = useStore(editedLessonStore);
  const draft = useMemo(() => (edited?.isHomework ? toGradableLesson(edited) : null), [edited]);
  const all = [open, draft, ...LESSONS_WITH_TASKS, chosen].filter((one) => one !== null);
  return all.filter(({ id }, at) => all.findIndex((one) => one.id === id) === at);
}

/** Returns the lesson once it has loaded, if it is a homework. */
function useHomework(lesson: GradableLesson | undefined): LoadedLesson | null {
  // After a failure the form for task answers stays, and reports it when it loads the lesson again.
  const loaded = useAsyncValue(useCallback(async () => lesson?.load().catch(() => null), [lesson]));
  return loaded?.lesson.mode === 'homework' ? loaded : null;
}

export function GradingDialog(): ReactNode {
  const { t } = useTranslation();
  const lessons = useGradableLessons();
  const known = useStore(gradingStore, (state) => state.lesson);
  const shown = lessons.find((one) => one.id === known?.id) ?? lessons[0];
  const homework = useHomework(shown);
  const hasSubmission = useStore(homeworkGradingStore, ({ text }) => text !== '');
  const [error, setError] = useState('');
  const openLessonFile = async (file: File): Promise<void> => {
    const read = await readLessonFile(file);
    if (!read.ok) {
      const reason = formatProblems(read.problems.slice(0, 3));
      return setError(t('answers.unreadable', { name: file.name, reason }));
    }
    setError('');
    const title = read.value.lesson.title;
    setLessonToGrade(
      { id: `grading ${file.name}`, title, load: () => Promise.resolve(read.value) },
      true,
    );
  };
  return (
    <div className="stack answers">
      {homework === null && (
        <p className="dialog__intro">
          {t(hasSubmission ? 'answers.needsHomework' : 'answers.intro')}
        </p>
      )}
      <div className="row answers__lesson">
        <Select
          label={t(homework === null ? 'answers.lesson' : 'answers.homework')}
          layout="cells"
          value={shown?.id}
          options={lessons.map(({ id, title }) => ({ value: id, label: title }))}
          onChange={(id) => setLessonToGrade(lessons.find((one) => one.id === id) ?? null, true)}
        />
        <FileButton
          label={t(homework === null ? 'answers.openLesson' : 'answers.openHomework')}
          onChoose={([file]) => void openLessonFile(file)}
        />
      </div>
      {error !== '' && <p role="alert">{error}</p>}
      {homework === null ? (
        <TaskAnswersForm lessons={lessons} shown={shown} />
      ) : (
        <HomeworkGradingForm lesson={homework} />
      )}
    </div>
  );
}
