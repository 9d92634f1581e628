/**
 * Tests that each goal is met at exactly the right position, however often it is checked while the
 * run grows.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { findScenarioLibraryEntry } from '../../scenario/library/scenarioLibrary';
import { loadProperties } from '../../properties/registry';
import type { Goal } from '../../scenario/types';
import { createSession } from '../createSession';
import {
  RUN_METRICS,
  getMetricAt,
  listMetricNames,
  getMetricOverRange,
} from '../../measure/released/lessonMetrics';
import { isAwaitableGoal, evaluateGoal, createGoalWatcher } from './goalEvaluation';
import { buildRunSummary } from '../runSummary';
import type { Playhead, Session } from '../types';

const START: Playhead = { event: 0, us: 0 };

async function runScenario(source: string | object, ms: number): Promise<Session> {
  const loaded =
    typeof source === 'string'
      ? (await findScenarioLibraryEntry(source))!.load()
      : await loadScenarioDocument(source, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  const session = createSession(scenario, algorithm);
  session.seekUs(ms * 1000);
  return session;
}

/** n5 is partitioned from 1000 to 3000 ms, n1 and n2 crash at 4000 ms, and n3 pauses at 4500 ms. */
const BULLY = {
  v: 2,
  algorithm: 'bully',
  nodes: 5,
  seed: '3',
  commands: [
    { atMs: 1000, do: 'partition', groups: [['n5'], ['rest']] },
    { atMs: 3000, do: 'heal' },
    { atMs: 4000, do: 'crash', node: ['n1', 'n2'] },
    { atMs: 4500, do: 'pause', node: 'n3', forMs: 200 },
  ],
};

let bully: Session;
let payments: Session;
beforeAll(async () => {
  bully = await runScenario(BULLY, 6000);
  payments = await runScenario('payments/twice', 6000);
});
const evaluateInBully = (goal: Goal, from = START) =>
  evaluateGoal(bully, goal, from, bully.playhead);

describe('a lasting state', () => {
  it('is met after its duration, counted from the start of the range', () => {
    const since = bully.selfBeliefs.find(({ fromUs }) => fromUs > 1_000_000)!.fromUs;
    expect(evaluateInBully({ when: 'rivals', forMs: 500 }).at?.us).toBe(since + 500_000);
    expect(evaluateInBully({ when: 'rivals', forMs: 500, node: 'n5' }).at?.us).toBe(
      since + 500_000,
    );
    expect(evaluateInBully({ when: 'rivals', forMs: 500, node: 'n1' })).toEqual({
      met: false,
      at: null,
    });
    const later = { event: bully.trace.countAt(2_000_000), us: 2_000_000 };
    expect(evaluateInBully({ when: 'rivals', forMs: 500 }, later).at?.us).toBe(2_500_000);
    expect(evaluateInBully({ when: 'rivals', forMs: 60_000 }).met).toBe(false);
  });

  it('detects having a leader, having no leader and losing the majority', () => {
    const [first] = bully.leadershipPeriods;
    expect(evaluateInBully({ when: 'led', forMs: 100 }).at?.us).toBe(first!.fromUs + 100_000);
    expect(evaluateInBully({ when: 'led', node: 'n1', forMs: 1 }).met).toBe(false);
    expect(evaluateInBully({ when: 'leaderless', forMs: 1 }).at?.us).toBe(1000);
    // From 4500 to 4700 ms, two nodes are down and one is paused, which leaves two of five.
    expect(evaluateInBully({ when: 'majorityLost', forMs: 200 }).at?.us).toBe(4_700_000);
    expect(evaluateInBully({ when: 'majorityLost', forMs: 201 }).met).toBe(false);
  });
});

it('counts the majority among the replicas if the algorithm uses a store', async () => {
  const crash = (node: readonly string[]) => ({
    v: 2,
    algorithm: 'etcd',
    nodes: 3,
    params: { replicas: 3 },
    commands: [{ atMs: 500, do: 'crash', node }],
  });
  const lost = { when: 'majorityLost', forMs: 100 } as const;
  const [replicas, candidates] = [
    await runScenario(crash(['s1', 's2']), 1000),
    await runScenario(crash(['n1', 'n2']), 1000),
  ];
  expect(evaluateGoal(replicas, lost, START, replicas.playhead).at?.us).toBe(600_000);
  expect(evaluateGoal(candidates, lost, START, candidates.playhead).met).toBe(false);
});

