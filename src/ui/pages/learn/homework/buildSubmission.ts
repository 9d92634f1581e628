/** Turns the student's saved work into a submission. */
import type { LoadedLesson, LoadedLessonScene } from '../../../../lessons';
import { hashOptions } from '../../../../grading/homework/followChoice';
import type { HomeworkSubmission } from '../../../../lessons/submission';
import { formatSubmissionFile, getSubmissionFileName } from '../../../../lessons/submission';
import { downloadText } from '../../../lib/download';
import {
  findSavedWork,
  findOldestRevision,
  homeworkStore,
  markSubmissionExported,
} from '../../../state/stores/homeworkStore';

export const isGraded = ({ scene }: LoadedLessonScene): boolean =>
  scene.ask !== undefined || scene.task !== undefined;

export function isAnswered(loadedScene: LoadedLessonScene): boolean {
  const { ask, task } = loadedScene.scene;
  const { response, attempt } = findSavedWork(loadedScene);
  return (!ask || response !== undefined) && (!task || attempt !== undefined);
}

export function buildSubmission({ lesson, scenes }: LoadedLesson): HomeworkSubmission {
  const { id, name } = homeworkStore.getState().student;
  const answers = scenes.filter(isGraded).map((scene) => {
    const { response, attempt } = findSavedWork(scene);
    const options = response && hashOptions(scene);
    return {
      questionId: scene.questionId,
      instanceHash: scene.instanceHash,
      ...(response && { response }),
      ...(options && { options }),
      ...(attempt && { commands: attempt.commands }),
      ...(scene.scene.formerUntil && { isCorrected: true as const }),
    };
  });
  // The link and the file are then the same submission, whenever each was made.
  const createdAtMs = Math.max(0, ...scenes.map((scene) => findSavedWork(scene).changedAtMs ?? 0));
  return {
    v: 1,
    lesson: lesson.title,
    studentId: id,
    ...(name && { name }),
    ...(createdAtMs > 0 && { createdAtMs }),
    answers,
    revision: findOldestRevision(scenes),
  };
}

/** Returns the file's name. */
export function downloadSubmission(loaded: LoadedLesson): string {
  const submission = buildSubmission(loaded);
  const file = getSubmissionFileName(submission);
  downloadText(file, formatSubmissionFile(submission), 'text/plain');
  markSubmissionExported();
  return file;
}
