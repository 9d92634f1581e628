/** The button in the card that comments on the step at the playhead. */
import { MessageSquarePlus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';
import { canComment, commentOnStep, findComment } from './editComments';

export function CommentButton(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  if (!canComment(app)) return null;
  const hasComment = findComment(app, app.session.playhead.event - 1) !== undefined;
  return (
    <Button icon={MessageSquarePlus} onPress={() => commentOnStep(app)}>
      {t(hasComment ? 'comment.edit' : 'comment.add')}
    </Button>
  );
}
