/** Opens the picker to choose a question that some students get instead of this one. */
import { Shuffle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { draftStore } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { openPicker } from '../drafts/pickerStore';

export function AddAlternativeButton({ scene }: { readonly scene: DraftScene }): ReactNode {
  const { t } = useTranslation();
  const isHomework = useStore(draftStore.store, ({ draft }) => draft.mode === 'homework');
  if (!isHomework || scene.ask === undefined) return null;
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
