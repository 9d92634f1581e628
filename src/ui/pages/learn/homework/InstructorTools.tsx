/** Lets the author of the open homework print, export and grade it. Students are not offered this. */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Lesson, LoadedLesson } from '../../../../lessons';
import { listEarlyEnds } from '../../../../lessons/earlyEnds';
import { formatProblems } from '../../../lib/labels/formatProblems';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import {
  getHomeworkIdentity,
  isKeyWithheld,
  markOwnHomework,
  ownHomeworkStore,
} from '../../../state/stores/ownHomework';
import { FileButton } from '../../../components/forms/FileInput';
import { HomeworkActions } from '../../../features/lesson/player/HomeworkActions';
import { readLessonFile } from '../../../features/lesson/control/readLessonFile';
import './instructorTools.css';

interface Props {
  readonly activeLesson: ActiveLesson;
  /** Only the screen that asks for the ID tells an unrecognized instructor what to do. */
  readonly asksForId: boolean;
}

const isSameHomework = (a: Lesson, b: Lesson): boolean =>
  getHomeworkIdentity(a) === getHomeworkIdentity(b);

export function InstructorTools({ activeLesson, asksForId }: Props): ReactNode {
  const { t } = useTranslation();
  useStore(ownHomeworkStore);
  const [chosen, setChosen] = useState<LoadedLesson | null>(null);
  const { instance } = activeLesson;
  if (instance?.purpose !== 'homework') return null;
  const { template } = instance;
  // The open homework may be the students' copy, which has no answers.
  const authors =
    chosen && isSameHomework(chosen.lesson, template.lesson)
      ? chosen
      : !isKeyWithheld(activeLesson) && template;
  if (!authors) return asksForId && <FileRequest lesson={template.lesson} onChoose={setChosen} />;
  return (
    <div className="row instructor-tools" role="group" aria-label={t('instructor.title')}>
      <p>{t('instructor.own')}</p>
      <HomeworkActions isCompact load={async () => authors} reason={null} />
      <EarlyEndNote loaded={authors} />
    </div>
  );
}

function EarlyEndNote({ loaded }: { readonly loaded: LoadedLesson }): ReactNode {
  const { t } = useTranslation();
  const titles = useMemo(
    () =>
      listEarlyEnds(loaded)
        .map((title) => `“${title}”`)
        .join(', '),
    [loaded],
  );
  return (
    titles && (
      <p role="alert" className="strong">
        {t('instructor.earlyEnds', { titles })}
      </p>
    )
  );
}

function FileRequest({
  lesson,
  onChoose,
}: {
  readonly lesson: Lesson;
  readonly onChoose: (authors: LoadedLesson) => void;
}): ReactNode {
  const { t } = useTranslation();
  const [error, setError] = useState('');
  const check = async (file: File): Promise<void> => {
    const read = await readLessonFile(file);
    if (!read.ok) return setError(formatProblems(read.problems));
    if (!isSameHomework(read.value.lesson, lesson))
      return setError(t('instructor.otherFile', { name: file.name }));
    markOwnHomework(lesson);
    onChoose(read.value);
  };
  return (
    <details className="disclosure note instructor-request">
      <summary>{t('instructor.title')}</summary>
      <p>{t('instructor.needsFile')}</p>
      <FileButton label={t('instructor.chooseFile')} onChoose={([file]) => void check(file)} />
      {error !== '' && <p role="alert">{error}</p>}
    </details>
  );
}
