/** Steps through the cause of a failed test. The steps come with the test's result, because most tests check more than the run's properties. */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { TestFailure } from '../../../../assignments/types';
import type { Explanation } from '../../../../diagnosis/types';
import { useApp } from '../../../state/context/appContext';
import { Conclusions, ProgramAppendix } from '../../../features/counterexample/ProgramSteps';
import { StepList } from '../../../features/counterexample/StepList';
import {
  createStory,
  getMoment,
  getViolatingOutcome,
  listProgramSteps,
} from '../../../features/counterexample/story';
import { useStoryPlayback } from '../../../features/counterexample/useStoryPlayback';
import { useStoryPosition } from '../../../features/counterexample/useStoryPosition';
import { StateChanges } from './StateChanges';

interface Props {
  readonly failure: TestFailure;
  readonly cause: Explanation;
}

export function FailureSteps({ failure, cause }: Props): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const story = useMemo(() => {
    const outcome = getViolatingOutcome({
      // A run ends before a handler that throws.
      event: (failure.event ?? 0) - (failure.programError === null ? 0 : 1),
      atMs: failure.atMs ?? 0,
      explanation: failure.actual.replace(/\.$/, ''),
    });
    return createStory(session, listProgramSteps(cause), outcome);
  }, [session, failure, cause]);
  const position = useStoryPosition(story);
  useStoryPlayback(position);
  const { current } = position;
  const hasRun = story.steps.some(({ event }) => event === session.playhead.event - 1);
  return (
    <div className="failure-steps">
      <p role="status">
        {current >= 0 && (
          <>
            <b>{t('story.position', { number: current + 1, total: story.steps.length + 1 })}</b>{' '}
            {getMoment(story, current).text}
          </>
        )}
      </p>
      {hasRun ? <StateChanges /> : <p className="state-changes" />}
      <details
        className="disclosure"
        onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
      >
        <summary>{t('assignment.steps')}</summary>
        <div className="card run-pane__explanation" data-scrolls>
          <div className="violation">
            <StepList {...position} />
            <Conclusions cause={cause} />
            <ProgramAppendix cause={cause} />
          </div>
        </div>
      </details>
    </div>
  );
}
