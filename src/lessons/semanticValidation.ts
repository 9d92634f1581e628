/**
 * Semantic validation of lesson scenes, which needs the entire lesson and the scene's run. Checks
 * that start and end conditions can be awaited, and that every referenced node, message, rule,
 * metric and scene exists.
 */
import type { ValidationProblemCollector } from '../scenario/validation/semanticValidation';
import type { PathSegment } from '../scenario/validation/validationProblems';
import { formatValueForErrorMessage } from '../scenario/validation/validationProblems';
import { listMetricNames } from '../measure/released/lessonMetrics';
import { isAwaitableGoal } from '../session/goals/goalEvaluation';
import type { Session } from '../session/types';
import { getAvailablePlaceholderNames, findPlaceholderNames } from './fillMetricPlaceholders';
import { GoalChecker } from './goalChecker';
import { validatePuzzle } from './puzzles/validatePuzzle';
import { validateAnswerSpec } from './questions/validateAnswerSpec';
import { validateTemplate } from './templates/validateTemplate';
import { isWholeInstant } from './sceneBoundaries';
import { dependsOnScene } from './sceneSteps';
import type { Lesson, SceneBoundary, LessonQuestion, LessonScene, LessonTask } from './types';

type Path = readonly PathSegment[];

class SceneChecker {
  private readonly goals: GoalChecker;
  private readonly placeholders: readonly string[];

  constructor(
    private readonly run: Session,
    private readonly titles: readonly string[],
    private readonly isStudentsCopy: boolean,
    private readonly found: ValidationProblemCollector,
  ) {
    this.goals = new GoalChecker(run.world.ids, listMetricNames(run), run.algorithm, found);
    this.placeholders = getAvailablePlaceholderNames(run);
  }

  scene(scene: LessonScene, path: Path): void {
    const { from, until, say, notes, ask, task, show } = scene;
    this.moment(from, [...path, 'from']);
    this.moment(until, [...path, 'until']);
    this.moment(scene.formerUntil, [...path, 'formerUntil']);
    if (from && 'commands' in from)
      this.found.add(
        [...path, 'from', 'commands'],
        'Only an end takes "commands".',
        'Use "events".',
      );
    const lengthMs =
      from && until && 'atMs' in from && 'atMs' in until ? until.atMs - from.atMs : Infinity;
    const isEmpty = lengthMs === 0 && isWholeInstant(from!) && isWholeInstant(until!);
    if (lengthMs < 0 || (isEmpty && ((ask && dependsOnScene(ask)) || task))) {
      const problem = 'The scene must end after it starts.';
      this.found.add([...path, 'until'], problem, 'Set "until" to a later time than "from".');
    }
    this.text(say, [...path, 'say']);
    this.text(scene.shortSay, [...path, 'shortSay']);
    this.text(notes, [...path, 'notes']);
    if (findPlaceholderNames(scene.rules?.join(' ') ?? '').length > 0) {
      const problem = 'Rules are also shown beside other runs, so they cannot have placeholders.';
      this.found.add([...path, 'rules'], problem, 'Remove the placeholders.');
    }
    if (ask) this.question(ask, scene, [...path, 'ask']);
    if (scene.vary) validateTemplate(scene.vary, this.run, [...path, 'vary'], this.found);
    if (task) this.task(task, [...path, 'task']);
    validatePuzzle(scene, this.run, path, this.found);
    if (show?.select !== undefined) this.goals.node(show.select, [...path, 'show', 'select']);
  }

  private moment(moment: SceneBoundary | undefined, path: Path): void {
    if (moment === undefined) return;
    if ('atMs' in moment) {
      if (moment.events !== undefined && moment.commands !== undefined)
        this.found.add(path, 'A time cannot have both "events" and "commands".', 'Remove one.');
      const { untilMs = Infinity } = this.run.scenario;
      if (moment.atMs <= untilMs) return;
      const problem = `This time is after the end of the run (${untilMs} ms).`;
      this.found.add([...path, 'atMs'], problem, 'Use an earlier time.');
      return;
    }
    this.goals.goal(moment, path);
    if (isAwaitableGoal(this.run, moment)) return;
    const problem =
      'This condition can only be evaluated at the end of the scene, so it cannot start or end the scene.';
    this.found.add(path, problem, 'Use an event, such as {"when": "seated"}.');
  }

