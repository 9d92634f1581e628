/** Tests the order in which a presented lesson advances, and that Back undoes every step. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { StoreApi } from 'zustand/vanilla';
import { shelf } from '../../../lessons';
import { createSession } from '../../../session/createSession';
import { guideStore } from '../../state/stores/guideStore';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { loadWhole } from '../../state/persistence/loadAlgorithm';
import { createFrameLoop } from '../../lib/frame';
import { openLesson } from '../lesson/conductor';
import { placeStore } from '../../state/stores/places';
import { createWays } from '../../state/persistence/opening';
import { createControls } from '../../state/player/controls';
import { createPlayer } from '../../state/player/player';
import { createStores } from '../../state/stores/stores';
import { goBack, goOn, pressNow } from './presenter';

const nothing = (): void => undefined;

/** Creates an app without a browser. Reduced motion is on, so every step completes immediately. */
async function desk(): Promise<App> {
  const algorithm = (await loadWhole('raft'))!;
  const session = createSession({ v: 2, algorithm: 'raft', nodes: 5 }, algorithm);
  const stores = createStores();
  const frames = createFrameLoop({
    request: () => 1,
    cancel: nothing,
    hidden: () => false,
    onVisibility: () => nothing,
  });
  const player = createPlayer({ session, stores, frames, onSettled: nothing });
  const address = {
    edited: nothing,
    settled: nothing,
    moving: nothing,
    opened: nothing,
    cancel: nothing,
  };
  const controls = createControls({
    session,
    stores,
    frames,
    player,
    address,
    edit: async () => undefined,
    drawSeed: () => '1',
  });
  const ways = createWays({
    session,
    stores,
    restoreAddress: nothing,
    isOpen: () => true,
    mayPlay: () => false,
    loadAlgorithm: loadWhole,
    onOpened: () => controls.changed('entered'),
  });
  return { session, stores, frames, controls, ways, algorithms: [] } as unknown as App;
}

/** Returns the scene, the event, whether the answer is revealed, and what Next will do. */
function sight(app: App): string {
  const { at = -1, revealed = false } = app.stores.lesson.getState().standing ?? {};
  return `${at} ${app.session.playhead.event}${revealed ? ' answered' : ''}: ${pressNow(app)}`;
}

const ready = async (app: App): Promise<string> => {
  await vi.waitUntil(() => pressNow(app) !== 'wait', { interval: 1, timeout: 10_000 });
  return sight(app);
};

/** Returns a function that restores a global store for other tests. */
function kept<T>(store: StoreApi<T>): () => void {
  const before = store.getState();
  return () => store.setState(before, true);
}

const putBack = [kept(placeStore), kept(guideStore), kept(pageStore)];

beforeAll(() => vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) }));
afterAll(() => {
  vi.unstubAllGlobals();
  for (const put of putBack) put();
});

describe("a presented lesson", () => {
  const lessons = ['bully', 'ring'];

  it.each(lessons)("%s advances to its end with Next and retraces every step with Back", async (id) => {
    const app = await desk();
    const { load } = (await shelf()).find((one) => one.id === id)!;
    const loaded = await load();
    openLesson(app, loaded, id, 0);
    const seen = [await ready(app)];
    while (!seen.at(-1)!.endsWith('stay')) {
      await goOn(app);
      seen.push(await ready(app));
    }
    const done = seen.map((one) => one.split(': ')[1]).join(' ');
    const scenes = loaded.lesson.scenes.map(({ ask }) => (ask ? '(play )+reveal ' : ''));
    expect(done).toMatch(new RegExp(`^${scenes.join('scene ')}end stay$`));
    await goOn(app);
    expect(await ready(app), 'nothing comes after the end').toBe(seen.at(-1));

    const back = [seen.at(-1)!];
    while (back.length < seen.length) {
      goBack(app);
      back.push(await ready(app));
    }
    expect(back.toReversed()).toEqual(seen);
    goBack(app);
    expect(await ready(app), 'nothing comes before the start').toBe(seen[0]);
  });
});
