/** Keeps track of the current step of a story, which follows the playhead. The page's step buttons and keys move through these steps. */
import { useCallback, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useKeptState } from '../../lib/useKeptState';
import type { Playhead } from '../../../session/types';
import { useApp, useSessionTick } from '../../state/context/appContext';
import type { Story } from './story';
import { findPassedStep, seekToStep } from './story';

export interface StoryPosition<S extends Story = Story> {
  readonly story: S;
  /** -1 before the first step. */
  readonly current: number;
  readonly goTo: (index: number) => void;
}

interface Choice extends Playhead {
  readonly index: number;
  readonly revision: number;
}

const choices = new WeakMap<object, Choice | null>();

export function useStoryPosition<S extends Story>(story: S): StoryPosition<S> {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useSessionTick();
  // The last step and the outcome are often the same event, so the playhead cannot tell them apart.
  const [choice, setChoice] = useKeptState(choices, session, null);
  const { playhead, revision } = session;
  const isChosen =
    choice?.revision === revision && choice.event === playhead.event && choice.us === playhead.us;
  const current = isChosen ? choice.index : findPassedStep(story, playhead);
  const goTo = useCallback(
    (index: number): void => {
      seekToStep(app, story, index);
      setChoice({ ...session.playhead, index, revision });
    },
    [app, session, story, revision, setChoice],
  );
  useEffect(() => {
    const explainNoStep = (by: number): string | null => {
      if (current + by < 0) return t('story.atFirst');
      return current + by > story.steps.length ? t('story.atLast') : null;
    };
    const moveByStep = (by: number): void => {
      if (explainNoStep(by) === null) goTo(current + by);
    };
    stores.time.setState({ moveByStep, explainNoStep });
    return () => stores.time.setState({ moveByStep: null, explainNoStep: null });
  }, [stores, story, current, goTo, t]);
  return { story, current, goTo };
}
