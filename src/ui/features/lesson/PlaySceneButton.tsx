/**
 * The button that plays or resumes a scene. During playback it is replaced by a prompt to watch.
 */
import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { Button } from '../../components/Button';

export function PlaySceneButton({ label }: { readonly label: string }): ReactNode {
  const { stores, controls } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  if (playing) return <p className="lesson__quiet">{t('lesson.watch')}</p>;
  return (
    <Button
      className="button--strong"
      icon={Play}
      iconSize={18}
      label={label}
      onPress={() => controls.play()}
    >
      {label}
    </Button>
  );
}
