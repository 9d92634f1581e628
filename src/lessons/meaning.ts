/**
 * Semantic validation of lesson scenes, which needs the entire lesson and the scene's run. Checks
 * that start and end conditions can be awaited, and that every referenced node, message, rule,
 * metric and scene exists.
 */
import type { Findings } from '../scenario/meaning';
import { misfitOf } from '../scenario/conditionShape';
import type { PathStep } from '../scenario/problems';
import { oneOf, quote } from '../scenario/problems';
import type { Condition, FigureGoal, Goal, Lasting } from '../scenario/types';
import { askNearest } from '../scenario/nearest';
import { nodesOf } from '../session/conditions';
import { figureNames } from '../session/figures';
import { isAwaited, isLasting } from '../session/goals';
import type { Session } from '../session/types';
import { slotNames, slotsOf } from './fill';
import type { Lesson, Moment, Question, Scene, Task } from './types';

type Path = readonly PathStep[];

class Checker {
  private readonly figures: readonly string[];
  private readonly slots: readonly string[];

  constructor(
    private readonly run: Session,
    private readonly titles: readonly string[],
    private readonly found: Findings,
  ) {
    this.figures = figureNames(run);
    this.slots = slotNames(run);
  }

  scene(scene: Scene, path: Path): void {
    const { from, until, say, notes, ask, task, show } = scene;
    this.moment(from, [...path, 'from']);
    this.moment(until, [...path, 'until']);
    const isEmpty = from && until && 'atMs' in from && 'atMs' in until && until.atMs <= from.atMs;
    if (isEmpty === true) {
      const problem = 'The scene must end after it starts.';
      this.found.add([...path, 'until'], problem, 'Set "until" to a later time than "from".');
    }
    this.text(say, [...path, 'say']);
    this.text(notes, [...path, 'notes']);
    if (ask) this.question(ask, [...path, 'ask']);
    if (task) this.task(task, [...path, 'task']);
    if (show?.select !== undefined) this.node(show.select, [...path, 'show', 'select']);
  }

  private moment(moment: Moment | undefined, path: Path): void {
    if (moment === undefined) return;
    if ('atMs' in moment) {
      const { untilMs = Infinity } = this.run.scenario;
      if (moment.atMs <= untilMs) return;
      const problem = `This time is after the end of the run (${untilMs} ms).`;
      this.found.add([...path, 'atMs'], problem, 'Use an earlier time.');
      return;
    }
    this.goal(moment, path);
    if (isAwaited(this.run, moment)) return;
    const problem =
      'This condition can only be evaluated at the end of the scene, so it cannot start or end the scene.';
    this.found.add(path, problem, 'Use an event, such as {"when": "seated"}.');
  }

  private question({ text, options }: Question, path: Path): void {
    this.text(text, [...path, 'text']);
    for (const [at, option] of options.entries()) {
      const here = [...path, 'options', at];
      this.text(option.text, [...here, 'text']);
      this.text(option.because, [...here, 'because']);
      this.goal(option.right, [...here, 'right']);
      const { see } = option;
      if (see === undefined || this.titles.includes(see)) continue;
      const problem = `This lesson has no scene titled ${quote(see)}.`;
      this.found.add([...here, 'see'], problem, 'Use the title of a scene in this lesson.');
    }
  }

  private task({ text, hint, done, goal }: Task, path: Path): void {
    this.text(text, [...path, 'text']);
    this.text(hint, [...path, 'hint']);
    this.text(done, [...path, 'done']);
    this.goal(goal, [...path, 'goal']);
  }

  private text(text: string | undefined, path: Path): void {
    for (const name of slotsOf(text ?? '')) {
      if (this.slots.includes(name)) continue;
      const problem = `This run has no metric named ${quote(name)}.`;
      this.found.add(path, problem, `Available: ${this.slots.join(', ')}.`);
    }
  }

  private node(id: string, path: Path): void {
    const { ids } = this.run.world;
    if (ids.includes(id)) return;
    const hint = askNearest(id, ids, `Use ${oneOf(ids)}.`);
    this.found.add(path, `There is no node ${quote(id)}.`, hint);
  }

