/** Lets the author of the open homework print, export and grade it. Students are not offered this. */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Lesson, LoadedLesson } from '../../../../lessons';
import { listEarlyEnds } from '../../../../lessons/earlyEnds';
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

export function InstructorTools({ activeLesson, asksForId }: Props): ReactNode {
  const { t } = useTranslation();
  useStore(ownHomeworkStore);
  const { instance } = activeLesson;
  if (instance?.purpose !== 'homework') return null;
  const { template } = instance;
  if (isKeyWithheld(activeLesson)) return asksForId && <FileRequest lesson={template.lesson} />;
  return (
    <div className="row instructor-tools" role="group" aria-label={t('instructor.title')}>
      <p>{t('instructor.own')}</p>
      <HomeworkActions isCompact load={async () => template} reason={null} />
      <EarlyEndNote loaded={template} />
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

function FileRequest({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t } = useTranslation();
  const [error, setError] = useState('');
  const check = async (file: File): Promise<void> => {
    const read = await readLessonFile(file);
    if (read.ok && getHomeworkIdentity(read.value.lesson) === getHomeworkIdentity(lesson))
      markOwnHomework(lesson);
    else setError(t('instructor.otherFile', { name: file.name }));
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
