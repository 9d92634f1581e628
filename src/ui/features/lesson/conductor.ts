/**
 * Plays a lesson on a stage: opens the run of each scene where the scene begins, lets it go on as far as the scene
 * does and no further, and gives back the run that was open before. Knows no React; what it says is in the store.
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

/** Opens a lesson at one of its scenes; what was open before stands again when it is left. */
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

/** Another scene of the lesson that stands, or the same anew. `asker`: the question it is to explain. */
export function toScene(app: App, at: number, asker: number | null = null): void {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null) void openScene(app, standing, at, { asker });
}

/** A scene as it is once all of it was seen and said. One with a task opens as ever: nobody has done it. */
export function toSceneSeen(app: App, at: number): void {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null) void openScene(app, standing, at, { seen: true });
}

/** The lesson from its first scene, as if nothing had been answered. */
export function startAgain(app: App): void {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null) void openScene(app, { ...standing, tried: {} }, 0);
}

interface Opening {
  /** The question that it is to explain. */
  readonly asker?: number | null;
  readonly entry?: 'push' | 'keep';
  /** At its end, with everything said. */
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
    // The run of the scene before stays on the stage until the next is there.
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
  // What is asked is not shown before it is answered.
  const end = scene.scene.ask === undefined || last !== null ? run.until : run.from;
  const isThere = await stage(app, { ...opened, run }, last ?? run.from, end, entry);
  const { standing } = lesson.getState();
  if (standing?.run !== run) return;
  const now = last === null ? 'stands' : 'seen';
  lesson.setState({
    standing: { ...standing, phase: isThere ? now : 'failed', revealed: last !== null, end: last },
  });
}

/** A task needs no more than its start, where its document names the end: what comes is the learner's own run. */
function isKnown({ from, scene: { scene, scenario } }: Rehearsal): boolean {
  const isOpen = scene.ask === undefined && scene.until === undefined;
  return from !== null && scene.task !== undefined && isOpen && scenario.untilMs !== undefined;
}

/** Puts the run of the scene on the stage, paused at `place`; it will go no further than `end`. */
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

/** The scenario without what it says of itself, looked at as the scene wants, ending with it. */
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

/** Takes an answer and shows what happens, from where it was asked: whatever was done meanwhile is gone. */
export async function answer(app: App, chosen: number): Promise<void> {
  const { standing } = app.stores.lesson.getState();
  const { run = null } = standing ?? {};
  if (standing === null || run === null || run.from === null) return;
  if (standing.phase !== 'stands') return;
  // Only the first answer counts.
  const tried = { [standing.at]: run.options[chosen]?.met === true, ...standing.tried };
  const { loaded, id, at, asker } = standing;
  keepPlace({ id, at: asker ?? at, of: loaded.scenes.length, tried });
  const answered = { ...standing, run, chosen, tried, revealed: true, phase: 'plays' } as const;
  if (await stage(app, answered, run.from, run.until, 'keep')) app.controls.play();
}

/** Lets a question be seen that a room has been asked: nobody has chosen. False if there is none, or no run. */
export async function showUnanswered(app: App): Promise<boolean> {
  const { standing } = app.stores.lesson.getState();
  if (standing === null || !isAsked(standing)) return false;
  const { run } = standing;
  if (run === null || run.from === null) return false;
  return stage(app, { ...standing, run, phase: 'plays' }, run.from, run.until, 'keep');
}

/** Says the right answer of a scene that was seen, or takes it back. */
export function reveal({ stores }: App, revealed: boolean): void {
  const { standing } = stores.lesson.getState();
  if (standing !== null) stores.lesson.setState({ standing: { ...standing, revealed } });
}

/** How the task of the scene stands at the playhead; null: there is none. */
export function taskState({ session, stores }: App): TaskState | null {
  const { standing } = stores.lesson.getState();
  const { run = null } = standing ?? {};
  const task = run?.scene.scene.task;
  if (run === null || run.from === null || task === undefined) return null;
  return taskNow(session, task, run.from, atEnd(session));
}

/**
 * What is said where the run goes no further and the goal is not met: that the scene is lost only if nothing can be done
 * any more. `mayAct`: the task allows another change.
 */
export function overText(ended: RunEnd | null, mayAct: boolean): string {
  const isStill = ended?.reason === 'quiet' || ended?.reason === 'held';
  return isStill && mayAct ? 'lesson.still' : 'lesson.over';
}

/** True if the run as far as it is known solves the task, wherever one looks at it. */
export function isSolvedRun({ session, stores }: App): boolean {
  const { run = null } = stores.lesson.getState().standing ?? {};
  const task = run?.scene.scene.task;
  if (run === null || run.from === null || task === undefined) return false;
  return taskNow(session, task, run.from, session.ended !== null, session.frontier).solved;
}

/** Looks at how far the run has come: the scene is seen at its end, a task when it is solved. */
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
  // Before the answer the run ends where it is asked.
  if (isAsked(standing)) return;
  if (phase === 'seen' || atEnd(session)) {
    // What ends a scene is one event: what else happens at that instant is not shown, nor spoken of.
    const end = overAt(session, scene, from);
    if (phase !== 'seen' || end?.event !== standing.end?.event)
      stores.lesson.setState({ standing: { ...standing, phase: 'seen', end } });
    if (end !== null && end.event < session.playhead.event) stopAt(app, end);
  } else if (phase === 'stands' && stores.player.getState().playing) {
    stores.lesson.setState({ standing: { ...standing, phase: 'plays' } });
  }
}

/** It stands still where the task was solved, and is told why that worked. */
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

/** Puts the playhead there and leaves it there. */
export function stopAt({ session, controls }: App, place: Playhead): void {
  standAt(session, place);
  controls.pause();
}

/** Another run was opened on this stage: the lesson makes room, and its place is kept. */
export function makeRoom(app: App): void {
  const { session, stores } = app;
  const { standing } = stores.lesson.getState();
  const { onStage = null } = standing ?? {};
  if (standing === null || onStage === null || session.scenario === onStage) return;
  // Its own run is still on its way to the stage.
  if (standing.phase === 'opens') return;
  stores.lesson.setState({ standing: null, before: null });
  const { loaded, id, at, tried } = standing;
  const way = { key: 'lesson.return', go: () => openLesson(app, loaded, id, at, tried) };
  notify({ key: 'lesson.madeRoom', values: {}, tone: 'info', way });
}

/**
 * Leaves the lesson: the run that was open before stands again as it was, with all that could be undone in it and beside
 * what it was compared with.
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
  // Else so much was done since that it is no longer remembered as a change.
  if (session.scenario !== scenario) void ways.openPlace(whole, place, 'keep', beside);
  else if (beside.length > 0) void standBeside(own, beside, true);
}
