/**
 * Generates common questions and tasks for a scene's run. Each answer carries a condition, so the
 * simulation decides which one is correct.
 */
import type { Moment, Option, Question, Task } from '../../../lessons';
import type { NodeId } from '../../../engine/protocol';
import type { Condition, Goal } from '../../../scenario/types';
import { firstMet } from '../../../session/conditions';
import { figureNames } from '../../../session/figures';
import { judgeGoal } from '../../../session/goals';
import type { Ahead } from './ahead';

/** Looks up a UI string by its i18n key. */
export type Say = (key: string, values?: { readonly [name: string]: string | number }) => string;

export interface ReadyQuestion {
  readonly id: string;
  readonly ask: Question;
  /** The scene's new end when this question is added. If omitted, the end is unchanged. */
  readonly until?: Moment;
}

/** In larger clusters, not every node gets its own answer. */
const NODES_SHOWN = 6;
/** The longest a scene runs just to show that nothing happens. */
const NOTHING_MS = 3_000;

/** Passed through translation unchanged, so that the lesson can fill in the metrics later. */
const SLOTS = { leader: '{{leader}}', lengthMs: '{{lengthMs}}', leaderlessMs: '{{leaderlessMs}}' };

const SEATED: Condition = { when: 'seated' };
/** Even a brief overlap of two leaders counts. If the overlap lasts, the scene shows more of it. */
const RIVALS: Goal = { when: 'rivals', forMs: 1 };
const RIVALS_LONG: Goal = { when: 'rivals', forMs: 100 };

const not = (goal: Goal): Goal => ({ not: goal });

/** A node becomes the leader. The scenario's initial leader is established at 0 ms, and is not a new leader. */
export function describeNewLeader({ scenario, run, from }: Ahead): Condition {
  const startsWithLeader = run.facts.some(
    (fact) =>
      fact.fact === 'seated' &&
      fact.us === 0 &&
      fact.event >= from.event &&
      fact.node === scenario.initial?.leader,
  );
  return startsWithLeader ? { ...SEATED, afterMs: 0.001 } : SEATED;
}

/**
 * Returns the first candidate that meets `condition` after the scene starts, or null if none does
 * in the computed run.
 */
function first({ run, from }: Ahead, condition: Condition): First | null {
  const { candidates } = run.world;
  const all = candidates.flatMap((node) => {
    const met = firstMet(run, [{ ...condition, node }], from.event, run.trace.length);
    return met === null ? [] : [{ node, event: met.event }];
  });
  return all.sort((a, b) => a.event - b.event)[0] ?? null;
}

interface First {
  readonly node: NodeId;
  readonly event: number;
}

/** Exactly one of the two options is correct. `why` describes the outcome and explains both. */
function yesOrNo(say: Say, yes: Goal, why: string): readonly Option[] {
  return [
    { text: say('ready.yes'), right: yes, because: why },
    { text: say('ready.no'), right: not(yes), because: why },
  ];
}

/** One option per candidate. In large clusters the remaining nodes share a single option. */
function nodesAsked(
  { run }: Ahead,
  condition: Condition,
  { node: winner }: First,
  say: Say,
): readonly Option[] {
  const { candidates } = run.world;
  const isShort = candidates.length <= NODES_SHOWN;
  const named = candidates.filter((id, at) => isShort || id === winner || at < NODES_SHOWN - 2);
  const others = candidates.filter((id) => !named.includes(id));
  const right = (node: NodeId | readonly NodeId[]): Goal => ({ ...condition, node });
  const because = say(`ready.${condition.when}.because`, SLOTS);
  return [
    ...named.map((id): Option => ({ text: id, right: right(id), because })),
    ...(others.length === 0 ? [] : [{ text: say('ready.other'), right: right(others), because }]),
  ];
}

/** Three fixed ranges for the time without a leader. */
function lengths(say: Say): readonly Option[] {
  const figure = 'leaderlessMs';
  const because = say('ready.length.because', SLOTS);
  return [
    { text: say('ready.length.short'), right: { figure, atMost: 99.999 }, because },
    { text: say('ready.length.middle'), right: { figure, atLeast: 100, atMost: 1000 }, because },
    { text: say('ready.length.long'), right: { figure, atLeast: 1000.001 }, because },
  ];
}

