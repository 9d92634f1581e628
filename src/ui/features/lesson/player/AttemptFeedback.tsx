/** Shows how an attempt at a task ends, and offers to jump there or to try again. */
import { CircleX, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';
import type { AttemptReport } from '../control/reportAttempt';
import { retryTask } from '../control/retryTask';
import { seekAndPause } from '../control/sceneProgress';

export function AttemptFeedback({ report }: { readonly report: AttemptReport }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { verdict, headline, details, ahead } = report;
  const hasFailed = verdict === 'failed';
  const canJump = ahead !== null;
  const retry = useRef<HTMLButtonElement>(null);
  // The button that had the focus may just have disappeared. A presenter's keys must keep advancing.
  useEffect(() => {
    if (
      hasFailed &&
      document.activeElement?.contains(retry.current) &&
      !pageStore.getState().present
    )
      retry.current?.focus({ preventScroll: true });
  }, [hasFailed, canJump]);
  return (
    <div className="attempt" data-verdict={verdict}>
      <p>
        {hasFailed && <CircleX size="1.1em" aria-hidden />}
        <strong>{headline}</strong> {details}
      </p>
      <div className="row">
        {verdict !== 'willSolve' && (
          <Button
            ref={retry}
            variant={hasFailed ? 'primary' : 'outlined'}
            icon={RotateCcw}
            onPress={() => retryTask(app)}
          >
            {t('task.tryAgain')}
          </Button>
        )}
        {canJump && (
          <Button variant="link" onPress={() => seekAndPause(app, ahead)}>
            {t('lesson.jumpToResult')}
          </Button>
        )}
      </div>
    </div>
  );
}
