/** Builds the guide of an `App` from the features that are running. Each wraps the guide below it. */
import { isScormPackage } from '../../lib/detectHosting';
import type { App, Guide } from '../context/appContext';
import type { StoredGuideLayer } from '../stores/guideTypes';
import { getLessonStore, isLessonPanelOpen } from '../stores/lessonStore';
import { presentationStore } from '../stores/presentationStore';
import { quizStore } from '../stores/quizStore';
import { runGuide } from './runGuide';
import { counterexampleGuide, editorGuide } from './modeGuides';
import { getModePage } from '../modes/modeTransitions';

const wrap = (below: Guide, layer?: StoredGuideLayer | null): Guide =>
  layer ? (layer(below as never) as Guide) : below;

/** The guide is derived when it is read, so it is current in any store's listener. */
export function createGuideStore(mode: App['mode']): App['guide'] {
  const lessonStore = getLessonStore({ mode });
  let inputs: readonly unknown[] = [];
  let guide = runGuide;
  const getState = (): Guide => {
    const lesson = lessonStore.getState();
    const pageWide = [presentationStore.getState().guide, quizStore.getState()?.guide];
    const now = [mode.getState(), lesson, ...pageWide, isScormPackage];
    if (now.every((input, at) => input === inputs[at])) return guide;
    inputs = now;
    const base: Guide = {
      ...runGuide,
      canBranch: !isScormPackage,
      hasPanel: isLessonPanelOpen(lesson),
      collectsScenes: lesson.writing,
    };
    const layers = [
      mode.getState().kind === 'counterexample' ? counterexampleGuide : null,
      lesson.writing || getModePage(mode.getState()) === 'code' ? editorGuide : null,
      lesson.active?.createGuide(lesson.active),
      ...pageWide,
    ];
    return (guide = layers.reduce(wrap, base));
  };
  return {
    getState,
    getInitialState: getState,
    subscribe: (listener) => {
      let seen = getState();
      const notify = (): void => {
        const before = seen;
        seen = getState();
        if (seen !== before) listener(seen, before);
      };
      const sources = [mode, lessonStore, presentationStore, quizStore];
      const stops = sources.map((store) => store.subscribe(notify));
      return () => {
        for (const stop of stops) stop();
      };
    },
  };
}
