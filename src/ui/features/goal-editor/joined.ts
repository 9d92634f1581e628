/** Immutable operations on goals that are combined with "and", "or" or "then". */
import type { Condition, FigureGoal, Goal, Lasting } from '../../../scenario/types';

/** A single condition with no operator. */
export type Plain = Condition | Lasting | FigureGoal;

/** In display order. */
export const JOINTS = ['all', 'any', 'then'] as const;
export type Joint = (typeof JOINTS)[number];

/** Returns null if the goal is not a combination. */
export function jointOf(goal: Goal): Joint | null {
  return JOINTS.find((joint) => joint in goal) ?? null;
}

/** A goal that is not a combination is its own only subgoal. */
export function linesOf(goal: Goal): readonly Goal[] {
  if ('all' in goal) return goal.all;
  if ('any' in goal) return goal.any;
  return 'then' in goal ? goal.then : [goal];
}

export function joined(joint: Joint, lines: readonly Goal[]): Goal {
  if (joint === 'all') return { all: lines };
  return joint === 'any' ? { any: lines } : { then: lines };
}

/**
 * If the operator differs from the goal's own, the existing goal becomes the first of two subgoals.
 */
export function withLine(goal: Goal, joint: Joint, line: Goal): Goal {
  const lines = jointOf(goal) === joint ? linesOf(goal) : [goal];
  return joined(joint, [...lines, line]);
}

/** Pass null to remove the subgoal. If only one remains, it replaces the combination. */
export function withChanged(goal: Goal, at: number, line: Goal | null): Goal | null {
  const joint = jointOf(goal);
  if (joint === null) return line;
  const lines = linesOf(goal);
  if (line !== null) return joined(joint, lines.with(at, line));
  const left = lines.toSpliced(at, 1);
  return left.length > 1 ? joined(joint, left) : (left[0] ?? null);
}

/**
 * If the operator differs from the parent's, the new subgoal is grouped with only the one at `at`.
 */
export function withLineAfter(goal: Goal, at: number, joint: Joint, line: Goal): Goal {
  const lines = linesOf(goal);
  const whole = jointOf(goal);
  if (whole === joint) return joined(joint, lines.toSpliced(at + 1, 0, line));
  const pair = withLine(lines[at] as Goal, joint, line);
  return whole === null ? pair : joined(whole, lines.with(at, pair));
}

/** A single condition has depth 1. */
export function depthOf(goal: Goal): number {
  if ('not' in goal) return 1 + depthOf(goal.not);
  return jointOf(goal) === null ? 1 : 1 + Math.max(...linesOf(goal).map(depthOf));
}
