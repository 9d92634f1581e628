/** Makes the page's playback follow a story: keys and clickers move by step, and playing stops at the outcome. */
import { useEffect } from 'react';
import { setCaptionNodes } from '../../state/stores/runViewSettingsStore';
import { useApp } from '../../state/context/appContext';
import { findPassedStep, seekToStep } from './story';
import type { StoryPosition } from './useStoryPosition';

export function useStoryPlayback({ story, current, goTo }: StoryPosition): void {
  const app = useApp();
  const { session, stores, frames } = app;
  useEffect(() => {
    stores.time.setState({ moveByStep: (by) => goTo(current + by) });
    return () => stores.time.setState({ moveByStep: null });
  }, [stores, current, goTo]);
  useEffect(() => {
    const last = story.steps.length;
    return frames.on('player', () => {
      if (stores.player.getState().playing && findPassedStep(story, session.playhead) === last)
        seekToStep(app, story, last);
    });
  }, [app, session, stores, frames, story]);
  useEffect(() => {
    const { node } = story.steps[current] ?? {};
    const named = current === story.steps.length ? story.outcome.nodes : [];
    setCaptionNodes(stores.view, node ? [node] : named);
  }, [stores, story, current]);
}
