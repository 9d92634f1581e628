/** One scene in the editor's list: its number and title, and its form when expanded. */
import { ChevronDown, ChevronRight, GripVertical } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_LABEL_CODE_POINTS } from '../../../scenario/limits';
import { Button } from '../../components/Button';
import { draftStore } from './draftStoreInstance';
import type { DraftScene } from './lessonDraft';
import { sanitizeSingleLineText } from './lessonDraft';
import { renameDraftScene } from './draftEdits';
import { LessonSceneForm } from './LessonSceneForm';
import type { SceneReorder } from './useSceneReorder';

interface Props {
  readonly scene: DraftScene;
  readonly number: number;
  readonly isOpen: boolean;
  readonly reorder: SceneReorder;
  /**
   * Whether the dragged list item would be dropped before or after this item. Null if it would be
   * dropped elsewhere.
   */
  readonly drop: 'before' | 'after' | null;
}

export function SceneListItem({ scene, number, isOpen, reorder, drop }: Props): ReactNode {
  const { t } = useTranslation();
  const { key, title } = scene;
  const name = title || t('writing.sceneNumber', { number });
  return (
    <li
      className="scene"
      // This element receives focus after a lesson scene is added. Unlike a text field, it leaves
      // global shortcuts active.
      tabIndex={-1}
      aria-label={`${number}: ${name}`}
      data-key={key}
      data-moving={reorder.dragged?.key === key}
      data-drop={drop}
    >
      <div className="scene__head">
        <span className="scene__grip" {...reorder.grip(key)}>
          <Button
            label={t('writing.move', { title: name })}
            icon={GripVertical}
            iconSize={16}
            onPress={() => undefined}
          />
        </span>
        <span className="scene__number" aria-hidden>
          {number}
        </span>
        {isOpen ? (
          <>
            <input
              dir="auto"
              className="scene__title"
              aria-label={t('writing.title')}
              placeholder={name}
              maxLength={MAX_LABEL_CODE_POINTS}
              autoComplete="off"
              value={title}
              onChange={({ target }) =>
                draftStore.change(
                  renameDraftScene(
                    key,
                    sanitizeSingleLineText(target.value, MAX_LABEL_CODE_POINTS),
                  ),
                  `${key} title`,
                )
              }
            />
            <Button
              label={t('writing.fold')}
              icon={ChevronDown}
              iconSize={16}
              expanded
              onPress={() => draftStore.openScene(null)}
            />
          </>
        ) : (
          <CollapsedScene scene={scene} name={name} />
        )}
      </div>
      {isOpen && <LessonSceneForm scene={scene} />}
    </li>
  );
}

function CollapsedScene({
  scene,
  name,
}: Pick<Props, 'scene'> & { readonly name: string }): ReactNode {
  const { t } = useTranslation();
  const { key, ask, task } = scene;
  const kind = ask ? t('writing.hasQuestion') : task ? t('writing.hasTask') : '';
  return (
    <button
      type="button"
      className="scene__name"
      aria-expanded={false}
      onClick={() => draftStore.openScene(key)}
    >
      <span dir="auto" className="scene__title">
        {name}
      </span>
      {kind !== '' && <span className="scene__kind">{kind}</span>}
      <ChevronRight size={16} aria-hidden />
    </button>
  );
}
