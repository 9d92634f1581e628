/** How scenes come to the lesson that is written: from the stage, from the library, from another lesson. */
import type { Scene } from '../../../lessons';
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { leave } from '../lesson/conductor';
import { runOf } from './ahead';
import { besideNow, isWhole, momentOf, runNow, sceneOnStage, viewNow } from './capture';
import type { DraftScene } from './draft';
import { newKey } from '../../lib/newKey';
import { noteOnStage } from './onStage';
import { desk, nameOf } from './ourDesk';
import { stretchOf, withEnd } from './stretch';
import { titleFor } from './titleFor';

/** The scene that stands on the stage now, ready to be asked about. */
async function sceneNow(app: App): Promise<Scene> {
  const other = sceneOnStage(app);
  if (other !== null) return withoutPart(other);
  const taken = desk.store.getState().draft.scenes.map(({ title }) => title);
  const [title, show, whole] = [titleFor(app, taken), viewNow(app), isWhole(app)];
  const { scenario: given, playhead, commands } = app.session;
  const from = momentOf(playhead);
  const beside = besideNow();
  const scenario = await runNow(app);
  const stretch = whole
    ? await stretchOf(scenario, { scenario: given, commands })
    : await withEnd({ scenario, ...(from && { from }) });
  const { about } = given;
  return {
    title,
    scenario,
    ...stretch,
    ...(about !== undefined && { notes: about }),
    ...(beside && { beside }),
    ...(show && { show }),
  };
}

let adding: Promise<unknown> = Promise.resolve();

/** One after the other, in the order in which they were asked for; what failed holds up nobody. */
function inTurn(next: () => Promise<void>): Promise<void> {
  const mine = adding.then(next, next);
  adding = mine;
  return mine;
}

/** A scenario of the library. */
export interface Listed {
  readonly id: string;
  readonly title: string;
  /** What happens in it. */
  readonly watch: string;
}

/** Adds a scenario of the library without opening it: from just before its first fault to what it comes down to. */
export function addListed({ id, title, watch }: Listed): Promise<void> {
  return inTurn(async () => {
    const run = await runOf(id);
    if (!run.ok) throw new Error(run.problems[0]?.problem);
    const stretch = await stretchOf(id, run.value);
    put({ title, scenario: id, notes: watch, ...stretch, key: newKey() });
  });
}

/** Adds a scene of another lesson, with all that is said and asked in it. */
export function addScene(scene: Scene): Promise<void> {
  return inTurn(async () => put({ ...withoutPart(scene), key: newKey() }));
}

/** The part of the lesson that it opened there would go on over all that follows it here. */
function withoutPart({ part: _, ...scene }: Scene): Scene {
  return scene;
}

function put(scene: DraftScene): void {
  desk.change((draft) => ({ ...draft, scenes: [...draft.scenes, scene] }));
}

async function addNow(app: App): Promise<void> {
  const { session, stores, controls } = app;
  const { scenario } = session;
  const taken = sceneNow(app);
  // Only now: whether it played says what was meant.
  controls.pause();
  const scene: DraftScene = { ...(await taken), key: newKey() };
  noteOnStage(scenario, scene.key);
  put(scene);
  desk.openScene(scene.key);
  stores.lesson.setState({ writing: true });
  // Inside a lesson its place is taken: what was written shows once it is left.
  if (stores.lesson.getState().standing === null) return;
  const { title, scenes } = desk.store.getState().draft;
  const values = { title: nameOf(title), count: scenes.length };
  const way = { key: 'writing.show', go: () => leave(app) };
  notify({ key: 'writing.added', values, tone: 'info', way });
}

/** Adds what stands on the stage to the lesson that is written. */
export const add = (app: App): Promise<void> =>
  inTurn(() => addNow(besideStore.getState().now?.front ?? app));
