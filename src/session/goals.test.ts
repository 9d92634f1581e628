/**
 * Goals over a stretch: each is met where the run's own records say so, at no earlier place, and at the same place
 * however often one asks while the run grows. What only the end can tell is told at the end.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadDocument } from '../scenario/load';
import { findEntry } from '../scenario/library';
import { loadProperties } from '../properties/registry';
import type { Goal } from '../scenario/types';
import { createSession } from './createSession';
import { RUN_FIGURES, figureAt, figureNames, figureOver } from './figures';
import { isAwaited, judgeGoal, watchGoal } from './goals';
import { summarise } from './summary';
import type { Playhead, Session } from './types';

const START: Playhead = { event: 0, us: 0 };

async function runOf(source: string | object, ms: number): Promise<Session> {
  const loaded =
    typeof source === 'string'
      ? (await findEntry(source))!.load()
      : await loadDocument(source, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  const session = createSession(scenario, algorithm);
  session.seekUs(ms * 1000);
  return session;
}

/** Cut from 1000 to 3000 ms, with n5 alone; a crash of n1 at 4000 ms. */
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
  bully = await runOf(BULLY, 6000);
  payments = await runOf('payments/twice', 6000);
});
const inBully = (goal: Goal, from = START) => judgeGoal(bully, goal, from, bully.playhead);

describe('a state that lasts', () => {
  it('is met once it has lasted, counted from the start of the stretch', () => {
    const since = bully.selfBeliefs.find(({ fromUs }) => fromUs > 1_000_000)!.fromUs;
    expect(inBully({ when: 'rivals', forMs: 500 }).at?.us).toBe(since + 500_000);
    expect(inBully({ when: 'rivals', forMs: 500, node: 'n5' }).at?.us).toBe(since + 500_000);
    expect(inBully({ when: 'rivals', forMs: 500, node: 'n1' })).toEqual({ met: false, at: null });
    const later = { event: bully.trace.countAt(2_000_000), us: 2_000_000 };
    expect(inBully({ when: 'rivals', forMs: 500 }, later).at?.us).toBe(2_500_000);
    expect(inBully({ when: 'rivals', forMs: 60_000 }).met).toBe(false);
  });

  it('knows who led, that nobody did, and that no majority was left', () => {
    const [first] = bully.reigns;
    expect(inBully({ when: 'led', forMs: 100 }).at?.us).toBe(first!.fromUs + 100_000);
    expect(inBully({ when: 'led', node: 'n1', forMs: 1 }).met).toBe(false);
    expect(inBully({ when: 'leaderless', forMs: 1 }).at?.us).toBe(1000);
    // Two are down and one sleeps: two of five are left, from 4500 to 4700 ms.
    expect(inBully({ when: 'majorityLost', forMs: 200 }).at?.us).toBe(4_700_000);
    expect(inBully({ when: 'majorityLost', forMs: 201 }).met).toBe(false);
  });
});

it('a majority is one of the replicas where a store stands behind the candidates', async () => {
  const crash = (node: readonly string[]) => ({
    v: 2,
    algorithm: 'etcd',
    nodes: 3,
    params: { replicas: 3 },
    commands: [{ atMs: 500, do: 'crash', node }],
  });
  const lost = { when: 'majorityLost', forMs: 100 } as const;
  const [replicas, candidates] = [
    await runOf(crash(['s1', 's2']), 1000),
    await runOf(crash(['n1', 'n2']), 1000),
  ];
  expect(judgeGoal(replicas, lost, START, replicas.playhead).at?.us).toBe(600_000);
  expect(judgeGoal(candidates, lost, START, candidates.playhead).met).toBe(false);
});

