/** What stands on the stage, as a scene: the run with all that was done in it, the instant, how it is looked at. */
import type { Moment, Scene, SceneView } from '../../../lessons';
import { asScript } from '../../../lessons';
import { entryLike } from '../../../scenario/library';
import type { LinkedRun, Scenario } from '../../../scenario/types';
import { withVersions } from '../../../scenario/versions';
import type { Playhead } from '../../../session/types';
import type { App } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';

/** The scenario as a scene has it: without what it says of itself, all that was done in it part of its script. */
function sceneRun({ scenario, made }: LinkedRun): Scenario {
  const { name: _name, about: _about, watch: _watch, notes: _notes, ...told } = scenario;
  const { view: _view, point: _point, ...run } = told;
  return withVersions(asScript(run), made);
}

/** The run on the stage: one of the library by its id where it is that one untouched, else all of it. */
export async function runNow({ ways }: App): Promise<Scene['scenario']> {
  const content = ways.content(false);
  return (await entryLike(content.scenario))?.id ?? sceneRun(content);
}

/** The clusters that it is compared with. */
export const besideNow = (): readonly Scenario[] | undefined =>
  besideStore.getState().now?.runs(false).map(sceneRun);

/** How the run is looked at now, as far as a scene can say it. */
export function viewNow({ ways }: App): SceneView | null {
  const { select, messages, pace } = ways.content(false).scenario.view ?? {};
  const view: SceneView = {
    ...(select !== undefined && { select }),
    ...(messages !== undefined && { messages }),
    ...(typeof pace === 'number' && { pace }),
  };
  return Object.keys(view).length === 0 ? null : view;
}

/** The instant of a place; null for the start, before anything has happened. */
export function momentOf({ event, us }: Playhead): Moment | null {
  return event === 0 && us === 0 ? null : { atMs: us / 1000 };
}

/**
 * True if nobody has chosen an instant yet: a run that was just opened plays by itself, and whoever takes it before
 * anything has happened means all of it.
 */
export function isWhole({ session, stores }: App): boolean {
  const { playhead, facts } = session;
  // Who leads from the start is how the run begins, and nothing that happened.
  const isTold = facts.some(
    ({ fact, event, us }) =>
      event < playhead.event && us > 0 && (fact === 'command' || fact === 'seated'),
  );
  return !isTold && stores.player.getState().playing;
}

/** The scene of the lesson that stands on the stage, if it is as it opened: then it is taken as it is. */
export function sceneOnStage({ session, stores }: App): Scene | null {
  const { run = null, phase } = stores.lesson.getState().standing ?? {};
  const from = run?.from;
  if (run === null || !from || phase !== 'stands') return null;
  const { playhead, commands } = session;
  const isUntouched = !commands.some(({ origin }) => origin === 'hand');
  const isThere = playhead.event === from.event && playhead.us === from.us;
  return isThere && isUntouched ? run.scene.scene : null;
}
