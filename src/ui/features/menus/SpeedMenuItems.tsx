/** The items of the Speed menu. */
import { FastForward, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { getSelectableSpeeds } from '../../../narration/pacing/autoPlaybackSpeed';
import { MenuSection, Submenu } from '../../components/Menu';
import { useApp } from '../../state/context/appContext';
import { formatSpeed } from './formatSpeed';
import { PageActionMenuItem, PageMenuChoices } from './pageMenuItems';
import { hasRounds } from '../../../narration/rounds/rounds';
import { useTimeFormatter } from '../../../i18n/initTranslations';

export function SpeedMenuItems(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls, stores } = useApp();
  const speed = useStore(stores.player, ({ pace }) => pace);
  const presets = getSelectableSpeeds(session).map((preset) => ({
    id: String(preset),
    label: formatSpeed(t, preset, times),
  }));
  return (
    <>
      <Submenu label={t('time.controls')} icon={FastForward}>
        <PlaybackItems />
      </Submenu>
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

function PlaybackItems(): ReactNode {
  const { t } = useTranslation();
  return (
    <>
      <MenuSection label={t('menus.goTo')}>
        <PageActionMenuItem action="nextLeader" />
        <PageActionMenuItem action="replay" icon={RotateCcw} />
        <PageActionMenuItem action="skipBack" />
        <PageActionMenuItem action="skipForward" />
        <PageActionMenuItem action="eventBack" />
        <PageActionMenuItem action="eventForward" />
        <PageActionMenuItem action="toStart" />
        <PageActionMenuItem action="toEnd" />
        <PageActionMenuItem action="goTo" />
      </MenuSection>
      <MenuSection label={t('menus.loop')}>
        <PageActionMenuItem action="loopFrom" />
        <PageActionMenuItem action="loopTo" />
      </MenuSection>
    </>
  );
}