describe('a figure', () => {
  it('is the one of the summary over a whole run', async () => {
    const network = { duplicate: 0.3, loss: 0.1 };
    const copied = await runOf({ v: 2, algorithm: 'raft', nodes: 5, network }, 1000);
    for (const run of [bully, payments, copied]) {
      const summary = summarise(run);
      const { leaderlessMs, splitBrainMs, splitAuthorityMs, elections, messages } = summary;
      const of = (name: string) => figureOver(run, name, START, run.frontier);
      expect(of('leaderlessMs')).toBe(leaderlessMs);
      expect(of('splitBrainMs')).toBe(splitBrainMs);
      expect(of('splitAuthorityMs')).toBe(splitAuthorityMs);
      expect(of('elections')).toBe(elections.length);
      expect(of('messages')).toBe(messages.sent);
      for (const [name, value] of Object.entries(summary.workload ?? {})) {
        expect([name, of(name)]).toEqual([name, value]);
      }
    }
    expect(figureNames(payments)).toEqual([
      ...Object.keys(RUN_FIGURES),
      ...Object.keys(summarise(payments).workload ?? {}),
    ]);
  });

  it('is met at the first place at which it has grown by so much', () => {
    const { at } = judgeGoal(
      payments,
      { figure: 'doubleCharges', atLeast: 1 },
      START,
      payments.frontier,
    );
    const charged = (event: number) =>
      figureAt(payments, 'doubleCharges', { event, us: payments.trace.timeUs(event - 1) });
    expect([charged(at!.event - 1), charged(at!.event)]).toEqual([0, 1]);
    // Time passes between events too.
    const since = bully.selfBeliefs.find(({ fromUs }) => fromUs > 1_000_000)!.fromUs;
    expect(inBully({ figure: 'splitBrainMs', atLeast: 123.456 }).at?.us).toBe(since + 123_456);
    expect(inBully({ figure: 'crashes', atLeast: 3 }).met).toBe(false);
  });

  it('counts in the stretch alone', () => {
    const half = { event: bully.trace.countAt(2_000_000), us: 2_000_000 };
    const [whole, first, second] = [
      figureOver(bully, 'messages', START, bully.frontier)!,
      figureOver(bully, 'messages', START, half)!,
      figureOver(bully, 'messages', half, bully.frontier)!,
    ];
    expect([first > 0, second > 0, first + second]).toEqual([true, true, whole]);
    expect(inBully({ figure: 'messages', atLeast: second }, half).met).toBe(true);
    expect(inBully({ figure: 'messages', atLeast: second + 1 }, half).met).toBe(false);
  });

  it('is told at the end where it has an upper bound or goes up and down', async () => {
    expect(inBully({ figure: 'crashes', atMost: 2 })).toEqual({ met: true, at: null });
    expect(inBully({ figure: 'crashes', atMost: 1 })).toEqual({ met: false, at: null });
    const apis = await runOf(
      {
        v: 2,
        algorithm: 'raft',
        nodes: 3,
        workload: { kind: 'orchestrator' },
        commands: [{ atMs: 1000, do: 'crash', node: ['n1', 'n2', 'n3', 'a1'] }],
      },
      2000,
    );
    const up = figureOver(apis, 'apisUp', START, { event: 1, us: 0 })!;
    expect(figureOver(apis, 'apisUp', START, apis.frontier)).toBe(up - 1);
    expect(isAwaited(apis, { figure: 'apisUp', atLeast: 1 })).toBe(false);
    expect(isAwaited(apis, { figure: 'apiDownMs', atLeast: 1 })).toBe(true);
  });
});

describe('several together', () => {
  const LED = { when: 'seated' } as const;
  const FELL = { when: 'crashes' } as const;

  it('all: at the last, any: at the first, not: at the end', () => {
    const [led, fell] = [inBully(LED).at!, inBully(FELL).at!];
    expect(inBully({ all: [FELL, LED] })).toEqual({ met: true, at: fell });
    expect(inBully({ any: [FELL, LED] })).toEqual({ met: true, at: led });
    expect(inBully({ not: FELL })).toEqual({ met: false, at: null });
    expect(inBully({ not: { when: 'crashes', nth: 3 } })).toEqual({ met: true, at: null });
    expect(inBully({ all: [LED, { not: { when: 'crashes', nth: 3 } }] })).toEqual({
      met: true,
      at: null,
    });
    expect(inBully({ any: [{ when: 'crashes', nth: 3 }, { not: LED }] }).met).toBe(false);
  });

  it('then: each after the one before, the last over what is left', () => {
    const fell = inBully(FELL).at!;
    const again = inBully({ then: [FELL, FELL] }).at!;
    // Both nodes crash by one command.
    expect(inBully({ then: [LED, FELL] }).at).toEqual(fell);
    expect(again).toBeNull();
    expect(inBully({ then: [FELL, LED] }).met).toBe(false);
    expect(inBully({ then: [{ when: 'rivals', forMs: 1 }, FELL] }).met).toBe(true);
    expect(inBully({ then: [FELL, { not: { when: 'rivals' } }] })).toEqual({ met: true, at: null });
    expect(inBully({ then: [LED, { not: FELL }] }).met).toBe(false);
  });
});

describe('asked again and again while the run grows', () => {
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

  it.each(GOALS)('%j is met at one and the same place, and not before', (goal) => {
    const whole = judgeGoal(bully, goal, START, bully.playhead).at;
    const watch = watchGoal(goal, START);
    let found: Playhead | null = null;
    for (let event = 1; event <= bully.trace.length; event += 7) {
      const to = { event, us: bully.trace.timeUs(event - 1) };
      found ??= watch.metBy(bully, to);
      const isPast =
        whole !== null && (event > whole.event || (event === whole.event && to.us >= whole.us));
      expect([event, watch.metBy(bully, to)]).toEqual([event, isPast ? whole : null]);
    }
    found ??= watch.metBy(bully, bully.playhead);
    expect(found).toEqual(whole);
    if (whole !== null && whole.event > 0) {
      const before = {
        event: whole.event - 1,
        us: bully.trace.timeUs(Math.max(0, whole.event - 2)),
      };
      expect(judgeGoal(bully, goal, START, before).met).toBe(false);
    }
  });
});
