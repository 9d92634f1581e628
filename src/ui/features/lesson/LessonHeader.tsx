/** The top of the lesson player: the section, the scene's title, the progress and the close button. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';
import type { ActiveLesson } from '../../state/stores/lessonStore';
import { leaveLesson } from './lessonController';
import { getLessonSections, getSectionTitleAt } from './lessonSections';

interface Props {
  readonly activeLesson: ActiveLesson;
  /** The heading after the last scene. */
  readonly endTitle: string;
  /** Controls shown before the close button. */
  readonly children: ReactNode;
}

export function LessonHeader({
  activeLesson: { loaded, at },
  endTitle,
  children,
}: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { scenes, title } = loaded.lesson;
  const part = getSectionTitleAt(scenes, at);
  return (
    <header className="lesson__head">
      <p dir="auto" className="lesson__part">
        {part === '' ? title : part}
      </p>
      {at < scenes.length && (
        <p className="lesson__place">{t('lesson.place', { at: at + 1, of: scenes.length })}</p>
      )}
      {children}
      <Button label={t('lesson.close')} icon={X} iconSize={18} onPress={() => leaveLesson(app)} />
      <h2 dir="auto" className="lesson__title" id="lesson-title">
        {scenes[at]?.title ?? endTitle}
      </h2>
      <div className="lesson__way" aria-hidden>
        {getLessonSections(scenes, at).map((one, index) => (
          <span key={index} style={{ flexGrow: one.scenes }}>
            <span style={{ width: `${(100 * one.gone) / one.scenes}%` }} />
          </span>
        ))}
      </div>
    </header>
  );
}
