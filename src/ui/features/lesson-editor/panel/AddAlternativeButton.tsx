/** Opens the picker to choose a question that some students get instead of this one. */
import { Shuffle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { draftStore } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { hasSteps } from '../drafts/sceneGroupEdits';
import { openPicker } from '../drafts/pickerStore';

export function AddAlternativeButton({ scene }: { readonly scene: DraftScene }): ReactNode {
  const { t } = useTranslation();
  const draft = useStore(draftStore.store, (state) => state.draft);
  if (draft.mode !== 'homework' || hasSteps(draft, scene) || scene.ask === undefined) return null;
  return (
    <Button
      className="scene__alternative"
      tip={t('writing.poolHint')}
      icon={Shuffle}
      onPress={() => openPicker(scene.sourceKey ?? scene.key)}
    >
      {t('writing.addAlternative')}
    </Button>
  );
}
