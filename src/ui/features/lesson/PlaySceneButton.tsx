/** The button that plays, pauses or resumes a scene. */
import { Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';

export function PlaySceneButton({ label }: { readonly label: string }): ReactNode {
  const { stores, controls } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const text = playing ? t('lesson.pause') : label;
  return (
    <Button
      className={playing ? 'button--outlined' : 'button--strong'}
      icon={playing ? Pause : Play}
      iconSize={18}
      label={text}
      onPress={() => controls.toggle()}
    >
      {text}
    </Button>
  );
}
