/** Adds scenes to the draft lesson from the stage, the library or another lesson. */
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

/** Runs additions one at a time, in request order. A failure does not block later ones. */
function inTurn(next: () => Promise<void>): Promise<void> {
  const mine = adding.then(next, next);
  adding = mine;
  return mine;
}

export interface Listed {
  readonly id: string;
  readonly title: string;
  /** Description of what happens in the scenario. */
  readonly watch: string;
}

/**
 * Adds a library scenario without opening it. The scene runs from just before the first fault to
 * the scenario's highlight.
 */
export function addListed({ id, title, watch }: Listed): Promise<void> {
  return inTurn(async () => {
    const run = await runOf(id);
    if (!run.ok) throw new Error(run.problems[0]?.problem);
    const stretch = await stretchOf(id, run.value);
    put({ title, scenario: id, notes: watch, ...stretch, key: newKey() });
  });
}

/** Adds a scene from another lesson, including its text and exercise. */
export function addScene(scene: Scene): Promise<void> {
  return inTurn(async () => put({ ...withoutPart(scene), key: newKey() }));
}

/**
 * Drops `part`, because that section title would otherwise apply to all following scenes of this
 * lesson.
 */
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
  // Pause only after capturing, because the captured range depends on whether the run was playing.
  controls.pause();
  const scene: DraftScene = { ...(await taken), key: newKey() };
  noteOnStage(scenario, scene.key);
  put(scene);
  desk.openScene(scene.key);
  stores.lesson.setState({ writing: true });
  // A lesson being played hides the editor, so confirm the addition with a notice.
  if (stores.lesson.getState().standing === null) return;
  const { title, scenes } = desk.store.getState().draft;
  const values = { title: nameOf(title), count: scenes.length };
  const way = { key: 'writing.show', go: () => leave(app) };
  notify({ key: 'writing.added', values, tone: 'info', way });
}

/** Adds the run on the stage to the draft lesson. */
export const add = (app: App): Promise<void> =>
  inTurn(() => addNow(besideStore.getState().now?.front ?? app));
