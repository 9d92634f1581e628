/** Keeps track of the current step of a story, which follows the playhead. */
import { useKeptState } from '../../lib/useKeptState';
import type { Playhead } from '../../../session/types';
import { useApp, useSessionTick } from '../../state/context/appContext';
import type { Story } from './story';
import { findPassedStep, seekToStep } from './story';

export interface StoryPosition<S extends Story = Story> {
  readonly story: S;
  /** -1 before the first step. */
  readonly current: number;
  /** Ignores an index that is out of range. */
  readonly goTo: (index: number) => void;
}

interface Choice extends Playhead {
  readonly index: number;
  readonly revision: number;
}

const choices = new WeakMap<object, Choice | null>();

export function useStoryPosition<S extends Story>(story: S): StoryPosition<S> {
  const app = useApp();
  const { session } = app;
  useSessionTick();
  // The last step and the outcome are often the same event, so the playhead cannot tell them apart.
  const [choice, setChoice] = useKeptState(choices, session, null);
  const { playhead, revision } = session;
  const isChosen =
    choice?.revision === revision && choice.event === playhead.event && choice.us === playhead.us;
  return {
    story,
    current: isChosen ? choice.index : findPassedStep(story, playhead),
    goTo: (index) => {
      if (index < 0 || index > story.steps.length) return;
      seekToStep(app, story, index);
      setChoice({ ...session.playhead, index, revision });
    },
  };
}