  private goal(goal: Goal, path: Path): void {
    if ('all' in goal) this.goals(goal.all, [...path, 'all']);
    else if ('any' in goal) this.goals(goal.any, [...path, 'any']);
    else if ('then' in goal) this.steps(goal.then, [...path, 'then']);
    else if ('not' in goal) this.goal(goal.not, [...path, 'not']);
    else if ('figure' in goal) this.figure(goal, path);
    else this.instant(goal, path);
  }

  private goals(goals: readonly Goal[], path: Path): void {
    for (const [at, goal] of goals.entries()) this.goal(goal, [...path, at]);
  }

  /**
   * Each step of a `then` goal is searched for from where the previous step was met, so only the
   * last step may depend on the end of the scene.
   */
  private steps(goals: readonly Goal[], path: Path): void {
    this.goals(goals, path);
    for (const [at, goal] of goals.slice(0, -1).entries()) {
      if (isAwaited(this.run, goal)) continue;
      const problem =
        'This condition can only be evaluated at the end of the scene, so no step can follow it.';
      this.found.add([...path, at], problem, 'Make it the last step.');
    }
  }

  private instant(goal: Condition | Lasting, path: Path): void {
    const { node, when } = goal;
    for (const [at, id] of (nodesOf(goal) ?? []).entries()) {
      this.node(id, typeof node === 'string' ? [...path, 'node'] : [...path, 'node', at]);
    }
    if (isLasting(goal)) {
      if (node === undefined || when === 'led' || when === 'rivals') return;
      this.found.add(
        [...path, 'node'],
        `The condition ${quote(when)} does not take a node.`,
        'Remove this key.',
      );
      return;
    }
    const misfit = misfitOf(goal);
    if (misfit !== null) this.found.add([...path, misfit.key], misfit.problem, misfit.hint);
    const { algorithm } = this.run;
    const { type, rule } = goal;
    const types = Object.keys(algorithm.face.messages);
    if (type !== undefined && !types.includes(type)) {
      const problem = `${algorithm.id} has no message named ${quote(type)}.`;
      this.found.add([...path, 'type'], problem, `Use ${oneOf(types)}.`);
    }
    if (rule !== undefined && !algorithm.rules.some(({ id }) => id === rule)) {
      const problem = `${algorithm.id} has no rule named ${quote(rule)}.`;
      this.found.add(
        [...path, 'rule'],
        problem,
        'See the list of rules in the app for valid rule IDs.',
      );
    }
  }

  private figure({ figure, atLeast, atMost }: FigureGoal, path: Path): void {
    if (!this.figures.includes(figure)) {
      const problem = `This run has no metric named ${quote(figure)}.`;
      this.found.add([...path, 'figure'], problem, `Available: ${this.figures.join(', ')}.`);
    }
    if (atLeast === undefined && atMost === undefined) {
      const problem = 'The condition does not specify a bound for the metric.';
      this.found.add(path, problem, 'Add "atLeast", "atMost" or both.');
    } else if ((atLeast ?? 0) > (atMost ?? Infinity)) {
      const problem = `A metric cannot be both at least ${atLeast} and at most ${atMost}.`;
      this.found.add(path, problem, 'Put the smaller number in "atLeast".');
    }
  }
}

/** Reports placeholders in the lesson's closing text, which has no run to supply their values. */
export function checkEnd({ end = '' }: Lesson, found: Findings): void {
  for (const name of slotsOf(end)) {
    const problem = `The closing text is not associated with a run, so the placeholder ${quote(name)} cannot be filled in.`;
    found.add(['end'], problem, 'Remove the placeholder, or move it to the last scene.');
  }
}

/**
 * Validates the scene at index `at` against a new session of its scenario, and adds any problems to
 * `found`.
 */
export function checkScene(lesson: Lesson, at: number, run: Session, found: Findings): void {
  const scene = lesson.scenes[at] as Scene;
  const titles = lesson.scenes.map(({ title }) => title);
  if (titles.indexOf(scene.title) < at) {
    const problem = `Another scene already has the title ${quote(scene.title)}.`;
    found.add(['scenes', at, 'title'], problem, 'Give each scene a unique title.');
  }
  new Checker(run, titles, found).scene(scene, ['scenes', at]);
}
