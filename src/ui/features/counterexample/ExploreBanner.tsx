/** The banner with the way back to the story, while a counterexample is shown in the usual layout. */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';
import { Banner } from '../stage/BugBanner';
import { BugBannerWithActions } from './BugBannerWithActions';

export function ExploreBanner(): ReactNode {
  const { t } = useTranslation();
  const { session, stores, mode, controls } = useApp();
  useStore(stores.player, (state) => state.opened);
  const returnToStory = (): void => {
    mode.send({ type: 'explain', property: stores.view.getState().explained });
    controls.pause();
  };
  const button = (
    <Button variant="outlined" icon={ArrowLeft} iconSize={16} onPress={returnToStory}>
      {t('story.return')}
    </Button>
  );
  if (session.algorithm.bug !== undefined)
    return <BugBannerWithActions>{button}</BugBannerWithActions>;
  return (
    <Banner>
      <p>{t('story.exploring')}</p>
      <div className="row bug-banner__actions">{button}</div>
    </Banner>
  );
}
