/** Tells a learner which part of a task's goal an attempt misses. */
import type { EventCondition } from '../engine/protocol';
import { formatNode } from '../lib/nodeNames';
import { isRunMetric, RUN_METRICS } from '../measure/released/lessonMetrics';
import type { Goal, MetricGoal, StateCondition } from '../scenario/types';
import { CLUSTER_STATE_CONDITIONS } from '../session/goals/clusterStateTimeRanges';
import { EVENT_CONDITIONS } from '../session/goals/eventConditionKinds';
import { getEventConditionNodes } from '../session/goals/findMatchingEvents';
import type { UnmetGoal } from '../session/goals/goalEvaluation';
import { isDurationGoal } from '../session/goals/goalEvaluation';
import type { RunView } from '../session/types';
import { formatRunDuration } from './fillMetricPlaceholders';

/** Finding the node may be the task, so a node is named only if the task's text names it. */
function describeNodes(goal: EventCondition | StateCondition, taskText: string): string | null {
  const nodes = getEventConditionNodes(goal);
  if (nodes === null) return null;
  const words = taskText.split(/[^\p{L}\p{N}_-]+/u);
  if (!nodes.every((id) => words.includes(id))) return 'a particular node';
  return nodes.map((id) => formatNode(id)).join(' or ');
}

/** A rule that has yet to be applied is not named, because that would be the solution. */
function describeEvent(
  run: RunView,
  goal: EventCondition,
  who: string | null,
  isMet: boolean,
): string {
  const { when, type = 'a message', nth = 1, afterMs } = goal;
  const { any, does } = EVENT_CONDITIONS[when];
  const rule = run.algorithm.rules.find(({ id }) => id === goal.rule);
  const event = who && does ? `${who} ${does}` : any;
  return [
    rule
      ? `${who ?? 'a node'} ${isMet ? `applies the rule “${rule.group}”` : 'does something else'}`
      : event.replace(/\{\{type\}\}|a message/, () => type),
    ...(nth > 1 ? [`${nth} times`] : []),
    ...(afterMs === undefined ? [] : [`no earlier than ${formatRunDuration(run, afterMs)}`]),
  ].join(' ');
}

function describeMetric(run: RunView, { figure, atLeast, atMost }: MetricGoal): string {
  const { workload, presentation } = run.algorithm;
  const label = isRunMetric(figure)
    ? RUN_METRICS[figure].amount
    : (presentation.texts.en[`${workload?.id}.amount.${figure}`] ?? figure);
  const isTime = figure.endsWith('Ms');
  const bounds = Object.entries({ 'at least': atLeast, 'at most': atMost }).flatMap(
    ([bound, value]) =>
      value === undefined ? [] : `${bound} ${isTime ? formatRunDuration(run, value) : value}`,
  );
  return `${isTime ? `the time ${label}` : `the metric “${label}”`} is ${bounds.join(' and ')}`;
}

export function describeUnmetGoal(run: RunView, unmet: UnmetGoal, taskText: string): string {
  const describe = (goal: Goal, isMet: boolean): string => {
    const describePart = (part: Goal): string => describe(part, isMet);
    if ('all' in goal) return goal.all.map(describePart).join(' and ');
    if ('any' in goal) return goal.any.map(describePart).join(', or ');
    if ('then' in goal) return goal.then.map(describePart).join(' and then ');
    if ('not' in goal) return `it is not the case that ${describe(goal.not, true)}`;
    if ('figure' in goal) return describeMetric(run, goal);
    const who = describeNodes(goal, taskText);
    if (!isDurationGoal(goal)) return describeEvent(run, goal, who, isMet);
    const { any, does } = CLUSTER_STATE_CONDITIONS[goal.when];
    return `${who && does ? `${who} ${does}` : any} for ${formatRunDuration(run, goal.forMs)}`;
  };
  const { goal, after } = unmet;
  const order = after === undefined ? '' : ` after ${describe(after, true)}`;
  return 'not' in goal
    ? `The goal is missed because ${describe(goal.not, true)}${order}.`
    : `The goal requires that ${describe(goal, false)}${order}.`;
}
