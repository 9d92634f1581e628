/** Scenes of the lesson that is written, on the stage: shown there, and cut to length by going there. */
import type { Moment } from '../../../lessons';
import { loadBeside } from '../../../lessons';
import type { Scenario } from '../../../scenario/types';
import type { App } from '../../state/context/app';
import { playAhead } from './ahead';
import { besideNow, momentOf, runNow } from './capture';
import type { DraftScene } from './draft';
import { changeScene } from './ourDesk';

/** Which run stood on the stage when a scene was taken from it or shown there. */
const onStage = new WeakMap<Scenario, string>();

/** Notes that this run is that of a scene. */
export function noteOnStage(scenario: Scenario, key: string): void {
  onStage.set(scenario, key);
}

/** True if the stage shows the run of this scene, changed by hand or not. */
export function isOnStage({ session }: App, key: string): boolean {
  return onStage.get(session.scenario) === key;
}

/** Puts the run of a scene on the stage, where the scene opens. */
export async function showScene(app: App, { key, ...scene }: DraftScene): Promise<void> {
  const ahead = await playAhead(scene);
  if (!('run' in ahead)) return;
  const { scenario, from } = ahead;
  const shown = { ...scenario, ...(scene.show && { view: scene.show }) };
  noteOnStage(shown, key);
  const first = { scenario, algorithm: ahead.run.algorithm };
  const others = await loadBeside(scene.beside ?? [], first, 'beside', 'file');
  await app.ways.openPlace(shown, from, 'push', others.ok ? others.value : []);
}

/** The scene begins, or ends, where the stage stands, with what has been done there since. */
export async function moveEdge(app: App, key: string, edge: 'from' | 'until'): Promise<void> {
  const place: Moment = momentOf(app.session.playhead) ?? { atMs: 0 };
  const scenario = await runNow(app);
  const isStart = edge === 'from' && 'atMs' in place && place.atMs === 0;
  changeScene(key, {
    scenario,
    beside: besideNow(),
    [edge]: isStart ? undefined : place,
    // An end that the author chose stays when the question is removed.
    ...(edge === 'until' && { previousEnd: undefined }),
  });
}
