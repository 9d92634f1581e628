/** Takes the answer to a scene's question, plays past the question, and recalls earlier answers. */
import type { QuestionResponse } from '../../../../lessons';
import { computeCorrectResponse, getQuestionType, isCorrectResponse } from '../../../../lessons';
import type { App } from '../../../state/context/appContext';
import type { SceneResponses } from '../../../state/stores/lessonProgress';
import { lessonProgressStore } from '../../../state/stores/lessonProgress';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { isAwaitingAnswer, getLessonStore } from '../../../state/stores/lessonStore';
import { saveProgress, saveResult } from './saveProgress';
import {
  getBeat,
  isPractice,
  isStudentHomework,
  isTestRunning,
  usesExerciseSheet,
} from './sceneDisplayRules';
import { loadSceneRun, playStep } from './sceneRun';
import { isPresenting } from '../../../state/stores/presentationStore';

/** Returns the answer to show in a reopened scene. A presenter always gets the open question. */
export function findEarlierResponse(active: ActiveLesson): QuestionResponse | null {
  const { loaded, responses, at } = active;
  const { ask, task } = loaded.lesson.scenes[at] ?? {};
  const response = responses[at];
  if (!ask || task || isPresenting() || isTestRunning(active)) return null;
  // The author may have changed the question since.
  if (response?.type !== getQuestionType(ask)) return null;
  return response.type === 'choice' && !ask.options?.[response.value] ? null : response;
}

/** Returns the wrong first answer, if the question is open for a second try. */
export const findMiss = ({ instance, tried, at }: ActiveLesson): QuestionResponse | undefined =>
  at in tried ? instance?.misses?.[at] : undefined;

/**
 * Records an answer and plays the scene from the question, discarding any changes made to the run
 * in the meantime. An exercise sheet shows the feedback at once, and plays only on request.
 */
export async function answerQuestion(app: App, response: QuestionResponse): Promise<void> {
  const { active } = getLessonStore(app).getState();
  const { run = null } = active ?? {};
  if (active === null || run === null || run.from === null) return;
  if (active.phase !== 'stands' || active.response !== null) return;
  const correct = computeCorrectResponse(run);
  const isCorrect = correct !== null && isCorrectResponse(response, correct, run.scene.scene.ask);
  // Only the first answer counts toward the score.
  const tried = { [active.at]: isCorrect, ...active.tried };
  // With two options, the second try could not fail.
  const hasSecondTry =
    isPractice(active) &&
    !(active.at in active.tried) &&
    run.scene.scene.ask?.options?.length !== 2;
  const responses = { ...active.responses, [active.at]: response };
  const { [active.at]: _, ...otherMisses } = active.instance?.misses ?? {};
  const withMisses = (misses: SceneResponses): ActiveLesson => ({
    ...active,
    tried,
    instance: active.instance && { ...active.instance, misses },
  });
  const answered =
    hasSecondTry && !isCorrect
      ? withMisses({ ...otherMisses, [active.at]: response })
      : { ...withMisses(otherMisses), responses, response, revealed: true };
  // Another tab may have answered first.
  const stored = lessonProgressStore.getState().places.find(({ id }) => id === active.id);
  const isFirst = !(active.at in { ...(!isPractice(active) && stored?.tried), ...active.tried });
  saveProgress(answered, active.questionIndex ?? active.at);
  if (isFirst) saveResult(answered, active.at);
  getLessonStore(app).setState({ active: answered });
  if (answered.response !== null && !usesExerciseSheet(answered)) await playPastQuestion(app);
}

export async function playPastQuestion(app: App): Promise<void> {
  const { active } = getLessonStore(app).getState();
  if (active?.run?.isStill) return setAnswerRevealed(app, true);
  if (!active || !(await playSceneWithoutAnswering(app))) return;
  if (getBeat(active)) playStep(app);
  else app.controls.play();
}

/**
 * Lets a presenter play past a question without choosing an answer. Returns false if there is no
 * unanswered question or no run.
 */
export async function playSceneWithoutAnswering(app: App): Promise<boolean> {
  const { active } = getLessonStore(app).getState();
  if (active === null || !isAwaitingAnswer(active) || isStudentHomework(active)) return false;
  const { run } = active;
  if (run === null || run.from === null) return false;
  return loadSceneRun(app, { ...active, run, phase: 'plays' }, run.from, run.until, 'keep');
}

export function setAnswerRevealed(app: App, revealed: boolean): void {
  const { active } = getLessonStore(app).getState();
  if (active === null) return;
  // A scene that plays nothing is over as soon as its answer shows.
  const progress =
    active.run?.isStill &&
    ({ phase: revealed ? 'seen' : 'stands', end: revealed ? active.run.until : null } as const);
  getLessonStore(app).setState({ active: { ...active, ...progress, revealed } });
}
