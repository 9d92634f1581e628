/** Draws the scenes of a template, and repeats the draw until one is accepted. */
import type { NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { formatNode } from '../../lib/nodeNames';
import { getCandidateIds } from '../../scenario/expandNodeList';
import type { FormerRelease } from '../../scenario/versions/formerReleases';
import { withFormerAlgorithm } from '../../scenario/versions/formerReleases';
import type { Goal, Result } from '../../scenario/types';
import { validateScenario } from '../../scenario/validation/validateScenario';
import {
  failWithProblem,
  formatValueForErrorMessage,
} from '../../scenario/validation/validationProblems';
import { MAX_DRAWS_PER_INSTANCE } from '../limits';
import { omitNextFaults } from '../nextFaults';
import type { LoadedLessonScene, PlayableScene } from '../readLesson';
import { withFormerEnd } from '../sceneSteps';
import { markStandInAnswer } from '../studentsCopy';
import type { LessonQuestion, LessonScene, SceneBoundary, SceneTemplate } from '../types';
import { drawScenario } from './drawScenario';
import { findImpossibleLogs, findRejectionReason } from './rejectInstance';

/** A scene to draw from. Without `sharedBy`, only its own question decides which draws are rejected. */
export type TemplateScene = PlayableScene &
  Pick<LoadedLessonScene, 'sharedBy' | 'drawPool' | 'formerReleases'>;

export interface AcceptedDraw {
  readonly instances: readonly PlayableScene[];
  /** Why each earlier draw was rejected. */
  readonly rejections: readonly string[];
}

type Rename = (id: NodeId) => NodeId;

/** Returns why an instance is rejected, or null if it is usable. */
type Judge = (instances: readonly PlayableScene[]) => string | null;

function renameInGoal(goal: Goal, rename: Rename): Goal {
  const renameAll = (goals: readonly Goal[]): Goal[] =>
    goals.map((one) => renameInGoal(one, rename));
  if ('all' in goal) return { all: renameAll(goal.all) };
  if ('any' in goal) return { any: renameAll(goal.any) };
  if ('then' in goal) return { then: renameAll(goal.then) };
  if ('not' in goal) return { not: renameInGoal(goal.not, rename) };
  if ('figure' in goal || goal.node === undefined) return goal;
  return {
    ...goal,
    node: typeof goal.node === 'string' ? rename(goal.node) : goal.node.map(rename),
  };
}

function renameInQuestion(ask: LessonQuestion, rename: Rename): LessonQuestion {
  if (ask.answer !== undefined) {
    const { answer } = ask;
    if (answer.type === 'number' && answer.follower !== undefined)
      return { ...ask, answer: { ...answer, follower: rename(answer.follower) } };
    return answer.type === 'nodes' && answer.candidate !== undefined
      ? { ...ask, answer: { ...answer, candidate: rename(answer.candidate) } }
      : ask;
  }
  const options = ask.options.map((option) => {
    const { text, right } = option;
    if (typeof right !== 'object') return option;
    // An option such as "3" is a node's name only if its condition is about that node.
    const isName = 'node' in right && [right.node].flat().includes(text);
    return { ...option, text: isName ? rename(text) : text, right: renameInGoal(right, rename) };
  });
  return { ...ask, options };
}

function renameInScene(scene: LessonScene, rename: Rename): LessonScene {
  const { from, until, formerUntil, ask, task, show } = scene;
  const renameInBoundary = (boundary: SceneBoundary): SceneBoundary =>
    'atMs' in boundary ? boundary : renameInGoal(boundary, rename);
  return {
    ...scene,
    ...(from && { from: renameInBoundary(from) }),
    ...(until && { until: renameInBoundary(until) }),
    ...(formerUntil && { formerUntil: renameInBoundary(formerUntil) }),
    ...(ask && { ask: renameInQuestion(ask, rename) }),
    ...(task && { task: { ...task, goal: renameInGoal(task.goal, rename) } }),
    ...(show && {
      show: {
        ...show,
        ...(show.select !== undefined && { select: rename(show.select) }),
        ...(show.seenBy !== undefined && { seenBy: rename(show.seenBy) }),
      },
    }),
  };
}

/** Returns the draw with this number, or the reason why it is invalid. It simulates nothing. */
export function drawScenes(
  base: TemplateScene,
  key: string,
  number: number,
): readonly PlayableScene[] | string {
  const { algorithm, sharedBy: scenes = [base.scene] } = base;
  const { vary = {}, title, pool = title } = scenes[0] as LessonScene;
  const drawn = drawScenario(base, vary, `${key}/${pool}/${number}`);
  const baseIds = getCandidateIds(base.scenario.nodes);
  const renamed = scenes.map((scene) =>
    renameInScene(omitNextFaults(scene, baseIds), drawn.rename),
  );
  if (drawn.missing.size > 0)
    return `the scene refers to ${formatNode([...drawn.missing][0])}, but too few nodes were drawn to include it`;
  const checked = validateScenario(drawn.scenario, algorithm, 'link');
  if (!checked.ok)
    return `the scenario is invalid (${checked.problems[0]?.path}: ${checked.problems[0]?.problem})`;
  const scenario = checked.value;
  return renamed.map((scene) => ({ scene: { ...scene, scenario }, scenario, algorithm }));
}

function createJudge(vary: SceneTemplate, release?: FormerRelease): Judge {
  const checksLogs = release === undefined || release.hasDrawPools === true;
  const judge: Judge = (instances) =>
    (checksLogs ? findImpossibleLogs(instances[0] as PlayableScene, vary) : null) ??
    findRejectionReason(
      instances
        .map((one) => ({ ...one, scene: markStandInAnswer(one.scene) }))
        .map((one) => withFormerEnd(release ? withFormerAlgorithm(one, release.revision) : one)),
      vary,
    );
  // A template with few different draws would otherwise play the same ones over and over.
  const verdicts = new Map<string, string | null>();
  return (instances) => {
    const text = JSON.stringify(instances[0]?.scenario);
    if (!verdicts.has(text)) verdicts.set(text, judge(instances));
    return verdicts.get(text) ?? null;
  };
}

function findAcceptedDraw(base: TemplateScene, key: string, judge: Judge): Result<AcceptedDraw> {
  const rejections: string[] = [];
  while (rejections.length < MAX_DRAWS_PER_INSTANCE) {
    const drawn = drawScenes(base, key, rejections.length);
    const instances = typeof drawn === 'string' ? drawn : (judge(drawn) ?? drawn);
    if (typeof instances !== 'string') return { ok: true, value: { instances, rejections } };
    rejections.push(instances);
  }
  const [[reason, { length }] = ['', []]] = [...groupBy(rejections, (one) => one)].sort(
    ([, a], [, b]) => b.length - a.length,
  );
  const { title } = base.sharedBy?.[0] ?? base.scene;
  return failWithProblem(
    'vary',
    `${formatValueForErrorMessage(title)} has no usable variant: in ${length} of ${rejections.length} draws, ${reason}.`,
    'Change what the scene varies, or what it asks.',
  );
}

/**
 * Returns a function that finds the accepted draw for a key. The oldest release that may have handed
 * out the template judges first. If it finds none, the student can only have got one from a later release.
 */
export function createDrawFinder(
  base: TemplateScene,
  vary: SceneTemplate,
): (key: string) => Result<AcceptedDraw> {
  const formerJudges = (base.formerReleases ?? []).map((release) => createJudge(vary, release));
  const currentJudge = createJudge(vary);
  return (key) => {
    for (const judge of formerJudges) {
      const found = findAcceptedDraw(base, key, judge);
      if (found.ok) return found;
    }
    return findAcceptedDraw(base, key, currentJudge);
  };
}
