/** Keeps playback within a story: it stops at the outcome, and Play there starts again. */
import { useEffect } from 'react';
import { setCaptionNodes } from '../../state/stores/runViewSettingsStore';
import { useApp } from '../../state/context/appContext';
import { findPassedStep, seekToStep } from './story';
import type { StoryPosition } from './useStoryPosition';

export function useStoryPlayback({ story, current }: StoryPosition): void {
  const app = useApp();
  const { session, stores, frames } = app;
  useEffect(() => {
    const last = story.steps.length;
    const isPlayingOn = (): boolean =>
      stores.player.getState().playing && findPassedStep(story, session.playhead) === last;
    const stops = [
      frames.on('player', () => isPlayingOn() && seekToStep(app, story, last)),
      stores.player.subscribe(
        (_, before) => !before.playing && isPlayingOn() && app.controls.replay(),
      ),
    ];
    return () => stops.forEach((stop) => stop());
  }, [app, session, stores, frames, story]);
  useEffect(() => {
    const { node } = story.steps[current] ?? {};
    const named = current === story.steps.length ? story.outcome.nodes : [];
    setCaptionNodes(stores.view, node ? [node] : named);
  }, [stores, story, current]);
}
