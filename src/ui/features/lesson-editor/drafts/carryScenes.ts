/**
 * Moves the starts and ends of scenes to an edited version of their run. A boundary is found again as a
 * comment is: by its step, counted from the fault before it.
 */
import type { SceneBoundary } from '../../../../lessons';
import { evaluateAnswerOptions } from '../../../../lessons';
import { CONDITION_SEARCH_LIMIT_MS } from '../../../../lessons/limits';
import {
  endBeforeCommand,
  isPosition,
  locateTime,
  toSceneBoundary,
} from '../../../../lessons/sceneBoundaries';
import { isAfter } from '../../../../measure/positions';
import { dependsOnScene } from '../../../../lessons/sceneSteps';
import { createAnchor } from '../../../../comments/anchorComment';
import { simulateStops } from '../../../../comments/listStops';
import { findWholeStep, placeAnchor } from '../../../../comments/placeComments';
import { RUN_START } from '../../../../measure/statusHistory';
import { listOutcomes } from '../../../../narration/outcomes/findOutcomes';
import { findStepAt } from '../../../../narration/steps/stepList';
import { msToUs } from '../../../../scenario/buildRunSpec';
import { createGoalWatcher } from '../../../../session/goals/goalEvaluation';
import type { Goal } from '../../../../scenario/types';
import type { CommandRecord, Playhead, Session } from '../../../../session/types';
import { runInTimeSlices } from '../../../lib/timeSlicing';
import { describeOutcomeScene, EXERCISE_ANSWER, outlineAnswer } from './createScenesFromStops';
import type { DraftSceneChange } from './draftEdits';
import type { DraftScene } from './lessonDraft';
import { createLessonSceneSession, locateScene } from './simulateScenePreview';
import { getSceneRange, hasRules } from './stepEdits';

const SLICE_EVENTS = 1_000;

interface Edit {
  readonly before: Session;
  readonly after: Session;
  /** By the index of each earlier command, what it has become. */
  readonly successors: ReadonlyMap<number, CommandRecord>;
  /** The two runs are the same before this time. */
  readonly forkUs: number;
}

interface Place {
  readonly position: Playhead;
  readonly stop?: DraftScene['stop'];
}

interface PlacedBoundary extends Place {
  readonly boundary: SceneBoundary;
}

function describeAction({ command }: CommandRecord): string {
  const { atMs: _atMs, after: _after, id: _id, origin: _origin, ...action } = command;
  return JSON.stringify(Object.entries(action).sort(([a], [b]) => (a < b ? -1 : 1)));
}

const describeCommand = (record: CommandRecord): string =>
  `${record.us} ${record.command.after ?? 0} ${describeAction(record)}`;

/** Commands need no ID, so they are paired: the unchanged first, then the moved, and then those of one kind. */
function compareRuns(before: Session, after: Session): Edit {
  const successors = new Map<number, CommandRecord>();
  const added = new Set(after.commands);
  const pair = (describe: (record: CommandRecord) => string): void => {
    for (const record of before.commands.filter(({ index }) => !successors.has(index))) {
      const match = [...added].find((one) => describe(one) === describe(record));
      if (match !== undefined && added.delete(match)) successors.set(record.index, match);
    }
  };
  pair(describeCommand);
  const changed = [...added, ...before.commands.filter(({ index }) => !successors.has(index))];
  pair(describeAction);
  pair(({ us, command }) => `${us} ${command.do}`);
  pair(({ command }) => command.do);
  return { before, after, successors, forkUs: Math.min(...changed.map(({ us }) => us)) };
}

/** Returns the first command after `position` that the edit has kept. */
function findNextCommand(
  { before, successors }: Edit,
  position: Playhead,
): CommandRecord | undefined {
  return before.commands
    .filter(
      ({ index, outcome }) =>
        successors.has(index) && (outcome?.event ?? Infinity) >= position.event,
    )
    .sort((a, b) => a.us - b.us || (a.outcome?.event ?? 0) - (b.outcome?.event ?? 0))[0];
}

/** Returns the end of the stretch after `position` in the edited run, which is just before that command. */
function findLimit(edit: Edit, position: Playhead): PlacedBoundary | null {
  const next = findNextCommand(edit, position);
  const boundary = next && endBeforeCommand(edit.after, edit.successors.get(next.index)!);
  return boundary ? { boundary, position: locateTime(edit.after, boundary) } : null;
}