  private question(ask: LessonQuestion, scene: LessonScene, path: Path): void {
    this.text(ask.text, [...path, 'text']);
    this.text(ask.shortText, [...path, 'shortText']);
    if (ask.answer !== undefined) {
      this.text(ask.because, [...path, 'because']);
      this.text(ask.shortBecause, [...path, 'shortBecause']);
      validateAnswerSpec(ask.answer, scene, this.run, [...path, 'answer'], this.found);
      if (ask.answer.type === 'number' && ask.answer.follower !== undefined)
        this.goals.node(ask.answer.follower, [...path, 'answer', 'follower']);
      if (ask.answer.type === 'nodes' && ask.answer.candidate !== undefined)
        this.goals.node(ask.answer.candidate, [...path, 'answer', 'candidate']);
      return;
    }
    const { options } = ask;
    const ticked = options.filter(({ right }) => right === true).length;
    if (ticked > 1 || options.every(({ right }) => right === false)) {
      const problem = `${ticked > 1 ? 'More than one' : 'No'} option is marked as correct.`;
      this.found.add([...path, 'options'], problem, 'Set "right" to true in exactly one option.');
    }
    for (const [at, option] of options.entries()) {
      const here = [...path, 'options', at];
      this.text(option.text, [...here, 'text']);
      this.text(option.shortText, [...here, 'shortText']);
      this.text(option.because, [...here, 'because']);
      this.text(option.shortBecause, [...here, 'shortBecause']);
      if (option.right === undefined && !this.isStudentsCopy)
        this.found.add(
          [...here, 'right'],
          'The option has no "right".',
          'Set it to true, false or a condition.',
        );
      if (typeof option.right === 'object') this.goals.goal(option.right, [...here, 'right']);
      const { see } = option;
      if (see === undefined || this.titles.includes(see)) continue;
      const problem = `This lesson has no scene titled ${formatValueForErrorMessage(see)}.`;
      this.found.add([...here, 'see'], problem, 'Use the title of a scene in this lesson.');
    }
  }

  private task({ text, hint, moreHints = [], done, goal }: LessonTask, path: Path): void {
    this.text(text, [...path, 'text']);
    this.text(hint, [...path, 'hint']);
    for (const [at, more] of moreHints.entries()) this.text(more, [...path, 'moreHints', at]);
    this.text(done, [...path, 'done']);
    this.goals.goal(goal, [...path, 'goal']);
  }

  private text(text: string | undefined, path: Path): void {
    for (const name of findPlaceholderNames(text ?? '')) {
      if (this.placeholders.includes(name)) continue;
      const problem = `This run has no metric named ${formatValueForErrorMessage(name)}.`;
      this.found.add(path, problem, `Available: ${this.placeholders.join(', ')}.`);
    }
  }
}

/** Reports placeholders in the lesson's closing text, which has no run to supply their values. */
export function validateLessonClosingText(
  { end = '' }: Lesson,
  found: ValidationProblemCollector,
): void {
  for (const name of findPlaceholderNames(end)) {
    const problem = `The closing text is not associated with a run, so the placeholder ${formatValueForErrorMessage(name)} cannot be filled in.`;
    found.add(['end'], problem, 'Remove the placeholder, or move it to the last scene.');
  }
}

/**
 * Validates the lesson step at index `at` against a new run of its scenario, and adds any problems
 * to `found`.
 */
export function validateLessonScene(
  lesson: Lesson,
  at: number,
  run: Session,
  found: ValidationProblemCollector,
): void {
  const scene = lesson.scenes[at] as LessonScene;
  const titles = lesson.scenes.map(({ title }) => title);
  if (titles.indexOf(scene.title) < at) {
    const problem = `Another scene already has the title ${formatValueForErrorMessage(scene.title)}.`;
    found.add(['scenes', at, 'title'], problem, 'Give each scene a unique title.');
  }
  const isStudentsCopy = lesson.mode === 'homework' && lesson.forStudents === true;
  new SceneChecker(run, titles, isStudentsCopy, found).scene(scene, ['scenes', at]);
}
