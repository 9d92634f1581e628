/** Tests the order in which a presented lesson advances, and that Back undoes every step. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { loadLessonCatalog, readLessonText } from '../../../lessons';
import { createSession } from '../../../session/createSession';
import { suggestionStore } from '../../state/stores/completedSuggestionsStore';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { loadAlgorithmWithProperties } from '../../state/persistence/loadAlgorithm';
import { createFrameLoop } from '../../lib/frameLoop';
import { finishSceneDryRun } from '../../../lessons/sceneDryRun';
import { countPages } from '../../../lessons/slides';
import { openLesson } from '../lesson/control/lessonController';
import { lessonProgressStore } from '../../state/stores/lessonProgress';
import { createRunOpenSaveApi } from '../../state/persistence/openAndSaveRuns';
import { createRunControls } from '../../state/player/runControls';
import { createPlaybackDriver } from '../../state/player/playbackDriver';
import { createRunStores } from '../../state/stores/createRunStores';
import {
  stepPresentationBack,
  advancePresentation,
  getPendingPresentationStep,
} from './presentationNavigation';
import { createModeStore } from '../../state/modes/modeStore';
import { loadComparison } from '../compare/comparisonLauncher';
import { getLessonStore } from '../../state/stores/lessonStore';
import { createGuideStore } from '../../state/guides/guideStore';

const noop = (): void => undefined;

/** Creates an app without a browser. Reduced motion is on, so every step completes immediately. */
async function createTestApp(): Promise<App> {
  const algorithm = (await loadAlgorithmWithProperties('raft'))!;
  const session = createSession({ v: 2, algorithm: 'raft', nodes: 5 }, algorithm);
  const stores = createRunStores();
  const mode: App['mode'] = createModeStore(session, stores);
  const guide = createGuideStore(mode);
  const frames = createFrameLoop({
    request: () => 1,
    cancel: noop,
    hidden: () => false,
    onVisibility: noop,
  });
  const player = createPlaybackDriver({ session, stores, guide, frames, onSettled: noop });
  const address = {
    edited: noop,
    settled: noop,
    moving: noop,
    opened: noop,
  };
  const controls = createRunControls({
    session,
    stores,
    guide,
    frames,
    player,
    address,
    edit: async () => undefined,
    drawSeed: () => '1',
  });
  const runAccess = createRunOpenSaveApi(() => app, loadComparison);
  const router = { apps: {}, shown: createStore(() => 'learn'), show: noop };
  const app = {
    session,
    stores,
    guide,
    frames,
    controls,
    runAccess,
    mode,
    router,
  } as unknown as App;
  router.apps = { learn: app };
  return app;
}

/** Returns the scene, the event, whether the answer is revealed, and what Next will do. */
function describeState(app: App): string {
  const { at = -1, revealed = false, page = 0 } = getLessonStore(app).getState().active ?? {};
  return `${at + page} ${app.session.playhead.event}${revealed ? ' answered' : ''}: ${getPendingPresentationStep(app)}`;
}

const waitUntilReady = async (app: App): Promise<string> => {
  await vi.waitUntil(() => getPendingPresentationStep(app) !== 'wait', {
    interval: 1,
    timeout: 600_000,
  });
  return describeState(app);
};

/** Returns a function that restores a global store for other tests. */
function snapshotStore<T>(store: StoreApi<T>): () => void {
  const before = store.getState();
  return () => store.setState(before, true);
}

const restoreFunctions = [
  snapshotStore(lessonProgressStore),
  snapshotStore(suggestionStore),
  snapshotStore(pageStore),
];

beforeAll(() => vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) }));
afterAll(() => {
  vi.unstubAllGlobals();
  for (const restore of restoreFunctions) restore();
});

describe('a presented lesson', () => {
  it.each(['bully', 'ring', 'tree'])(
    '%s advances to its end with Next and retraces every step with Back',
    async (id) => {
      const app = await createTestApp();
      const { load } = (await loadLessonCatalog()).find((one) => one.id === id)!;
      const loaded = await load();
      openLesson(app, loaded, id, 0);
      const seen = [await waitUntilReady(app)];
      while (!seen.at(-1)!.endsWith('stay')) {
        await advancePresentation(app);
        seen.push(await waitUntilReady(app));
      }
      const done = seen.map((one) => one.split(': ')[1]).join(' ');
      const scenes = loaded.scenes.map((one, at) => {
        const { ask, task, continues } = one.scene;
        if (ask) return '(play )+reveal ';
        const needsPlay = !task && !continues && !finishSceneDryRun(one).isStill;
        return needsPlay ? '(play )+' : 'page '.repeat(countPages(loaded.lesson, at) - 1);
      });
      const summaryPages = countPages(loaded.lesson, scenes.length);
      expect(done).toMatch(new RegExp(`^${scenes.join('scene ')}(end ){${summaryPages}}stay$`));
      await advancePresentation(app);
      expect(await waitUntilReady(app), 'nothing comes after the end').toBe(seen.at(-1));

      const back = [seen.at(-1)!];
      while (back.length < seen.length) {
        stepPresentationBack(app);
        back.push(await waitUntilReady(app));
      }
      expect(back.toReversed()).toEqual(seen);
      stepPresentationBack(app);
      expect(await waitUntilReady(app), 'nothing comes before the start').toBe(seen[0]);
    },
  );
});

it('stops at every round of a lesson scene under textbook timing, in both directions', async () => {
  const nodes = [3, 17, 24, 1, 28];
  const params = { initiators: [17] };
  const scenario = { v: 2, algorithm: 'ring', timing: 'textbook', nodes, params };
  const scenes = [{ title: 'Ring', scenario, from: { atMs: 0.5 }, until: { when: 'seated' } }];
  const read = await readLessonText(JSON.stringify({ v: 1, title: 'Rounds', scenes }));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const app = await createTestApp();
  openLesson(app, read.value, 'rounds', 0);
  await waitUntilReady(app);
  const delays: number[] = [];
  for (let click = 0; click < 8; click++) {
    if (click < 5) await advancePresentation(app);
    else stepPresentationBack(app);
    await waitUntilReady(app);
    delays.push(app.session.playhead.us / 1000);
  }
  expect(delays).toEqual([1, 2, 3, 4, 5, 4, 3, 2]);
});
