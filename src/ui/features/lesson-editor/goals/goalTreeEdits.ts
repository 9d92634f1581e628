/** Immutable operations on goals that are combined with "and", "or" or "then". */
import type { EventCondition } from '../../../../engine/protocol';
import type { MetricGoal, Goal, StateCondition } from '../../../../scenario/types';

/** A single condition with no operator. */
export type SingleConditionGoal = EventCondition | StateCondition | MetricGoal;

/** The operators that combine goal conditions (and, or, then), in display order. */
export const GOAL_OPERATORS = ['all', 'any', 'then'] as const;
export type GoalOperator = (typeof GOAL_OPERATORS)[number];

/**
 * Returns the operator that combines the goal's subgoals, or null if the goal is not a combination.
 */
export function getGoalOperator(goal: Goal): GoalOperator | null {
  return GOAL_OPERATORS.find((operator) => operator in goal) ?? null;
}

/**
 * Returns the subgoals of a combined goal, or a list with only the goal itself if it is not a
 * combination.
 */
export function getSubgoals(goal: Goal): readonly Goal[] {
  if ('all' in goal) return goal.all;
  if ('any' in goal) return goal.any;
  return 'then' in goal ? goal.then : [goal];
}

export function combineGoals(operator: GoalOperator, subgoals: readonly Goal[]): Goal {
  if (operator === 'all') return { all: subgoals };
  return operator === 'any' ? { any: subgoals } : { then: subgoals };
}

/**
 * Appends a subgoal. If `operator` differs from the goal's current operator, the whole existing
 * goal becomes the first of two subgoals.
 */
export function appendSubgoal(goal: Goal, operator: GoalOperator, subgoal: Goal): Goal {
  const subgoals = getGoalOperator(goal) === operator ? getSubgoals(goal) : [goal];
  return combineGoals(operator, [...subgoals, subgoal]);
}

/** Pass null to remove the subgoal. If only one remains, it replaces the combination. */
export function replaceSubgoal(goal: Goal, at: number, subgoal: Goal | null): Goal | null {
  const operator = getGoalOperator(goal);
  if (operator === null) return subgoal;
  const subgoals = getSubgoals(goal);
  if (subgoal !== null) return combineGoals(operator, subgoals.with(at, subgoal));
  const remaining = subgoals.toSpliced(at, 1);
  return remaining.length > 1 ? combineGoals(operator, remaining) : (remaining[0] ?? null);
}

/**
 * Inserts a subgoal after index `at`. If `operator` differs from the parent goal's operator, the
 * new subgoal is nested together with the subgoal at `at`.
 */
export function insertSubgoalAfter(
  goal: Goal,
  at: number,
  operator: GoalOperator,
  subgoal: Goal,
): Goal {
  const subgoals = getSubgoals(goal);
  const parentOperator = getGoalOperator(goal);
  if (parentOperator === operator)
    return combineGoals(operator, subgoals.toSpliced(at + 1, 0, subgoal));
  const pair = appendSubgoal(subgoals[at] as Goal, operator, subgoal);
  return parentOperator === null ? pair : combineGoals(parentOperator, subgoals.with(at, pair));
}

/** Returns a goal's nesting depth. A single condition has depth 1. */
export function getGoalDepth(goal: Goal): number {
  if ('not' in goal) return 1 + getGoalDepth(goal.not);
  return getGoalOperator(goal) === null ? 1 : 1 + Math.max(...getSubgoals(goal).map(getGoalDepth));
}
