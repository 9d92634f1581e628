/** The top of the lesson player: the section, the scene's title, the progress and the close button. */
import { ChevronDown, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { LessonScene } from '../../../../lessons';
import { groupBy } from '../../../../lib/collections/groupBy';
import { Button } from '../../../components/Button';
import { DropdownButton, MenuChoices } from '../../../components/Menu';
import { listStepStates, StepProgress } from '../../../components/StepProgress';
import { isScormPackage } from '../../../lib/detectHosting';
import { useApp } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { goToLessonScene } from '../control/lessonController';
import { exitLesson } from '../control/lessonMode';
import { getSectionTitleAt } from '../control/lessonSections';
import { useLayoutFlag } from '../../../lib/useLayoutFlag';

interface Props {
  readonly activeLesson: ActiveLesson;
  /** The heading after the last scene. */
  readonly endTitle: string;
  /** Controls shown before the scene counter. */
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
  useLayoutFlag('lesson-bar');
  return (
    <header className="lesson__head">
      <p dir="auto" className="lesson__part">
        {part === '' ? title : part}
      </p>
      {children}
      <div className="lesson__bar">
        <StepProgress steps={listStepStates(at, scenes.length)} />
        {at < scenes.length && <SceneListButton scenes={scenes} at={at} />}
        {!isScormPackage && (
          <Button
            label={t('lesson.close')}
            icon={X}
            iconSize={18}
            onPress={() => exitLesson(app)}
          />
        )}
      </div>
      <h2 dir="auto" className="lesson__title" id="lesson-title">
        {scenes[at]?.title ?? endTitle}
      </h2>
    </header>
  );
}

interface SceneListProps {
  readonly scenes: readonly LessonScene[];
  readonly at: number;
}

/** The scene counter, which opens the list of scenes. */
function SceneListButton({ scenes, at }: SceneListProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const place = t('lesson.place', { at: at + 1, of: scenes.length });
  const sections = groupBy([...scenes.keys()], (index) => getSectionTitleAt(scenes, index));
  const items = [...sections].map(([title, indexes]) => (
    <MenuChoices
      key={title}
      label={title || t('lesson.scenes')}
      choices={indexes.map((index) => ({
        id: String(index),
        label: `${index + 1}. ${scenes[index]!.title}`,
      }))}
      selected={String(at)}
      onSelect={(id) => goToLessonScene(app, Number(id))}
    />
  ));
  return (
    <DropdownButton
      className="lesson__place"
      label={t('lesson.scenes')}
      aria-label={t('lesson.sceneList', { place })}
      items={items}
    >
      {place}
      <ChevronDown size={16} aria-hidden />
    </DropdownButton>
  );
}
