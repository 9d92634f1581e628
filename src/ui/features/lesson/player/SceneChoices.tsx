/** A lesson's scenes as menu items, grouped by section. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { LessonScene } from '../../../../lessons';
import { listSections } from '../../../../lessons/sceneSections';
import { MenuChoices } from '../../../components/Menu';

interface Props {
  readonly scenes: readonly LessonScene[];
  readonly at: number;
  readonly isSolved?: (at: number) => boolean;
  readonly onSelect: (at: number) => void;
}

export function SceneChoices({ scenes, at, isSolved, onSelect }: Props): ReactNode {
  const { t } = useTranslation();
  return listSections(scenes).map(({ title, indexes }) => (
    <MenuChoices
      key={indexes[0]}
      label={title || t('lesson.scenes')}
      choices={indexes.map((index) => ({
        id: String(index),
        label: `${index + 1}. ${scenes[index]!.title}`,
        ...(isSolved?.(index) && { description: t('puzzle.isSolved') }),
      }))}
      selected={String(at)}
      opensAtSelected
      onSelect={(id) => onSelect(Number(id))}
    />
  ));
}
