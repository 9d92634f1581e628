/**
 * The UI state of one run: selection, playback and view. Each cluster view has its own set of
 * stores. Page-wide state is in `pageStore`.
 */
import { createStore } from 'zustand/vanilla';
import { createActs } from './actStore';
import { createPlayerStore } from './playerStore';
import { createSelection } from './selectionStore';
import { createStops } from './stopStore';
import { createTool } from './toolStore';
import { createView } from './viewStore';
import { createLesson } from './lessonStore';
import { FIRST_SPAN_US } from '../../../scene/leader-bar/stripGeometry';
import { createTime } from './timeStore';
import { createTimeline } from './timelineStore';

export type Stores = ReturnType<typeof createStores>;

export function createStores() {
  return {
    selection: createSelection(),
    tool: createTool(),
    acts: createActs(),
    player: createPlayerStore(),
    view: createView(),
    time: createTime(),
    stops: createStops(),
    /**
     * The time span that the leader bar shows, in microseconds. Shared by everything that draws on
     * the bar.
     */
    span: createStore(() => ({ opened: -1, us: FIRST_SPAN_US })),
    timeline: createTimeline(),
    lesson: createLesson(),
  };
}
