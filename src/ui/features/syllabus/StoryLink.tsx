/** Invites a visitor who has not started any lesson to the ten-minute story. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useLayoutFlag } from '../../lib/useLayoutFlag';
import { useIsFirstScreen } from '../../state/persistence/useIsFirstScreen';
import { STORY_ID } from '../../../lessons/formerStory';
import { MaterialLink } from './MaterialLink';
import './storyLink.css';

export function StoryLink(): ReactNode {
  const { t } = useTranslation();
  const isShown = useIsFirstScreen();
  useLayoutFlag('story-link', isShown);
  if (!isShown) return null;
  return (
    <MaterialLink className="button story-link" to={{ kind: 'lesson', id: STORY_ID }}>
      <span>{t('invite.newcomer')}</span> {t('invite.story')}
    </MaterialLink>
  );
}
