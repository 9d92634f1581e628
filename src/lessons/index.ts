/**
 * Everything a page or a command needs to play a lesson.
 *
 * - `readLesson(document)`, `readLessonText(text)`: the lesson with the scenario and algorithm of every scene, or what
 *   is wrong with it. Properties are loaded, so a session can be made of any scene at once.
 * - `readLessonLink(address)`, `lessonLink(lesson)`: the same from a link, and the link of a lesson.
 * - `lessonShape(document, mode)`: a lesson by its form alone; `loadRun(scenario)`: what a run of a scene is made of.
 * - `rehearse(scene)`: plays the scene ahead, untouched, on a session of its own, so that nothing of what comes is
 *   seen. `goOn()` works for a moment and says whether it is done; then `from`, `until`, `options` and `fill` are known.
 * - `standAt(session, place)`: puts the playhead exactly there; with `rehearsal.from` it opens the scene.
 * - `overAt(run, scene, from)`: where the run on the stage, changed by hand or not, came to the end of its scene.
 * - `judgeOptions(run, question, from, to)`: of each option whether the run makes it right.
 * - `taskNow(run, task, from, isOver)`: whether the task is solved at the playhead, and by how many commands by hand.
 *   Once `overAt` has found the end, say so: some goals can only be known then.
 * - `fillText(text, run, from, to)`: a text with the figures of that stretch in place of `{{leader}}`.
 * - `shelf()`: the lessons that come with the page.
 *
 * Grading is imported from `grading.ts` directly, so that playing a lesson does not load the HTML and CSV parsers.
 */
export type { Lesson, Scene, Question, Option, Task, Moment, SceneView } from './types';
export type { LoadedLesson, LoadedScene } from './read';
export { asScript, loadRun, readLesson, readLessonText } from './read';
export { loadBeside } from './beside';
export { lessonLink, readLessonLink } from './link';
export { lessonShape } from './shape';
export type { Rehearsal, Missing } from './rehearsal';
export { rehearse } from './rehearsal';
export type { Judgement } from '../session/goals';
export type { TaskState } from './judge';
export { judgeOptions, overAt, standAt, taskNow } from './judge';
export { fillText, slotNames, withSlots } from './fill';
export type { ShelfLesson } from './library';
export { shelf } from './library';