it('counts a majority in a graph along paths, and loses it when a crash splits the graph', async () => {
  const findLoss = async (node: string) => {
    const commands = [{ atMs: 500, do: 'crash', node }];
    const line = { v: 2, algorithm: 'echo', nodes: 7, topology: { kind: 'line' }, commands };
    const run = await runScenario(line, 1000);
    return evaluateGoal(run, { when: 'majorityLost', forMs: 100 }, START, run.playhead).at?.us;
  };
  // No node has more than two neighbors, but n4 to n7 are still four of seven.
  expect(await findLoss('n3')).toBeUndefined();
  expect(await findLoss('n4')).toBe(600_000);
});

describe('a metric', () => {
  it('matches the summary over a whole run', async () => {
    const network = { duplicate: 0.3, loss: 0.1 };
    const copied = await runScenario({ v: 2, algorithm: 'raft', nodes: 5, network }, 1000);
    for (const run of [bully, payments, copied]) {
      const summary = buildRunSummary(run);
      const { outageMs, twoActiveLeadersMs, elections, messages } = summary;
      const of = (name: string) => getMetricOverRange(run, name, START, run.frontier);
      expect(of('outageMs')).toBe(outageMs);
      expect(of('twoActiveLeadersMs')).toBe(twoActiveLeadersMs);
      expect(of('elections')).toBe(elections.length);
      expect(of('messages')).toBe(messages.sent);
      for (const [name, value] of Object.entries(summary.workload ?? {})) {
        expect([name, of(name)]).toEqual([name, value]);
      }
    }
    expect(listMetricNames(payments)).toEqual([
      ...Object.keys(RUN_METRICS),
      ...Object.keys(buildRunSummary(payments).workload ?? {}),
    ]);
  });

  it('is met at the first position where it has increased by the given amount', () => {
    const { at } = evaluateGoal(
      payments,
      { figure: 'doubleCharges', atLeast: 1 },
      START,
      payments.frontier,
    );
    const charged = (event: number) =>
      getMetricAt(payments, 'doubleCharges', { event, us: payments.trace.timeUs(event - 1) });
    expect([charged(at!.event - 1), charged(at!.event)]).toEqual([0, 1]);
    // A time metric can reach its threshold between two events.
    const since = bully.selfBeliefs.find(({ fromUs }) => fromUs > 1_000_000)!.fromUs;
    expect(evaluateInBully({ figure: 'splitBrainMs', atLeast: 123.456 }).at?.us).toBe(
      since + 123_456,
    );
    expect(evaluateInBully({ figure: 'crashes', atLeast: 3 }).met).toBe(false);
  });

  it('counts only within the range', () => {
    const half = { event: bully.trace.countAt(2_000_000), us: 2_000_000 };
    const [expected, first, second] = [
      getMetricOverRange(bully, 'messages', START, bully.frontier)!,
      getMetricOverRange(bully, 'messages', START, half)!,
      getMetricOverRange(bully, 'messages', half, bully.frontier)!,
    ];
    expect([first > 0, second > 0, first + second]).toEqual([true, true, expected]);
    expect(evaluateInBully({ figure: 'messages', atLeast: second }, half).met).toBe(true);
    expect(evaluateInBully({ figure: 'messages', atLeast: second + 1 }, half).met).toBe(false);
  });

  it('is decided at the end if it has an upper bound or is a gauge', async () => {
    expect(evaluateInBully({ figure: 'crashes', atMost: 2 })).toEqual({ met: true, at: null });
    expect(evaluateInBully({ figure: 'crashes', atMost: 1 })).toEqual({ met: false, at: null });
    const apis = await runScenario(
      {
        v: 2,
        algorithm: 'raft',
        nodes: 3,
        workload: { kind: 'orchestrator' },
        commands: [{ atMs: 1000, do: 'crash', node: ['n1', 'n2', 'n3', 'a1'] }],
      },
      2000,
    );
    const up = getMetricOverRange(apis, 'apisUp', START, { event: 1, us: 0 })!;
    expect(getMetricOverRange(apis, 'apisUp', START, apis.frontier)).toBe(up - 1);
    expect(isAwaitableGoal(apis, { figure: 'apisUp', atLeast: 1 })).toBe(false);
    expect(isAwaitableGoal(apis, { figure: 'apiDownMs', atLeast: 1 })).toBe(true);
  });
});

