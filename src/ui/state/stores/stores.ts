/**
 * What one run on the page keeps beside itself: what is picked out, how it is played and how it is looked at.
 * Every stage has stores of its own; what belongs to the whole page is in `stores/pageStore.ts`, notices and
 * invitations beside it.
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
    /** What the strip shows, us; whoever draws on it reads it here. */
    span: createStore(() => ({ opened: -1, us: FIRST_SPAN_US })),
    timeline: createTimeline(),
    lesson: createLesson(),
  };
}
