/**
 * Plays a lesson on the stage: opens each scene's run at its start, stops it at its end, and
 * restores the previous run afterward. Independent of React. Its state lives in the lesson store.
 */
import type { LoadedLesson, Rehearsal, TaskState } from '../../../lessons';
import { fillText, overAt, rehearse, standAt, taskNow } from '../../../lessons';
import type { Scenario } from '../../../scenario/types';
import type { Playhead, RunEnd } from '../../../session/types';
import { finishInvitation } from '../../state/stores/guideStore';
import { notify } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { standBeside } from '../compare/comparing';
import { inSlices } from '../../lib/inSlices';
import { atEnd } from '../../state/player/end';
import type { Standing } from '../../state/stores/lessonStore';
import { isAsked } from '../../state/stores/lessonStore';
import type { Tried } from '../../state/stores/places';
import { keepPlace } from '../../state/stores/places';

/**
 * Opens a lesson at scene `at`, and remembers the current run so that leaving the lesson restores
 * it.
 */
export function openLesson(
  app: App,
  loaded: LoadedLesson,
  id: string,
  at: number,
  tried: Tried = {},
): void {
  const { session, stores, ways } = app;
  const isFirst = stores.lesson.getState().standing === null;
  if (isFirst) {
    const { scenario, playhead: place } = session;
    const beside = besideStore.getState().now?.sides.slice(1) ?? [];
    const others = beside.map(({ app: { session: other } }) => ({
      scenario: other.toScenario(),
      algorithm: other.algorithm,
    }));
    const whole = ways.content().scenario;
    stores.lesson.setState({ before: { scenario, whole, place, beside: others } });
  }
  stores.view.setState({ panel: null, timeline: false });
  pageStore.setState({ dialog: null, trouble: null });
  void openScene(app, { loaded, id, tried }, at, { entry: isFirst ? 'push' : 'keep' });
}

/**
 * Opens or restarts a scene of the current lesson. `asker` is the index of the question scene to
 * return to.
 */
export function toScene(app: App, at: number, asker: number | null = null): void {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null) void openScene(app, standing, at, { asker });
}

/**
 * Opens a scene at its end with the answer revealed. A task scene opens at its start, since it is
 * still unsolved.
 */
export function toSceneSeen(app: App, at: number): void {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null) void openScene(app, standing, at, { seen: true });
}

/** Restarts the lesson from its first scene and clears all answers. */
export function startAgain(app: App): void {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null) void openScene(app, { ...standing, tried: {} }, 0);
}

interface Opening {
  /** Index of the question scene that this scene is opened to explain. */
  readonly asker?: number | null;
  readonly entry?: 'push' | 'keep';
  /** Open at the scene's end, with the answer revealed. */
  readonly seen?: boolean;
}

async function openScene(
  app: App,
  { loaded, id, tried }: Pick<Standing, 'loaded' | 'id' | 'tried'>,
  at: number,
  { asker = null, entry = 'keep', seen = false }: Opening = {},
): Promise<void> {
  const { lesson } = app.stores;
  const scene = loaded.scenes[at];
  const of = loaded.scenes.length;
  if (asker === null) keepPlace({ id, at, of, tried });
  app.controls.pause();
  const phase = scene === undefined ? 'seen' : 'opens';
  const fresh = { run: null, onStage: null, chosen: null, end: null, solved: null } as const;
  const opened = { ...fresh, revealed: false, loaded, id, at, phase, asker, tried } as const;
  lesson.setState(({ standing }) => ({
    // The previous scene's run stays on the stage until the next one is ready.
    standing: { ...opened, onStage: standing?.onStage ?? null },
  }));
  if (scene === undefined) {
    finishInvitation('lesson');
    return;
  }
  const mine = lesson.getState().standing;
  const isMine = (): boolean => lesson.getState().standing === mine;
  const run = rehearse(scene);
  if (!(await inSlices(() => run.goOn() || isKnown(run), isMine))) return;
  if (run.from === null || (run.until === null && scene.scene.ask !== undefined)) {
    lesson.setState({ standing: { ...opened, phase: 'failed', run } });
    return;
  }
  const last = seen && scene.scene.task === undefined ? run.until : null;
  // Do not play past the question until it is answered.
  const end = scene.scene.ask === undefined || last !== null ? run.until : run.from;
  const isThere = await stage(app, { ...opened, run }, last ?? run.from, end, entry);
  const { standing } = lesson.getState();
  if (standing?.run !== run) return;
  const now = last === null ? 'stands' : 'seen';
  lesson.setState({
    standing: { ...standing, phase: isThere ? now : 'failed', revealed: last !== null, end: last },
  });
}