describe('combined goals', () => {
  const LEADER_ESTABLISHED = { when: 'seated' } as const;
  const NODE_CRASHED = { when: 'crashes' } as const;

  it('meets all at the last goal, any at the first, and not at the end', () => {
    const [establishedAt, crashedAt] = [
      evaluateInBully(LEADER_ESTABLISHED).at!,
      evaluateInBully(NODE_CRASHED).at!,
    ];
    expect(evaluateInBully({ all: [NODE_CRASHED, LEADER_ESTABLISHED] })).toEqual({
      met: true,
      at: crashedAt,
    });
    expect(evaluateInBully({ any: [NODE_CRASHED, LEADER_ESTABLISHED] })).toEqual({
      met: true,
      at: establishedAt,
    });
    expect(evaluateInBully({ not: NODE_CRASHED })).toEqual({ met: false, at: null });
    expect(evaluateInBully({ not: { when: 'crashes', nth: 3 } })).toEqual({ met: true, at: null });
    expect(
      evaluateInBully({ all: [LEADER_ESTABLISHED, { not: { when: 'crashes', nth: 3 } }] }),
    ).toEqual({
      met: true,
      at: null,
    });
    expect(
      evaluateInBully({ any: [{ when: 'crashes', nth: 3 }, { not: LEADER_ESTABLISHED }] }).met,
    ).toBe(false);
  });

  it('meets the goals of then in order, evaluating the last over the remaining range', () => {
    const crashedAt = evaluateInBully(NODE_CRASHED).at!;
    const again = evaluateInBully({ then: [NODE_CRASHED, NODE_CRASHED] }).at!;
    // One command crashes both nodes.
    expect(evaluateInBully({ then: [LEADER_ESTABLISHED, NODE_CRASHED] }).at).toEqual(crashedAt);
    expect(again).toBeNull();
    expect(evaluateInBully({ then: [NODE_CRASHED, LEADER_ESTABLISHED] }).met).toBe(false);
    expect(evaluateInBully({ then: [{ when: 'rivals', forMs: 1 }, NODE_CRASHED] }).met).toBe(true);
    expect(evaluateInBully({ then: [NODE_CRASHED, { not: { when: 'rivals' } }] })).toEqual({
      met: true,
      at: null,
    });
    expect(evaluateInBully({ then: [LEADER_ESTABLISHED, { not: NODE_CRASHED }] }).met).toBe(false);
  });
});

describe('a watcher queried repeatedly as the run grows', () => {
  const GOALS: readonly Goal[] = [
    { when: 'seated', nth: 2 },
    { when: 'crashes', node: 'n2' },
    { when: 'led', node: ['n3', 'n4'], forMs: 700 },
    { when: 'majorityLost', forMs: 150 },
    { figure: 'messages', atLeast: 30 },
    { figure: 'splitBrainMs', atLeast: 1000 },
    { then: [{ when: 'rivals' }, { when: 'unseated' }, { figure: 'leaders', atLeast: 1 }] },
    { any: [{ when: 'crashes' }, { all: [{ when: 'seated', nth: 3 }, { when: 'election' }] }] },
    { when: 'crashes', nth: 9 },
  ];

  it.each(GOALS)('%j is always met at the same position and never earlier', (goal) => {
    const expected = evaluateGoal(bully, goal, START, bully.playhead).at;
    const watch = createGoalWatcher(goal, START);
    let found: Playhead | null = null;
    for (let event = 1; event <= bully.trace.length; event += 7) {
      const to = { event, us: bully.trace.timeUs(event - 1) };
      found ??= watch.metBy(bully, to);
      const isPast =
        expected !== null &&
        (event > expected.event || (event === expected.event && to.us >= expected.us));
      expect([event, watch.metBy(bully, to)]).toEqual([event, isPast ? expected : null]);
    }
    found ??= watch.metBy(bully, bully.playhead);
    expect(found).toEqual(expected);
    if (expected !== null && expected.event > 0) {
      const before = {
        event: expected.event - 1,
        us: bully.trace.timeUs(Math.max(0, expected.event - 2)),
      };
      expect(evaluateGoal(bully, goal, START, before).met).toBe(false);
    }
  });
});
