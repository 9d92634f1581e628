/** The actions of a presented task, and the feedback on an attempt that does not solve it. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useApp } from '../../../state/context/appContext';
import { isAtRunEnd } from '../../../state/player/isAtRunEnd';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { AttemptFeedback } from './AttemptFeedback';
import { RetryButton } from './RetryButton';
import { TaskActionButtons } from './TaskActionButtons';
import { useAttemptReport } from './useAttemptReport';

export function PresentedTask({
  activeLesson,
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const { session } = useApp();
  const report = useAttemptReport(activeLesson);
  // An action pauses the run for the class to predict, so the report waits until it plays on.
  const { revision, playhead } = session;
  const [acted, setActed] = useState({ revision, us: playhead.us });
  if (acted.revision !== revision) setActed({ revision, us: playhead.us });
  const hasPlayed = playhead.us > acted.us || isAtRunEnd(session);
  const { run, phase } = activeLesson;
  if (phase !== 'stands' && phase !== 'plays') return null;
  const actions = run?.scene.scene.task?.actions;
  const shown = hasPlayed && report?.verdict !== 'willSolve' ? report : null;
  return (
    <div className="presented-task">
      {actions !== undefined && shown?.verdict !== 'failed' && (
        <TaskActionButtons kinds={actions} />
      )}
      <div role="status">{shown !== null && <AttemptFeedback report={shown} />}</div>
      {shown !== null && <RetryButton activeLesson={activeLesson} report={shown} />}
    </div>
  );
}