/**
 * A task whose scenario has an explicit end only needs its start computed, because the learner
 * determines the rest.
 */
function isKnown({ from, scene: { scene, scenario } }: Rehearsal): boolean {
  const isOpen = scene.ask === undefined && scene.until === undefined;
  return from !== null && scene.task !== undefined && isOpen && scenario.untilMs !== undefined;
}

/** Opens the scene's run on the stage, paused at `place` and limited to `end`. */
function stage(
  { stores, ways }: App,
  standing: Standing & { readonly run: Rehearsal },
  place: Playhead,
  end: Playhead | null,
  entry: 'push' | 'keep',
): Promise<boolean> {
  const { scene, scenario, beside } = standing.run.scene;
  const onStage = sceneScenario(scenario, scene.show, end);
  stores.lesson.setState({ standing: { ...standing, onStage } });
  stores.view.setState({ messages: 'focus' });
  return ways.openPlace(onStage, place, entry, beside);
}

/**
 * Strips the scenario's descriptive fields, applies the scene's view settings and ends the run at
 * `end`.
 */
export function sceneScenario(
  scenario: Scenario,
  { select, messages, pace }: NonNullable<LoadedLesson['lesson']['scenes'][number]['show']> = {},
  end: Playhead | null,
): Scenario {
  const { name: _, about: _about, watch: _watch, notes: _notes, view: _view, ...run } = scenario;
  const view = {
    ...(select !== undefined && { select }),
    ...(messages !== undefined && { messages }),
    ...(pace !== undefined && { pace }),
  };
  return { ...run, view, ...(end !== null && { untilMs: end.us / 1000 }) };
}

/**
 * Records an answer and plays the scene from the question, discarding any changes made to the run
 * in the meantime.
 */
export async function answer(app: App, chosen: number): Promise<void> {
  const { standing } = app.stores.lesson.getState();
  const { run = null } = standing ?? {};
  if (standing === null || run === null || run.from === null) return;
  if (standing.phase !== 'stands') return;
  // Only the first answer counts toward the score.
  const tried = { [standing.at]: run.options[chosen]?.met === true, ...standing.tried };
  const { loaded, id, at, asker } = standing;
  keepPlace({ id, at: asker ?? at, of: loaded.scenes.length, tried });
  const answered = { ...standing, run, chosen, tried, revealed: true, phase: 'plays' } as const;
  if (await stage(app, answered, run.from, run.until, 'keep')) app.controls.play();
}

/**
 * Unlocks a question's outcome for an audience without choosing an answer. Returns false if there
 * is no open question or no run.
 */
export async function showUnanswered(app: App): Promise<boolean> {
  const { standing } = app.stores.lesson.getState();
  if (standing === null || !isAsked(standing)) return false;
  const { run } = standing;
  if (run === null || run.from === null) return false;
  return stage(app, { ...standing, run, phase: 'plays' }, run.from, run.until, 'keep');
}

export function reveal({ stores }: App, revealed: boolean): void {
  const { standing } = stores.lesson.getState();
  if (standing !== null) stores.lesson.setState({ standing: { ...standing, revealed } });
}

/** Evaluates the scene's task at the playhead. Returns null if the scene has no task. */
export function taskState({ session, stores }: App): TaskState | null {
  const { standing } = stores.lesson.getState();
  const { run = null } = standing ?? {};
  const task = run?.scene.scene.task;
  if (run === null || run.from === null || task === undefined) return null;
  return taskNow(session, task, run.from, atEnd(session));
}

/**
 * Picks the message for a run that ended with the goal unmet. The task is only reported as failed
 * if nothing more can be done. `mayAct` is true if the task allows another change.
 */
export function overText(ended: RunEnd | null, mayAct: boolean): string {
  const isStill = ended?.reason === 'quiet' || ended?.reason === 'held';
  return isStill && mayAct ? 'lesson.still' : 'lesson.over';
}

