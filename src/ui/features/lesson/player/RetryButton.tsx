/** The button that starts the open scene again. After a failed attempt, it is the next thing to do. */
import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { retryScene } from '../control/lessonController';
import type { AttemptReport } from '../control/reportAttempt';
import { isPresenting } from '../../../state/stores/presentationStore';

export interface AttemptProps {
  readonly activeLesson: ActiveLesson;
  readonly report: AttemptReport | null;
}

export function RetryButton({
  activeLesson: { isNarrated, loaded, at },
  report,
}: AttemptProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const hasFailed = report?.verdict === 'failed';
  const canJump = Boolean(report?.ahead);
  const button = useRef<HTMLButtonElement>(null);
  // The button that had the focus may just have disappeared. A presenter's keys must keep advancing.
  useEffect(() => {
    if (hasFailed && document.activeElement?.contains(button.current) && !isPresenting())
      button.current?.focus({ preventScroll: true });
  }, [hasFailed, canJump]);
  const retryKey = loaded.lesson.scenes[at]?.task ? 'task.retry' : 'lesson.again';
  return (
    <Button
      ref={button}
      variant={hasFailed ? 'primary' : 'quiet'}
      label={t(isNarrated ? 'lesson.replay' : retryKey)}
      icon={RotateCcw}
      onPress={() => retryScene(app)}
    >
      {t(isNarrated ? 'lesson.replay' : 'lesson.againShort')}
    </Button>
  );
}
