/** Recreates the questions and tasks that one student got, with their correct answers. */
import type { Result } from '../../scenario/types';
import {
  failWithProblem,
  truncateWithEllipsis,
} from '../../scenario/validation/validationProblems';
import { computeCorrectResponse } from '../../lessons/questions/computeCorrectResponse';
import { listFormerResponses } from '../../lessons/questions/listFormerResponses';
import { formatResponse, isCorrectResponse } from '../../lessons/questions/responses';
import type { LoadedLesson, LoadedLessonScene } from '../../lessons/readLesson';
import { instantiateLesson } from '../../lessons/templates/instantiate';
import type { QuestionResponse } from '../../lessons/types';
import type { GradeColumn } from '../gradeTypes';

export interface InstanceScene extends LoadedLessonScene {
  /** The correct answer. Null if the scene has only a task. */
  readonly correct: QuestionResponse | null;
  /** The former release that gave `correct`, if the corrected run has no answer. */
  readonly answeredByRelease?: string;
}

/** The scenes with a question or a task, in the order of the grade columns. */
export type StudentInstance = readonly InstanceScene[];

const MAX_QUOTED_LENGTH = 60;

/** Returns one scene for each pool. All scenes of a pool are worth the same points. */
const listGradedScenes = ({ scenes }: LoadedLesson): LoadedLessonScene[] =>
  scenes.filter(
    ({ scene, questionId }, at) =>
      (scene.ask ?? scene.task) && scenes.findIndex((one) => one.questionId === questionId) === at,
  );

export const listGradeColumns = (lesson: LoadedLesson): GradeColumn[] =>
  listGradedScenes(lesson).flatMap(({ scene: { ask, task }, questionId }) => [
    ...(ask ? [{ title: questionId, maxPoints: ask.points ?? 1 }] : []),
    ...(task
      ? [{ title: ask ? `${questionId} (task)` : questionId, maxPoints: task.points ?? 1 }]
      : []),
  ]);

function addCorrectAnswer(scene: LoadedLessonScene): InstanceScene {
  if (scene.scene.ask === undefined) return { ...scene, correct: null };
  const correct = computeCorrectResponse(scene);
  // A correction must not make a homework that was handed out impossible to grade.
  const former = correct === null ? listFormerResponses(scene).at(-1) : undefined;
  return former
    ? { ...scene, correct: former.response, answeredByRelease: former.release }
    : { ...scene, correct };
}

export async function createStudentInstance(
  lesson: LoadedLesson,
  studentId: string,
): Promise<Result<StudentInstance>> {
  const own = await instantiateLesson(lesson, studentId);
  if (!own.ok) return own;
  const scenes = listGradedScenes(lesson)
    .flatMap(
      ({ questionId }) => own.value.scenes.find((one) => one.questionId === questionId) ?? [],
    )
    .map(addCorrectAnswer);
  const broken = scenes.find(({ scene, correct }) => scene.ask !== undefined && correct === null);
  if (broken === undefined) return { ok: true, value: scenes };
  const problem = `The question in "${broken.scene.title}" does not have exactly one correct answer.`;
  return failWithProblem('', problem, 'Fix it in the lesson editor, and grade again.');
}

export const isCorrectFor = (
  { scene, correct }: InstanceScene,
  response: QuestionResponse,
): boolean => correct !== null && isCorrectResponse(response, correct, scene.ask);

export function describeResponse({ scene }: InstanceScene, response: QuestionResponse): string {
  if (response.type !== 'choice')
    return truncateWithEllipsis(formatResponse(response), 4 * MAX_QUOTED_LENGTH);
  const text = scene.ask?.options?.[response.value]?.text;
  if (text === undefined) return 'an option that has since been changed or removed';
  // A placeholder means nothing without its run.
  const quoted = text.includes('{{') ? '' : ` (${truncateWithEllipsis(text, MAX_QUOTED_LENGTH)})`;
  return formatResponse(response) + quoted;
}

/** Returns why the response earns no points, or undefined if it is correct. */
export function explainError(
  scene: InstanceScene,
  response?: QuestionResponse,
  isOtherInstance = false,
): { readonly reason: string; readonly feedback: string } | undefined {
  if (scene.correct === null || (response && isCorrectFor(scene, response))) return undefined;
  // The student may not have seen this option's text.
  const verb = isOtherInstance && response?.type === 'choice' ? 'Graded as' : 'Answered';
  const given = response ? `${verb} ${describeResponse(scene, response)}` : 'Not answered';
  return {
    reason: `${given}; the correct answer is ${describeResponse(scene, scene.correct)}.`,
    feedback: response ? `${given}, which is not correct.` : `${given}.`,
  };
}
