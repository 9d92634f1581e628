/** Opens draft scenes on the stage, and sets their start and end from the playhead. */
import type { Moment } from '../../../lessons';
import { loadBeside } from '../../../lessons';
import type { Scenario } from '../../../scenario/types';
import type { App } from '../../state/context/app';
import { playAhead } from './ahead';
import { besideNow, momentOf, runNow } from './capture';
import type { DraftScene } from './draft';
import { changeScene } from './ourDesk';

/** Maps a scenario to the scene that was captured from it or opened as it. */
const onStage = new WeakMap<Scenario, string>();

export function noteOnStage(scenario: Scenario, key: string): void {
  onStage.set(scenario, key);
}

/** True if the stage shows this scene's run, even if the user has modified the run. */
export function isOnStage({ session }: App, key: string): boolean {
  return onStage.get(session.scenario) === key;
}

/** Opens a scene's run on the stage at the scene's start. */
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

/**
 * Moves the scene's start or end to the playhead, and saves the commands that the user has added to
 * the run.
 */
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
