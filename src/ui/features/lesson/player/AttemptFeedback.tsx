/** Shows how an attempt at a task ends, and offers to jump there. */
import { CircleX } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import type { AttemptReport } from '../control/reportAttempt';
import { seekAndPause } from '../control/sceneProgress';

export function AttemptFeedback({ report }: { readonly report: AttemptReport }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { verdict, headline, details, ahead } = report;
  return (
    <div className="attempt" data-verdict={verdict}>
      <p>
        {verdict === 'failed' && <CircleX size="1.1em" aria-hidden />}
        <strong>{headline}</strong> {details}
      </p>
      {ahead !== null && (
        <Button variant="link" onPress={() => seekAndPause(app, ahead)}>
          {t('lesson.jumpToResult')}
        </Button>
      )}
    </div>
  );
}