/**
 * Options for how often the customer is charged: an exact count for a single order, otherwise
 * whether any double charge occurs.
 */
function payments({ run, from, until }: Ahead, say: Say): readonly Option[] {
  const invoices = judgeGoal(
    run,
    { figure: 'invoices', atMost: 1 },
    from,
    until ?? run.frontier,
  ).met;
  const because = say(invoices ? 'ready.paid.because' : 'ready.paid.becauseMany', {
    charges: '{{charges}}',
    doubleCharges: '{{doubleCharges}}',
  });
  const option = (key: string, right: Goal): Option => ({ text: say(key), right, because });
  if (!invoices) {
    return [
      option('ready.paid.once', { figure: 'doubleCharges', atMost: 0 }),
      option('ready.paid.more', { figure: 'doubleCharges', atLeast: 1 }),
    ];
  }
  return [
    option('ready.paid.never', { figure: 'charges', atMost: 0 }),
    option('ready.paid.once', { figure: 'charges', atLeast: 1, atMost: 1 }),
    option('ready.paid.twice', { figure: 'charges', atLeast: 2, atMost: 2 }),
    option('ready.paid.often', { figure: 'charges', atLeast: 3 }),
  ];
}

/** Returns the questions that fit this run, most instructive first. */
export function readyQuestions(ahead: Ahead, say: Say): readonly ReadyQuestion[] {
  const { run, from, until } = ahead;
  const figures = figureNames(run);
  const ready: ReadyQuestion[] = [];
  const add = (id: string, options: readonly Option[], known?: Moment): void => {
    const ask = { text: say(`ready.${id}`), options };
    ready.push({ id, ask, ...(known && { until: known }) });
  };
  if (figures.includes('charges')) add('paid', payments(ahead, say));
  if (figures.includes('staleReads')) {
    const stale: Goal = { figure: 'staleReads', atLeast: 1 };
    add('stale', yesOrNo(say, stale, say('ready.stale.because', { reads: '{{staleReads}}' })));
  }
  const newLeader = describeNewLeader(ahead);
  const [seated, stands] = [first(ahead, newLeader), first(ahead, { when: 'stands' })];
  const addElected = (): void => {
    const came = say(seated === null ? 'ready.elected.none' : 'ready.seated.because', SLOTS);
    const lastMs = Math.min(from.us / 1000 + NOTHING_MS, run.frontier.us / 1000);
    const known = seated === null ? { atMs: Math.floor(lastMs) } : newLeader;
    add('elected', yesOrNo(say, newLeader, came), known);
  };
  if (seated === null) addElected();
  else add('seated', nodesAsked(ahead, newLeader, seated, say), newLeader);
  const seen = [RIVALS_LONG, RIVALS].find((goal) => judgeGoal(run, goal, from, run.frontier).met);
  const came = say(seen === undefined ? 'ready.rivals.none' : 'ready.rivals.because');
  const isShown = until !== null && judgeGoal(run, RIVALS, from, until).met;
  add('rivals', yesOrNo(say, RIVALS, came), isShown ? undefined : seen);
  if (stands !== null && (seated === null || stands.event < seated.event)) {
    const node = run.world.candidates;
    add('stands', nodesAsked(ahead, { when: 'stands' }, stands, say), { when: 'stands', node });
  }
  if (seated !== null) {
    add('length', lengths(say), newLeader);
    addElected();
  }
  return ready;
}

export interface ReadyTask {
  readonly id: string;
  readonly task: Task;
}

const TASKS: readonly { readonly id: string; readonly goal: Goal; readonly atMost?: number }[] = [
  { id: 'rivals', goal: { when: 'rivals', forMs: 500 } },
  { id: 'change', goal: { then: [{ when: 'unseated' }, { when: 'seated' }] }, atMost: 1 },
  { id: 'nobody', goal: { when: 'leaderless', forMs: 2000 } },
];

/** Returns the tasks that the run does not already solve without the learner. */
export function readyTasks({ run, from }: Ahead, say: Say): readonly ReadyTask[] {
  return TASKS.filter(({ goal }) => !judgeGoal(run, goal, from, run.frontier).met).map(
    ({ id, ...task }) => ({
      id,
      task: { ...task, text: say(`ready.task.${id}`), hint: say(`ready.task.${id}.hint`) },
    }),
  );
}
