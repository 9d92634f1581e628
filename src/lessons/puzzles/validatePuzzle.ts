/** Checks the keys that make a scene a puzzle, and those that forbid actions. */
import type { Goal, Scenario } from '../../scenario/types';
import type { ValidationProblemCollector } from '../../scenario/validation/semanticValidation';
import type { PathSegment } from '../../scenario/validation/validationProblems';
import { isAwaitableGoal } from '../../session/goals/goalEvaluation';
import type { RunView } from '../../session/types';
import { isWholeInstant } from '../sceneBoundaries';
import { getOfferedActions, isPuzzle } from '../taskActionKinds';
import type { LessonScene } from '../types';

const HOLD_EXAMPLE = '{"atMs": 0, "do": "hold", "kinds": ["messages", "timers"]}';

function holdsEverything({ commands = [] }: Scenario): boolean {
  const last = commands.findLast((one) => one.do === 'hold' || one.do === 'unhold');
  if (last?.do !== 'hold' || last.nodes !== undefined) return false;
  return (['messages', 'timers'] as const).every((kind) => last.kinds?.includes(kind) ?? true);
}

function needsTime(goal: Goal): boolean {
  if ('all' in goal) return goal.all.some(needsTime);
  if ('any' in goal) return goal.any.some(needsTime);
  if ('then' in goal) return goal.then.some(needsTime);
  if ('figure' in goal) return goal.figure.endsWith('Ms');
  return 'forMs' in goal || 'afterMs' in goal;
}

export function validatePuzzle(
  scene: LessonScene,
  run: RunView,
  path: readonly PathSegment[],
  found: ValidationProblemCollector,
): void {
  const { task, ask, freePlay } = scene;
  const report = (keys: readonly string[], problem: string, hint: string): void =>
    found.add([...path, ...keys], problem, hint);
  const actionsKeys = task ? ['task', 'actions'] : ['freePlay'];
  if (task?.forbidsOthers && task.actions === undefined)
    report(
      ['task', 'forbidsOthers'],
      'The task forbids other actions, but does not say which are allowed.',
      'List them in "actions".',
    );
  if (task?.solvableIn !== undefined && task.solvableIn > (task.atMost ?? Infinity))
    report(
      ['task', 'solvableIn'],
      `The known solution has ${task.solvableIn} actions, but the limit is ${task.atMost}.`,
      'Raise "atMost", or remove it.',
    );
  if (freePlay && (task || !ask?.options?.every(({ right }) => typeof right !== 'object')))
    report(
      ['freePlay'],
      'Free play needs a question whose answer does not depend on the run, and no task.',
      'Use an "ask" in which each option’s "right" is true or false.',
    );
  if (!isPuzzle(scene)) {
    if (freePlay || getOfferedActions(scene)?.some((one) => one === 'drop' || one === 'duplicate'))
      report(actionsKeys, 'These actions need a puzzle.', 'Add the action "deliver".');
    return;
  }
  if (!holdsEverything(run.scenario))
    report(
      actionsKeys,
      'The action "deliver" needs a scenario that holds the messages and timers of all nodes.',
      `Add ${HOLD_EXAMPLE} to the scenario’s "commands".`,
    );
  const { writeMs = 0, nodes = {} } = run.scenario.disk ?? {};
  if ([writeMs, ...Object.values(nodes)].flat().some((ms) => ms > 0))
    report(
      ['scenario'],
      'No time passes in a puzzle, so a disk write that takes time would never finish.',
      'Remove "disk".',
    );
  const { from = { atMs: 0 } } = scene;
  const lastMs = Math.max(0, ...run.commands.map(({ us }) => us / 1000));
  if (!isWholeInstant(from) || from.atMs < lastMs)
    report(
      ['from'],
      'A puzzle must start at a time, and not before the last command of its scenario.',
      `Use {"atMs": ${lastMs}}.`,
    );
  for (const key of ['until', 'beside', 'textOnly', 'continues'] as const)
    if (scene[key] !== undefined)
      report([key], `A puzzle cannot have "${key}".`, 'Remove this key.');
  if (task && ask)
    report(['ask'], 'A puzzle with a task cannot have a question.', 'Ask it in the next scene.');
  if (task && (needsTime(task.goal) || !isAwaitableGoal(run, task.goal)))
    report(
      ['task', 'goal'],
      'A puzzle has no clock and no end, so its goal cannot depend on either.',
      'Use an event, such as {"when": "broken", "property": "R1"} or {"when": "rivals"}.',
    );
}
