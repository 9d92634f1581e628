/** Conditions that are joined: lines with "and", "or" or "then" between them, put together and taken apart. Pure. */
import type { Condition, FigureGoal, Goal, Lasting } from '../../../scenario/types';

/** A condition that stands for itself. */
export type Plain = Condition | Lasting | FigureGoal;

/** In the order in which a person is offered them. */
export const JOINTS = ['all', 'any', 'then'] as const;
export type Joint = (typeof JOINTS)[number];

/** How its lines are joined; null: it is no list of lines. */
export function jointOf(goal: Goal): Joint | null {
  return JOINTS.find((joint) => joint in goal) ?? null;
}

/** The lines that are joined; a condition that is no list is its only one. */
export function linesOf(goal: Goal): readonly Goal[] {
  if ('all' in goal) return goal.all;
  if ('any' in goal) return goal.any;
  return 'then' in goal ? goal.then : [goal];
}

export function joined(joint: Joint, lines: readonly Goal[]): Goal {
  if (joint === 'all') return { all: lines };
  return joint === 'any' ? { any: lines } : { then: lines };
}

/** With one more line at its end. Joined otherwise than before, what stood there becomes one line of two. */
export function withLine(goal: Goal, joint: Joint, line: Goal): Goal {
  const lines = jointOf(goal) === joint ? linesOf(goal) : [goal];
  return joined(joint, [...lines, line]);
}

/** A line replaced; null takes it away, and one that is left alone stands for itself. */
export function withChanged(goal: Goal, at: number, line: Goal | null): Goal | null {
  const joint = jointOf(goal);
  if (joint === null) return line;
  const lines = linesOf(goal);
  if (line !== null) return joined(joint, lines.with(at, line));
  const left = lines.toSpliced(at, 1);
  return left.length > 1 ? joined(joint, left) : (left[0] ?? null);
}

/** A new line right after another, joined with that one alone unless all lines are joined so. */
export function withLineAfter(goal: Goal, at: number, joint: Joint, line: Goal): Goal {
  const lines = linesOf(goal);
  const whole = jointOf(goal);
  if (whole === joint) return joined(joint, lines.toSpliced(at + 1, 0, line));
  const pair = withLine(lines[at] as Goal, joint, line);
  return whole === null ? pair : joined(whole, lines.with(at, pair));
}

/** How deep conditions stand in one another; 1: none does. */
export function depthOf(goal: Goal): number {
  if ('not' in goal) return 1 + depthOf(goal.not);
  return jointOf(goal) === null ? 1 : 1 + Math.max(...linesOf(goal).map(depthOf));
}