/** Finds the step of `event` in the edited run. */
function findStep({ before, after, successors }: Edit, event: number): Place {
  const found = createAnchor(before, event);
  if (found === null) return { position: RUN_START, stop: 'missing' };
  const { anchor, base: own } = found;
  const successor = own && successors.get(own.index);
  const { state, until } = placeAnchor(after, anchor, own && (successor ?? null));
  const position = until === 0 ? RUN_START : { event: until, us: after.trace.timeUs(until - 1) };
  if (state !== 'found') return { position, stop: state };
  if (successor === undefined || anchor.when !== undefined) return { position };
  const { effect } = after.commands[successor.index]!.outcome ?? {};
  const isSame =
    describeAction(own!) === describeAction(successor) && effect === own!.outcome?.effect;
  return { position, ...(!isSame && { stop: 'changed' }) };
}

const getLimitUs = ({ scenario }: Session): number => msToUs(scenario.untilMs ?? Infinity);

function getPositionAt(run: Session, us: number): Playhead {
  run.seekUs(Math.min(us, getLimitUs(run)));
  return run.playhead;
}

/** A place between two steps keeps its distance to the step before it, or to a nearer fault after it. */
function findPlace(edit: Edit, { event, us }: Playhead): Place {
  const { before, after, successors, forkUs } = edit;
  const begun = findStepAt(before, event);
  const step = begun && findWholeStep(before, begun.first);
  const offsetUs = us - (step?.us ?? 0);
  const next = findNextCommand(edit, { event, us });
  const nextUs = next === undefined ? Infinity : successors.get(next.index)!.us;
  if (next !== undefined && next.us > us && next.us - us < offsetUs)
    return { position: getPositionAt(after, Math.max(0, nextUs - (next.us - us))) };
  if (us < forkUs) return { position: { event, us } };
  const place = step === null ? { position: RUN_START } : findStep(edit, step.first);
  if (offsetUs <= 0 || place.stop === 'missing') return place;
  const later = getPositionAt(after, place.position.us + offsetUs);
  const limit = later.us < nextUs ? null : findLimit(edit, { event, us });
  const position = limit?.position ?? later;
  return isAfter(position, place.position) ? { ...place, position } : place;
}

async function findGoal(
  run: Session,
  goal: Goal,
  from: Playhead,
  lastUs: number,
): Promise<Playhead | null> {
  const watch = createGoalWatcher(goal, from);
  const find = (): Playhead | null => watch.metBy(run, run.frontier);
  await runInTimeSlices(() => find() !== null || run.computeTo(lastUs, SLICE_EVENTS));
  const found = find();
  return found !== null && found.us <= lastUs ? found : null;
}

function isPastNextCommand(
  { after, successors }: Edit,
  next: CommandRecord | null | undefined,
  { event }: Playhead,
): boolean {
  const outcome = next && after.commands[successors.get(next.index)!.index]!.outcome;
  return event > (outcome?.event ?? Infinity);
}

/** An author's condition stays while it is met before the fault that used to follow it. */
async function carryBoundary(
  edit: Edit,
  boundary: SceneBoundary,
  former: Playhead | null,
  from: Playhead,
): Promise<PlacedBoundary> {
  const { after, successors } = edit;
  const limit = former && 'commands' in boundary && findLimit(edit, former);
  if (limit && isAfter(limit.position, from)) return limit;
  if (!('atMs' in boundary) && !isPosition(boundary)) {
    const next = former && findNextCommand(edit, former);
    const lastUs = next
      ? successors.get(next.index)!.us
      : from.us + msToUs(CONDITION_SEARCH_LIMIT_MS);
    const position = await findGoal(after, boundary, from, lastUs);
    if (position !== null && !isPastNextCommand(edit, next, position))
      return { position, boundary };
  }
  if (former === null) return { position: from, boundary };
  const found = findPlace(edit, former);
  // A similar step does not count if the previous scene has already shown it.
  const firstEvent = from.event + (found.stop === 'changed' ? 1 : 0);
  const isEarly = found.position.event < firstEvent || found.position.us < from.us;
  const position = isEarly ? from : found.position;
  const stop = isEarly || !isPosition(boundary) ? 'missing' : found.stop;
  return { position, stop, boundary: toSceneBoundary(after, from, position) };
}

type PlacedOutcome = PlacedBoundary & Partial<Pick<DraftScene, 'title' | 'caption'>>;

/** An exercise's answer moves to the new end. Texts that the author has changed stay, and get a flag. */
function carryAnswer(
  { before, after }: Edit,
  scene: DraftScene,
  from: Playhead,
): PlacedOutcome | undefined {
  const [was, now] = [outlineAnswer(before, RUN_START), outlineAnswer(after, from)];
  if (!was || !now) return undefined;
  const position = { event: now.event, us: now.us };
  const isGenerated = scene.title === was.title && scene.caption === was.caption;
  const isSame = now.title === was.title && now.caption === was.caption;
  return {
    position,
    boundary: toSceneBoundary(after, from, position),
    ...(isGenerated ? { title: now.title, caption: now.caption } : !isSame && { stop: 'changed' }),
  };
}