/** True if the computed run solves the task, regardless of the playhead position. */
export function isSolvedRun({ session, stores }: App): boolean {
  const { run = null } = stores.lesson.getState().standing ?? {};
  const task = run?.scene.scene.task;
  if (run === null || run.from === null || task === undefined) return false;
  return taskNow(session, task, run.from, session.ended !== null, session.frontier).solved;
}

/** Marks the scene as finished when the run reaches its end or the task is solved. */
export function look(app: App): void {
  const { session, stores } = app;
  const { standing } = stores.lesson.getState();
  const { run = null } = standing ?? {};
  if (standing === null || run === null || run.from === null) return;
  if (standing.phase === 'opens' || standing.phase === 'failed') return;
  if (session.scenario !== standing.onStage) return;
  if (run.scene.scene.task !== undefined) lookAtTask(app, standing, run, run.from);
  else lookAtScene(app, standing, run, run.from);
}

function lookAtScene(
  app: App,
  standing: Standing,
  { scene: { scene } }: Rehearsal,
  from: Playhead,
): void {
  const { session, stores } = app;
  const { phase } = standing;
  // Until the question is answered, the run ends at the question.
  if (isAsked(standing)) return;
  if (phase === 'seen' || atEnd(session)) {
    // A scene ends at one specific event. Later events with the same timestamp are neither shown
    // nor described.
    const end = overAt(session, scene, from);
    if (phase !== 'seen' || end?.event !== standing.end?.event)
      stores.lesson.setState({ standing: { ...standing, phase: 'seen', end } });
    if (end !== null && end.event < session.playhead.event) stopAt(app, end);
  } else if (phase === 'stands' && stores.player.getState().playing) {
    stores.lesson.setState({ standing: { ...standing, phase: 'plays' } });
  }
}

/** Pauses at the point where the task was solved and shows the explanation. */
function lookAtTask(app: App, standing: Standing, run: Rehearsal, from: Playhead): void {
  const { session, stores } = app;
  const { phase } = standing;
  if (phase !== 'stands' && phase !== 'plays') return;
  const state = taskState(app);
  if (state?.solved === true) {
    const place = state.at ?? session.playhead;
    const { done } = run.scene.scene.task ?? {};
    const solved = done === undefined ? null : fillText(done, session, from, place);
    stores.lesson.setState({ standing: { ...standing, phase: 'seen', solved } });
    stopAt(app, place);
  } else if (phase === 'stands' && stores.player.getState().playing) {
    stores.lesson.setState({ standing: { ...standing, phase: 'plays' } });
  }
}

export function stopAt({ session, controls }: App, place: Playhead): void {
  standAt(session, place);
  controls.pause();
}

/** Closes the lesson when another run is opened on this stage, and offers a way to resume it. */
export function makeRoom(app: App): void {
  const { session, stores } = app;
  const { standing } = stores.lesson.getState();
  const { onStage = null } = standing ?? {};
  if (standing === null || onStage === null || session.scenario === onStage) return;
  // The scene's own run is still loading.
  if (standing.phase === 'opens') return;
  stores.lesson.setState({ standing: null, before: null });
  const { loaded, id, at, tried } = standing;
  const way = { key: 'lesson.return', go: () => openLesson(app, loaded, id, at, tried) };
  notify({ key: 'lesson.madeRoom', values: {}, tone: 'info', way });
}

/**
 * Closes the lesson and restores the previous run, including its undo history and any side-by-side
 * comparison.
 */
export function leave(app: App): void {
  const own = besideStore.getState().now?.own ?? app;
  const { stores, session, controls, ways } = own;
  besideStore.setState({ now: null });
  const { before } = stores.lesson.getState();
  stores.lesson.setState({ standing: null, before: null });
  if (before === null) return;
  const { scenario, whole, place, beside } = before;
  while (session.scenario !== scenario && controls.canUndo()) controls.undo();
  // The undo history no longer reaches back to that run, so reopen it from the saved copy.
  if (session.scenario !== scenario) void ways.openPlace(whole, place, 'keep', beside);
  else if (beside.length > 0) void standBeside(own, beside, true);
}
