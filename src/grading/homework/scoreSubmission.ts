/** Scores a submission against one student's instance. Answers are recomputed and tasks are replayed. */
import type { Command } from '../../engine/protocol';
import { validateScenario } from '../../scenario/validation/validateScenario';
import {
  CURRENT_REVISION,
  listReleasesSince,
  REVISION_OF_0_6,
  withFormerAlgorithm,
} from '../../scenario/versions/formerReleases';
import { withFormerEnd } from '../../lessons/sceneSteps';
import { isRunOfLessonScene } from '../../lessons/isRunOfLessonScene';
import { MAX_EVENTS_PER_ANSWER } from '../../lessons/limits';
import { computeCorrectResponse } from '../../lessons/questions/computeCorrectResponse';
import { describeKeptPuzzle, toFormerPuzzle } from '../tasks/formerPuzzles';
import type { IncrementalWork } from '../tasks/taskAnswerReplayer';
import { TaskReplayer } from '../tasks/taskAnswerReplayer';
import type { LessonTask, QuestionResponse } from '../../lessons/types';
import { followChoice, isOnlyChange } from './followChoice';
import type { Score } from '../gradeTypes';
import type { InstanceScene, StudentInstance } from './studentInstance';
import { explainError, isCorrectFor } from './studentInstance';
import type { HomeworkSubmission, SubmittedAnswer } from '../../lessons/submission';

/**
 * Finds the answer by its question, or by its instance if the scene has been renamed. If the chosen
 * option's text is gone, it may have been corrected or replaced, so the answer is flagged as one to
 * another instance.
 */
export function findAnswer(
  { answers }: HomeworkSubmission,
  scene: InstanceScene,
): SubmittedAnswer | undefined {
  const answer =
    answers.find((one) => one.questionId === scene.questionId) ??
    answers.find((one) => one.instanceHash === scene.instanceHash);
  if (answer?.response?.type !== 'choice' || answer.options === undefined) return answer;
  const chosen = answer.response.value;
  const found = followChoice(scene, chosen, answer.options);
  const value = found < 0 && isOnlyChange(scene, chosen, answer.options) ? chosen : found;
  return { ...answer, response: { type: 'choice', value }, ...(found < 0 && { instanceHash: '' }) };
}

/** Returns the scenes for which the submission was not made: they were different, or not there. */
export const findMismatchedScenes = (
  submission: HomeworkSubmission,
  instance: StudentInstance,
): InstanceScene[] =>
  instance.filter((scene) => findAnswer(submission, scene)?.instanceHash !== scene.instanceHash);

export const hasMostQuestions = (
  submission: HomeworkSubmission,
  instance: StudentInstance,
): boolean => 2 * findMismatchedScenes(submission, instance).length < instance.length;

/** Returns why the task is not solved, or undefined if it is. */
function* replayTask(
  loaded: InstanceScene,
  task: LessonTask,
  commands: readonly Command[],
): IncrementalWork<string | undefined> {
  const all = [...(loaded.scenario.commands ?? []), ...commands];
  const document = { ...loaded.scenario, ...(all.length > 0 && { commands: all }) };
  const scenario = validateScenario(document, loaded.algorithm, 'link');
  if (!scenario.ok) return `The actions are not valid here. ${scenario.problems[0]?.problem}`;
  if (!isRunOfLessonScene(loaded.scenario, scenario.value))
    return 'The actions change the scenario itself.';
  const state = yield* new TaskReplayer(loaded, task).replay(scenario.value, MAX_EVENTS_PER_ANSWER);
  if (state === null) return 'The run is too long to grade.';
  if (state.solved) return undefined;
  if (state.foul !== null) return state.foul;
  if (commands.length === 0) return 'Not attempted.';
  const actions = `${state.acts} ${state.acts === 1 ? 'action' : 'actions'}`;
  return state.met
    ? `The goal was reached with ${actions}, but the limit is ${task.atMost}.`
    : `The goal was not reached after ${actions}.`;
}

/** True if the response was correct in a former release's scene. */
function wasCorrect(scene: InstanceScene, response: QuestionResponse): boolean {
  const correct = computeCorrectResponse(scene);
  return isCorrectFor({ ...scene, correct }, response);
}

/**
 * Returns one score for each column. Work that was done with a former release earns its points if it
 * is right for the run as the student saw it, or for any later correction of that run.
 */
export function* scoreSubmission(
  submission: HomeworkSubmission,
  instance: StudentInstance,
): IncrementalWork<Score[]> {
  const scores: Score[] = [];
  const { revision: own = CURRENT_REVISION } = submission;
  const releases = listReleasesSince(own);
  for (const scene of instance) {
    const answer = findAnswer(submission, scene);
    const isOtherInstance = answer !== undefined && answer.instanceHash !== scene.instanceHash;
    const suffix =
      answer === undefined
        ? ' The submission has no question with this title.'
        : isOtherInstance
          ? ' The student saw a different version of this question.'
          : '';
    const { title, ask, task } = scene.scene;
    const alternative = title !== scene.questionId && { alternative: title };
    const toScore = (points: number, reason?: string): Score =>
      reason === undefined
        ? { points, ...alternative }
        : { points: 0, reason: reason + suffix, ...alternative };
    const { response, commands = [] } = answer ?? {};
    const former = isOtherInstance
      ? []
      : releases.map(({ revision }) => withFormerAlgorithm(scene, revision));
    const seen = isOtherInstance ? [] : [scene, ...former];
    const isFrom06 = own <= REVISION_OF_0_6;
    if (ask) {
      const error = explainError(scene, response, isOtherInstance);
      const isRightIn = (scenes: StudentInstance): boolean =>
        response !== undefined && scenes.some((one) => wasCorrect(one, response));
      const isRight = !error || isRightIn(former);
      const hadFormerKey = scene.scene.formerUntil && (isFrom06 || !answer?.isCorrected);
      const isKept = !isRight && hadFormerKey && isRightIn(seen.map(withFormerEnd));
      scores.push({
        ...toScore(ask.points ?? 1, isRight || isKept ? undefined : error.reason),
        ...(!isRight && !isKept && { feedback: error.feedback + suffix }),
        ...(isKept && {
          keptBecause: `${error.reason} The answer matches the key as it was handed out, and keeps its points.`,
        }),
      });
    }
    if (task) {
      let error = yield* replayTask(scene, task, commands);
      for (const one of former)
        if (error && (yield* replayTask(one, task, commands)) === undefined) error = undefined;
      const lenient = isFrom06 && toFormerPuzzle(task);
      let keptBecause: string | undefined;
      for (const one of seen)
        if (error && lenient && (yield* replayTask(one, lenient, commands)) === undefined)
          [keptBecause, error] = [describeKeptPuzzle(error), undefined];
      scores.push({ ...toScore(task.points ?? 1, error), ...(keptBecause && { keptBecause }) });
    }
    yield;
  }
  return scores;
}
