/** The steps of an explanation, as the story page and the panel both show them. */
import type { ReactNode } from 'react';
import { CurrentStepDetails } from './CurrentStepDetails';
import { ProgramAppendix } from './ProgramSteps';
import { StepList } from './StepList';
import type { RunExplanation } from './useExplanation';
import type { StoryPosition } from './useStoryPosition';

export function ExplanationSteps(position: StoryPosition<RunExplanation>): ReactNode {
  const { story, current } = position;
  return (
    <>
      <StepList {...position}>
        <CurrentStepDetails explanation={story} current={current} />
      </StepList>
      {story.cause && <ProgramAppendix cause={story.cause} />}
    </>
  );
}
