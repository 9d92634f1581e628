/** The form with all editable fields of one lesson scene. */
import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ABOUT_POINTS_MAX, NOTES_POINTS_MAX } from '../../../scenario/limits';
import { Press } from '../../components/Press';
import { AskForm } from './AskForm';
import { Choices } from './Choices';
import { changeScene, desk } from './ourDesk';
import type { DraftScene } from './draft';
import { Field } from './Field';
import { Filled } from './Filled';
import { documentOf, withoutNotes } from './finished';
import { LinkPart } from './LinkPart';
import { StretchPart } from './StretchPart';
import { TaskForm } from './TaskForm';
import { ToStage } from './ToStage';
import { useAhead } from './useAhead';

/**
 * Removes a scene and focuses its neighbor, so that the undo shortcut still applies to the editor.
 */
function remove(key: string): void {
  const item = document.querySelector(`[data-key="${key}"]`);
  const next =
    item?.nextElementSibling ?? item?.previousElementSibling ?? item?.closest('.writing');
  desk.change((draft) => ({
    ...draft,
    scenes: draft.scenes.filter((scene) => scene.key !== key),
  }));
  if (next instanceof HTMLElement) requestAnimationFrame(() => next.focus());
}

export function SceneForm({ scene }: { readonly scene: DraftScene }): ReactNode {
  const { t } = useTranslation();
  const { key, say = '', notes = '', ask, task } = scene;
  const seen = useAhead(scene);
  return (
    <div className="scene__form">
      <ToStage scene={key} label={t('writing.toStage')} />
      <Field
        label={t('writing.say')}
        value={say}
        most={ABOUT_POINTS_MAX}
        onType={(text) => changeScene(key, { say: text }, 'say')}
      />
      <Filled text={say} seen={seen} />
      <Field
        label={t('writing.notes')}
        value={notes}
        most={NOTES_POINTS_MAX}
        onType={(text) => changeScene(key, { notes: text }, 'notes')}
      />
      {ask !== undefined && <AskForm scene={key} ask={ask} seen={seen} />}
      {task !== undefined && <TaskForm scene={key} task={task} seen={seen} />}
      {ask === undefined && task === undefined && <Choices scene={key} seen={seen} />}
      <StretchPart scene={scene} seen={seen} />
      <LinkPart
        label={t('writing.linkOne')}
        reason={null}
        lesson={async () => withoutNotes(await documentOf({ title: scene.title, scenes: [scene] }))}
      />
      <Press
        className="writing__quiet"
        label={t('writing.delete')}
        icon={Trash2}
        iconSize={16}
        onPress={() => remove(key)}
      >
        {t('writing.delete')}
      </Press>
    </div>
  );
}
