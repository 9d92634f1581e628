/** Makes the copy of a lesson that students get, and keeps it from being used in place of the author's. */
import { omitSpeakerNotes } from '../scenario/links/omitSpeakerNotes';
import type { Result } from '../scenario/types';
import { failWithProblem } from '../scenario/validation/validationProblems';
import type { LoadedLesson } from './readLesson';
import type { Lesson, LessonQuestion, LessonScene } from './types';

/** An inline scenario can have speaker notes of its own. */
export function omitTeacherNotes({ scenes, ...lesson }: Lesson): Lesson {
  return {
    ...lesson,
    scenes: scenes.map((scene) => ({
      ...omitSpeakerNotes(scene),
      ...(typeof scene.scenario === 'object' && { scenario: omitSpeakerNotes(scene.scenario) }),
      ...(scene.beside && { beside: scene.beside.map(omitSpeakerNotes) }),
    })),
  };
}

/** Conditions stay, because they decide which variants are drawn. */
function omitAnswer(ask: LessonQuestion): LessonQuestion {
  if (ask.answer !== undefined) {
    const { because: _, shortBecause: _short, ...question } = ask;
    return question;
  }
  const options = ask.options.map(({ text, shortText, right }) => ({
    text,
    ...(shortText !== undefined && { shortText }),
    ...(typeof right === 'object' && { right }),
  }));
  const isMarked = ask.options.some(({ right }) => right === true);
  return { ...ask, options, ...(isMarked && { answerOmitted: true }) };
}

/** Homework gives no feedback, so its copy needs neither the marked options nor the explanations. */
export function createStudentsCopy(authors: Lesson): Lesson {
  const { scenes, ...lesson } = omitTeacherNotes(authors);
  if (lesson.mode !== 'homework') return { ...lesson, scenes };
  const omitAnswers = (scene: LessonScene): LessonScene =>
    scene.ask
      ? // A question's caption explains its answer. That there is one tells the player that the scene is from a demo.
        { ...scene, ask: omitAnswer(scene.ask), ...(scene.caption && { caption: '' }) }
      : scene;
  return { ...lesson, forStudents: true, scenes: scenes.map(omitAnswers) };
}

/** Marks any one option in place of the omitted answer. Whether a draw is accepted does not depend on which. */
export function markStandInAnswer(scene: LessonScene): LessonScene {
  const { ask } = scene;
  if (!ask?.options || !ask.answerOmitted) return scene;
  const first = ask.options.find(({ right }) => right === undefined);
  const options = ask.options.map((one) => (one === first ? { ...one, right: true } : one));
  return { ...scene, ask: { ...ask, options } };
}

/** For whatever needs the answers: grading, editing, answer keys and packages. */
export const requireAuthorsFile = (read: Result<LoadedLesson>): Result<LoadedLesson> =>
  read.ok && read.value.lesson.forStudents
    ? failWithProblem(
        '',
        `This is the students’ copy of "${read.value.lesson.title}", which has no answers.`,
        'Use the author’s file instead. The editor saves it under Save and share.',
      )
    : read;
