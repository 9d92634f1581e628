/** Adds a library item to the draft lesson, and keeps the library open. */
import { Check, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { notifyLoadFailed } from '../../../state/stores/noticeStore';
import { Button } from '../../../components/Button';
import { loadLessonEditor } from '../../../features/lesson-editor/panel/lazyLessonEditorLauncher';
import type {
  LibraryScenarioItem,
  LibraryLessonSceneItem,
} from '../../../state/catalog/libraryItems';

interface Props {
  readonly item: LibraryScenarioItem | LibraryLessonSceneItem;
  readonly onAdded: () => void;
}

export function AddToLessonButton({ item, onAdded }: Props): ReactNode {
  const { t } = useTranslation();
  const [isAdded, setAdded] = useState(false);
  const handlePress = async (): Promise<void> => {
    try {
      const { addLibraryScenarioToLesson, addSceneToLesson } = await loadLessonEditor();
      await (item.kind === 'scene'
        ? addSceneToLesson(item.lesson.id, item.at)
        : addLibraryScenarioToLesson(item.example));
      setAdded(true);
      onAdded();
    } catch {
      notifyLoadFailed();
    }
  };
  return (
    <Button
      variant="outlined"
      label={t(isAdded ? 'library.added' : 'library.add', { title: item.title })}
      icon={isAdded ? Check : Plus}
      iconSize={18}
      onPress={() => void handlePress()}
    />
  );
}