/** A scene that ends at an outcome moves to the new one. Its caption has measurements, so it is written again, unless the author has changed it. */
function carryOutcome(
  edit: Edit,
  scene: DraftScene,
  former: Playhead,
  from: Playhead,
): PlacedOutcome | undefined {
  if (scene.origin === EXERCISE_ANSWER) return carryAnswer(edit, scene, from);
  const { before, after } = edit;
  const old = listOutcomes(before, former.event, former.event).find(({ us }) => us === former.us);
  const next = findNextCommand(edit, former);
  const position = old && listOutcomes(after, from.event).find((one) => !isAfter(from, one));
  if (!old || !position || isPastNextCommand(edit, next, position)) return undefined;
  const [was, now] = [describeOutcomeScene(before, old), describeOutcomeScene(after, position)];
  return {
    position,
    boundary: toSceneBoundary(after, from, position),
    ...(now.title !== was.title && { stop: 'changed' }),
    ...(scene.caption === was.caption && { caption: now.caption }),
  };
}

/**
 * Returns, by key, the changes with which `scenes` play `scenario`. They must all have the same run, and
 * include the scenes that they continue.
 */
export async function carryScenes(
  scenes: readonly DraftScene[],
  scenario: DraftScene['scenario'],
): Promise<ReadonlyMap<string, DraftSceneChange>> {
  const [before, after] = [await loadRun(scenes[0]!.scenario), await loadRun(scenario)];
  const edit = compareRuns(before, after);
  // An outcome is known only once the run has settled.
  if (scenes.some(({ caption }) => caption !== undefined))
    for (const run of [before, after])
      await runInTimeSlices(() => simulateStops(run, SLICE_EVENTS));
  const changes = new Map<string, DraftSceneChange>();
  let position = RUN_START;
  for (const scene of scenes) {
    const former = await locateScene(before, getSceneRange({ title: '', scenes }, scene));
    const lengthUs = (former.until?.us ?? 0) - (former.from?.us ?? 0);
    const placeAt = (us: number, origin: Playhead): PlacedBoundary => {
      const place = getPositionAt(after, Math.max(0, us));
      return { position: place, stop: 'missing', boundary: toSceneBoundary(after, origin, place) };
    };
    // A question or a task needs some of the run, so it keeps its length if it would get none.
    const needsTime = scene.task !== undefined || (scene.ask && dependsOnScene(scene.ask));
    let start = scene.from && (await carryBoundary(edit, scene.from, former.from, RUN_START));
    if (needsTime && start && start.position.us >= getLimitUs(after))
      start = placeAt(getLimitUs(after) - lengthUs, RUN_START);
    const from = start?.position ?? (scene.continues ? position : RUN_START);
    const until = hasRules(scene) ? undefined : scene.until;
    const outcome =
      scene.caption !== undefined && until && former.until
        ? carryOutcome(edit, scene, former.until, from)
        : undefined;
    let end = outcome ?? (until && (await carryBoundary(edit, until, former.until, from)));
    if (needsTime && end && (end.stop === 'missing' || !isAfter(end.position, from)))
      end = placeAt(from.us + lengthUs, from);
    const last = end?.position ?? getPositionAt(after, from.us + lengthUs);
    position = scene.staysPaused ? from : last;
    const listCorrect = (run: Session, first: Playhead | null, to: Playhead | null): string =>
      scene.ask && first && to
        ? evaluateAnswerOptions(run, scene.ask, first, to)
            .map(({ met }) => met)
            .join()
        : '';
    const hasOtherAnswer =
      listCorrect(before, former.from, former.until) !== listCorrect(after, from, last);
    changes.set(scene.key, {
      scenario,
      ...(outcome?.title && { title: outcome.title }),
      caption: outcome?.caption ?? scene.caption,
      from: start?.boundary,
      until: end?.boundary ?? scene.until,
      stop: end?.stop ?? start?.stop ?? (hasOtherAnswer ? 'answer' : scene.stop),
    });
  }
  return changes;
}

async function loadRun(scenario: DraftScene['scenario']): Promise<Session> {
  const run = await createLessonSceneSession(scenario);
  if (!run.ok) throw new Error(run.problems[0]?.problem);
  return run.value;
}
