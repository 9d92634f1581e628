/** Finds the lesson to print or export: the requested one, the edited one, the open one, or a file. */
import type { ComponentType, ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { LoadedLesson } from '../../../../lessons';
import { readLesson } from '../../../../lessons';
import type { Result } from '../../../../scenario/types';
import { FileButton } from '../../../components/forms/FileInput';
import { useApp } from '../../../state/context/appContext';
import { editedLessonStore } from '../../../state/stores/editedLessonStore';
import { isKeyWithheld } from '../../../state/stores/ownHomework';
import { ProblemList } from './ExamControls';
import { QuizExportForm } from './QuizExportForm';
import { WorksheetForm } from './WorksheetForm';
import { requestedLessonStore } from '../../../state/actions/worksheetLauncher';
import { failWithReadError, readLessonFile } from '../../../features/lesson/control/readLessonFile';
import { getLessonStore } from '../../../state/stores/lessonStore';

interface Props {
  readonly Form: ComponentType<{ readonly loaded: LoadedLesson }>;
}

function ExamDialog({ Form }: Props): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const [requested] = useState(() => {
    const given = requestedLessonStore.getState();
    if (given !== null) return () => Promise.resolve(given);
    const isPlaying = getLessonStore(app).getState().active !== null;
    return isPlaying ? null : (editedLessonStore.getState()?.build ?? null);
  });
  const state = getLessonStore(app).getState();
  const open = state.active?.instance?.template ?? state.active?.loaded;
  // Students get homework as a link, and the answers should not be one menu item away.
  const isHandedOut = state.active !== null && isKeyWithheld(state.active);
  const [lesson, setLesson] = useState<Result<LoadedLesson> | null>(
    requested === null && open !== undefined && !isHandedOut ? { ok: true, value: open } : null,
  );
  useEffect(() => {
    app.controls.pause();
    requestedLessonStore.setState(null, true);
    if (requested !== null)
      void requested()
        .then((document) => readLesson(document))
        .catch(failWithReadError)
        .then(setLesson);
  }, [app, requested]);
  if (lesson?.ok) return <Form loaded={lesson.value} />;
  return (
    <div className="column exam-dialog">
      {lesson !== null && <ProblemList problems={lesson.problems} />}
      {requested === null && (
        <>
          <p>{t(isHandedOut ? 'worksheet.handedOut' : 'worksheet.noLesson')}</p>
          <div className="row row--loose">
            <FileButton
              label={t('worksheet.chooseLesson')}
              onChoose={([file]) => void readLessonFile(file).then(setLesson)}
            />
          </div>
        </>
      )}
    </div>
  );
}

export const WorksheetDialog = (): ReactNode => <ExamDialog Form={WorksheetForm} />;
export const QuizExportDialog = (): ReactNode => <ExamDialog Form={QuizExportForm} />;
