/** Tests experiments with fake workers that run the same jobs on the main thread. */
import { beforeEach, expect, it } from 'vitest';
import { algorithm as bully } from '../../../algorithms/bully/index';
import { algorithm as raft } from '../../../algorithms/raft/index';
import { algorithm as ring } from '../../../algorithms/ring/index';
import { LAB_JOBS } from '../../../lab/jobs';
import type { Scenario } from '../../../scenario/types';
import { loadWithWorkload } from '../../../scenario/withWorkload';
import type { Hand } from './crew';
import { createCrew } from './crew';
import { figuresOf } from './figures';
import type { Order } from './manyStore';
import { makeRuns, manyStore, stopRuns } from './manyStore';

const CRASH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  commands: [{ atMs: 100, do: 'crash', node: 'leader' }],
};
const ORDER: Order = {
  clusters: [{ name: 'Raft', scenario: CRASH, algorithm: raft }],
  runs: 40,
  varies: true,
  judged: false,
  over: null,
};

/** Responds asynchronously, like a real worker. */
function hand(answer: (job: never) => Promise<unknown> = LAB_JOBS.compare): Hand {
  const self: Hand = {
    onmessage: null,
    onerror: null,
    terminate: () => undefined,
    postMessage: ({ job }: { readonly job: never }) => {
      void answer(job).then(
        (found) =>
          self.onmessage?.call(self as Worker, { data: { answer: found } } as MessageEvent),
        ({ message }: Error) =>
          self.onmessage?.call(self as Worker, { data: { failed: message } } as MessageEvent),
      );
    },
  };
  return self;
}

const crewOf =
  (start: () => Hand, most = 3) =>
  (onDone: () => void) =>
    createCrew(onDone, start, most);

beforeEach(() => manyStore.setState({ points: [], progress: null, isStopped: false }));

it("gives the same results for any number of workers, with a leader crash in every run", async () => {
  await makeRuns(
    ORDER,
    crewOf(() => hand(), 1),
  );
  const { points } = manyStore.getState();
  await makeRuns(
    ORDER,
    crewOf(() => hand(), 4),
  );
  expect(manyStore.getState().points).toEqual(points);
  const [point] = points;
  expect(point?.report.perRun.map(({ seed }) => seed)).toEqual(
    Array.from({ length: 40 }, (_, index) => String(index + 1)),
  );
  expect(point?.report.unfinished).toBe(0);
  expect(point?.report.measures.downtimeMs.min).toBeGreaterThan(0);
  expect(manyStore.getState().progress).toBeNull();
});

it("sweeps a parameter, and applies the same faults to compared clusters", async () => {
  await makeRuns(
    { ...ORDER, runs: 10, over: { name: 'nodes', values: [3, 7] } },
    crewOf(() => hand()),
  );
  const { points } = manyStore.getState();
  expect(points.map(({ value, report }) => [value, report.scenario.nodes])).toEqual([
    [3, 3],
    [7, 7],
  ]);
  const beside = { name: 'Bully', scenario: { ...CRASH, algorithm: 'bully' }, algorithm: bully };
  await makeRuns(
    { ...ORDER, runs: 10, clusters: [...ORDER.clusters, beside] },
    crewOf(() => hand()),
  );
  const [one, other] = manyStore.getState().points;
  expect([one?.name, other?.name]).toEqual(['Raft', 'Bully']);
  expect(one?.report.perRun.map(({ shiftMs }) => shiftMs)).toEqual(
    other?.report.perRun.map(({ shiftMs }) => shiftMs),
  );
});

it("measures workload metrics and counts the runs that violate a property", async () => {
  const scenario: Scenario = {
    ...CRASH,
    nodes: 3,
    workload: { kind: 'register', reads: 'leader', clients: 6 },
    commands: [
      { atMs: 100, do: 'partition', groups: [['leader', 'u1', 'u2'], ['rest']] },
      { atMs: 2100, do: 'heal' },
    ],
  };
  const algorithm = await loadWithWorkload('raft', 'register');
  if (algorithm === null) throw new Error('There is no Raft');
  await makeRuns(
    { ...ORDER, runs: 4, judged: true, clusters: [{ name: 'Raft', scenario, algorithm }] },
    crewOf(() => hand()),
  );
  const [point] = manyStore.getState().points;
  if (point === undefined) throw new Error(JSON.stringify(manyStore.getState()));
  const { claims = [], perRun } = point.report;
  const stale = figuresOf(point.report).find(({ own }) => own === 'staleReads');
  const wrong = perRun.filter((row) => (stale?.of(row) ?? 0) > 0);
  expect(wrong.length).toBeGreaterThan(0);
  const broken = claims.filter((one) => one.broken > 0);
  expect(broken).toMatchObject([
    { id: 'REG1', broken: wrong.length, lessons: wrong.length, firstSeed: wrong[0]?.seed },
  ]);
});

it("keeps the partial results when stopped", async () => {
  let done = 0;
  const slow = async (job: never): Promise<unknown> => {
    if (done++ === 5) stopRuns();
    return LAB_JOBS.compare(job);
  };
  await makeRuns(
    ORDER,
    crewOf(() => hand(slow), 1),
  );
  const { points, isStopped, progress } = manyStore.getState();
  expect(isStopped).toBe(true);
  expect(progress).toBeNull();
  expect(points[0]?.report.perRun).toHaveLength(5);
});

it("reports invalid sweep values and failed jobs", async () => {
  await makeRuns(
    { ...ORDER, over: { name: 'nodes', values: [3, -1] } },
    crewOf(() => hand()),
  );
  expect(manyStore.getState().problems[0]?.path).toContain('nodes');
  await makeRuns(
    ORDER,
    crewOf(() => hand(() => Promise.reject(new Error('no room')))),
  );
  expect(manyStore.getState()).toMatchObject({ failed: 'no room', progress: null });
});

it('lists the runs that stopped at a limit', async () => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'ring',
    nodes: 14,
    network: { duplicate: 1 },
    untilMs: 1000,
  };
  await makeRuns(
    { ...ORDER, runs: 2, varies: false, clusters: [{ name: 'Ring', scenario, algorithm: ring }] },
    crewOf(() => hand()),
  );
  expect(manyStore.getState().limited.map(({ seed }) => seed)).toEqual(['1', '2']);
});
