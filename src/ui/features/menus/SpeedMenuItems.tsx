/** The items of the Speed menu. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { getSelectableSpeeds } from '../../../narration/autoPlaybackSpeed';
import { useApp } from '../../state/context/appContext';
import { formatSpeed } from './formatSpeed';
import { PageActionMenuItem, PageMenuChoices } from './pageMenuItems';
import { hasRounds } from '../../../narration/rounds';

export function SpeedMenuItems(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls, stores } = useApp();
  const speed = useStore(stores.player, ({ pace }) => pace);
  const presets = getSelectableSpeeds(session).map((preset) => ({
    id: String(preset),
    label: formatSpeed(t, preset, i18n.language),
  }));
  return (
    <>
      <PageActionMenuItem action="slower" />
      <PageActionMenuItem action="faster" />
      <PageMenuChoices
        label={t(hasRounds(session) ? 'menus.speedsInDelays' : 'menus.speeds')}
        choices={[{ id: 'auto', label: t('button.autoPace') }, ...presets]}
        selected={String(speed)}
        onSelect={(id) => controls.setPace(id === 'auto' ? id : Number(id))}
      />
    </>
  );
}
