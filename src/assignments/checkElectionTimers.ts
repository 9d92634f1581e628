/**
 * Checks that every node can start an election by itself. In an ordinary run, another node's election covers up a missing
 * timer. So the run is repeated up to each new kind of step, and the node that took the step is then cut off.
 * Holding the other nodes' timers and expecting a leader would be unfair: with PreVote, they may rightly refuse.
 */
import type { Command, NodeId, Step } from '../engine/protocol';
import { PropertyCheckedRun } from '../fuzz/propertyCheckedRun';
import { ERROR_PROPERTY } from '../fuzz/search/judgedRun';
import { formatNode } from '../lib/nodeNames';
import { ProgramError } from '../lib/programs/programError';
import type { ProgramNodeState } from '../programs/programHandlers';
import type { WorkBudget } from '../programs/workBudget';
import { buildRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import type { RunFailure, TestSubject } from './playSteps';
import { isResourceLimit } from './testLimits';

/** A program that makes up timer names could have any number of kinds of step. */
const MAX_TRIALS = 60;

interface Trial {
  readonly node: NodeId;
  readonly atMs: number;
}

/** Equal for steps that leave a node in the same situation for the same reason. `trigger` started the handler. */
function classifyStep({ before, after, world }: Step, node: NodeId, trigger: Step): string {
  const [old, now] = [before, after] as (ProgramNodeState | null)[];
  return JSON.stringify([
    trigger.message?.type ?? trigger.event.timer?.name ?? [trigger.event.kind, node],
    old?.leader === node,
    old?.term === now?.term,
    now?.leader === null,
    world
      .node(node)
      .timers.map(({ name }) => name)
      .sort((a, b) => (a < b ? -1 : 1)),
  ]);
}

const isTrigger = ({ event }: Step): boolean =>
  ['start', 'restart', 'deliver', 'timer'].includes(event.kind);

function listTrials({ algorithm }: TestSubject, run: Scenario, tried: Set<string>): Trial[] {
  const trials: Trial[] = [];
  const triggers = new Map<NodeId, Step>();
  const { kernel } = new PropertyCheckedRun(buildRunSpec(run, algorithm), [], (step) => {
    const { node, after, world, event } = step;
    if (node === null || after === null) return;
    if (isTrigger(step)) triggers.set(node, step);
    const { up, paused, belief } = world.node(node);
    if (!up || paused || world.holding.length > 0 || belief.leader === node) return;
    const kind = classifyStep(step, node, triggers.get(node) ?? step);
    if (tried.has(kind) || tried.size === MAX_TRIALS) return;
    tried.add(kind);
    trials.push({ node, atMs: Math.floor(event.us / 1000) + 1 });
  });
  // The test has not played all of the last millisecond.
  while (kernel.step(((run.untilMs ?? 0) - 1) * 1000));
  return trials;
}

function runTrial(
  { algorithm, timeLimitMs }: TestSubject,
  run: Scenario,
  { node, atMs }: Trial,
): RunFailure | null {
  const earlier = (run.commands ?? []).filter((command) => Number(command.atMs) < atMs);
  const cut: Command = { atMs, do: 'partition', groups: [[node], ['rest']] };
  const untilMs = atMs + timeLimitMs;
  const scenario = { ...run, commands: [...earlier, cut], untilMs };
  const seen = { timeout: false, request: false };
  const { kernel } = new PropertyCheckedRun(buildRunSpec(scenario, algorithm), [], (step) => {
    if (step.node !== node || step.event.us < atMs * 1000) return;
    seen.timeout ||= step.event.kind === 'timer';
    seen.request ||=
      seen.timeout && step.effects.some((one) => one.do === 'send' && one.to !== node);
  });
  const expected = `A node that is not the leader and hears from no leader starts an election within ${timeLimitMs} ms, because it may be the only node that can.`;
  try {
    while (!seen.request && kernel.step(untilMs * 1000));
  } catch (error) {
    if (!(error instanceof ProgramError) || isResourceLimit(error.details)) throw error;
    const at = { event: kernel.events - 1, atMs: kernel.us / 1000 };
    return { expected, actual: error.message, property: ERROR_PROPERTY, scenario, ...at };
  }
  // A command or a message in the same millisecond may have changed the situation.
  const { up, paused, belief } = kernel.view.node(node);
  if (seen.request || !up || paused || kernel.view.holding.length > 0 || belief.leader === node)
    return null;
  return {
    expected,
    actual: `From ${atMs} ms on, ${formatNode(node)} was cut off from the other nodes, but it never started an election.`,
    property: null,
    kind: 'deadline',
    idleNode: node,
    event: kernel.events - 1,
    atMs: untilMs,
    scenario,
  };
}

/** `run` has passed. `tried` holds the kinds of step that the test's earlier runs had, and is extended. */
export function checkElectionTimers(
  subject: TestSubject,
  run: Scenario,
  tried: Set<string>,
  budget: WorkBudget,
): RunFailure | null {
  budget.renew();
  for (const trial of budget.apply(() => listTrials(subject, run, tried))) {
    budget.renew();
    const failure = budget.apply(() => runTrial(subject, run, trial));
    if (failure !== null) return failure;
  }
  return null;
}
