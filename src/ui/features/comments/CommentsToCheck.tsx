/** Counts the comments whose step an edit has changed, and leads to the next one. */
import { Flag } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getPlacedComments } from '../../../comments/placeComments';
import { Button } from '../../components/Button';
import { openSteps } from '../../state/actions/stepsActions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { canComment, openComment } from './editComments';
import './comments.css';

export function CommentsToCheck(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useSessionTick();
  const flagged = getPlacedComments(session).filter(({ state }) => state !== 'found');
  if (flagged.length === 0 || !canComment(app)) return null;
  const label = t('comment.toCheck', { count: flagged.length });
  const showNext = (): void => {
    openSteps(app);
    // The comment's field takes the focus.
    stores.steps.setState({ isFocusRequested: false });
    openComment(app, flagged.find(({ until }) => until > session.playhead.event) ?? flagged[0]!);
  };
  return (
    <Button
      className="comments-to-check"
      icon={Flag}
      iconSize={14}
      label={label}
      aria-label={label}
      onPress={showNext}
    >
      <span data-count={flagged.length}>
        <span>{label}</span>
      </span>
    </Button>
  );
}
