/**
 * Tests experiments with fake workers that run the same jobs on the main thread.
 *
 * @module-tag full
 */
import type { TFunction } from 'i18next';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { algorithm as bully } from '../../../algorithms/bully/index';
import { algorithm as consul } from '../../../algorithms/consul/index';
import { algorithm as raft } from '../../../algorithms/raft/index';
import { algorithm as ring } from '../../../algorithms/ring/index';
import { BATCH_JOB_HANDLERS } from '../../../experiments/batchJobHandlers';
import { unwrap } from '../../../lessons/testing/loadTestLesson';
import type { Scenario } from '../../../scenario/types';
import { findScenarioLibraryEntry } from '../../../scenario/library/scenarioLibrary';
import { loadAlgorithmWithWorkload } from '../../../scenario/loadWorkload';
import type { PoolWorker } from '../../lib/workers/workerPool';
import { createWorkerPool } from '../../lib/workers/workerPool';
import { buildExperimentCsv } from './experimentCsv';
import { listSweepHints } from './experimentLabels';
import { getExperimentMetrics } from './experimentMetrics';
import type { ExperimentRequest } from './planExperiment';
import {
  restoreExperiment,
  runExperiment,
  experimentStore,
  stopExperiment,
} from './experimentStore';
import { findCurves } from './SweepChart';

const CRASH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  commands: [{ atMs: 100, do: 'crash', node: 'leader' }],
};
const REQUEST: ExperimentRequest = {
  clusters: [{ name: 'Raft', scenario: CRASH, algorithm: raft }],
  runs: 40,
  randomizeFaultTimes: true,
  checkProperties: false,
  over: null,
};

/** Responds asynchronously, like a real worker. */
function createFakeWorker(answer?: (job: never) => Promise<unknown>): PoolWorker {
  const self: PoolWorker = {
    onmessage: null,
    onerror: null,
    terminate: () => undefined,
    postMessage: ({ kind, job }: { kind: keyof typeof BATCH_JOB_HANDLERS; job: never }) => {
      void (answer ?? BATCH_JOB_HANDLERS[kind])(job).then(
        (found) =>
          self.onmessage?.call(self as Worker, { data: { answer: found } } as MessageEvent),
        ({ message }: Error) =>
          self.onmessage?.call(self as Worker, { data: { failed: message } } as MessageEvent),
      );
    },
  };
  return self;
}

const createPoolFactory =
  (start: () => PoolWorker, maxWorkers = 3) =>
  (onDone: () => void) =>
    createWorkerPool(onDone, maxWorkers, start);

beforeEach(() => {
  vi.stubGlobal('navigator', { hardwareConcurrency: 4 });
  experimentStore.setState({ points: [], progress: null, isStopped: false });
});
afterEach(() => vi.unstubAllGlobals());

it('gives the same results for any number of workers, with a leader crash in every run', async () => {
  await runExperiment(
    REQUEST,
    createPoolFactory(() => createFakeWorker(), 1),
  );
  const { points } = experimentStore.getState();
  await runExperiment(
    REQUEST,
    createPoolFactory(() => createFakeWorker(), 4),
  );
  expect(experimentStore.getState().points).toEqual(points);
  const [point] = points;
  expect(point?.report.perRun.map(({ seed }) => seed)).toEqual(
    Array.from({ length: 40 }, (_, index) => String(index + 1)),
  );
  expect(point?.report.unfinished).toBe(0);
  expect(point?.report.measures.afterFault?.outageMs.min).toBeGreaterThan(0);
  expect(experimentStore.getState().progress).toBeNull();
});

it('sweeps a parameter, and applies the same faults to compared clusters', async () => {
  await runExperiment(
    { ...REQUEST, runs: 10, over: { name: 'nodes', values: [3, 7] } },
    createPoolFactory(() => createFakeWorker()),
  );
  const { points } = experimentStore.getState();
  expect(points.map(({ value, report }) => [value, report.scenario.nodes])).toEqual([
    [3, 3],
    [7, 7],
  ]);
  const second = { name: 'Bully', scenario: { ...CRASH, algorithm: 'bully' }, algorithm: bully };
  await runExperiment(
    { ...REQUEST, runs: 10, clusters: [...REQUEST.clusters, second] },
    createPoolFactory(() => createFakeWorker()),
  );
  const [one, other] = experimentStore.getState().points;
  expect([one?.name, other?.name]).toEqual(['Raft', 'Bully']);
  expect(one?.report.perRun.map(({ shiftMs }) => shiftMs)).toEqual(
    other?.report.perRun.map(({ shiftMs }) => shiftMs),
  );
});

it('sweeps every cluster of a comparison, and says which one lacks the parameter', async () => {
  const second = { name: 'Bully', scenario: { ...CRASH, algorithm: 'bully' }, algorithm: bully };
  const sweep = async (over: ExperimentRequest['over']) => {
    const request = { ...REQUEST, runs: 2, clusters: [...REQUEST.clusters, second], over };
    await runExperiment(
      request,
      createPoolFactory(() => createFakeWorker()),
    );
    return experimentStore.getState();
  };
  const { points } = await sweep({ name: 'nodes', values: [3, 4, 3] });
  expect(points.map(({ name, report }) => `${name} ${String(report.scenario.nodes)}`)).toEqual([
    'Raft 3',
    'Bully 3',
    'Raft 4',
    'Bully 4',
  ]);
  const timeouts = await sweep({
    name: 'electionTimeoutMs',
    values: [
      [150, 200],
      [300, 400],
    ],
  });
  const t = ((key: string, { name }: { name: string }) => `${key} ${name}`) as TFunction;
  expect(listSweepHints(t, 'electionTimeoutMs', timeouts.points)).toEqual(['batch.notSwept Bully']);
});

it('measures workload metrics and counts the runs that violate a property', async () => {
  const scenario: Scenario = {
    ...CRASH,
    nodes: 3,
    workload: { kind: 'register', reads: 'leader', clients: 6 },
    commands: [
      { atMs: 100, do: 'partition', groups: [['leader', 'u1', 'u2'], ['rest']] },
      { atMs: 2100, do: 'heal' },
    ],
  };
  const algorithm = await loadAlgorithmWithWorkload('raft', 'register');
  if (algorithm === null) throw new Error('There is no Raft');
  await runExperiment(
    {
      ...REQUEST,
      runs: 4,
      checkProperties: true,
      clusters: [{ name: 'Raft', scenario, algorithm }],
    },
    createPoolFactory(() => createFakeWorker()),
  );
  const [point] = experimentStore.getState().points;
  if (point === undefined) throw new Error(JSON.stringify(experimentStore.getState()));
  const { claims = [], perRun } = point.report;
  const stale = getExperimentMetrics([point.report]).find(
    ({ workloadMetric }) => workloadMetric === 'staleReads',
  );
  const wrong = perRun.filter((row) => (stale?.getValue(row) ?? 0) > 0);
  expect(wrong.length).toBeGreaterThan(0);
  const broken = claims.filter((one) => one.broken > 0);
  expect(broken).toMatchObject([
    { id: 'REG1', broken: wrong.length, lessons: wrong.length, firstSeed: wrong[0]?.seed },
  ]);
});

it('keeps the partial results when stopped', async () => {
  let done = 0;
  const slow = async (job: never): Promise<unknown> => {
    if (done++ === 5) stopExperiment();
    return BATCH_JOB_HANDLERS.compare(job);
  };
  await runExperiment(
    REQUEST,
    createPoolFactory(() => createFakeWorker(slow), 1),
  );
  const { points, isStopped, progress } = experimentStore.getState();
  expect(isStopped).toBe(true);
  expect(progress).toBeNull();
  expect(points[0]?.report.perRun).toHaveLength(5);
});

it.each([
  ['a finished', Infinity, [8, 8, 8]],
  ['a stopped', 11, [8, 3]],
])('computes %s sweep again after a reload', async (_, stopAt, counts) => {
  let done = 0;
  const answer = async (job: never): Promise<unknown> => {
    if (done++ === stopAt) stopExperiment();
    return BATCH_JOB_HANDLERS.compare(job);
  };
  const start = createPoolFactory(() => createFakeWorker(answer), 1);
  await runExperiment({ ...REQUEST, runs: 8, over: { name: 'nodes', values: [3, 4, 6] } }, start);
  const before = experimentStore.getState();
  experimentStore.setState(experimentStore.getInitialState());
  await restoreExperiment(false, start);
  expect(experimentStore.getState().clusters, 'the other kind starts nothing').toEqual([]);
  await restoreExperiment(true, start);
  const after = experimentStore.getState();
  expect(after.points.map(({ report }) => report.perRun.length)).toEqual(counts);
  expect([buildExperimentCsv(after), after.isStopped]).toEqual([
    buildExperimentCsv(before),
    before.isStopped,
  ]);
});

it('reports invalid sweep values and failed jobs', async () => {
  await runExperiment(
    { ...REQUEST, over: { name: 'nodes', values: [3, -1] } },
    createPoolFactory(() => createFakeWorker()),
  );
  expect(experimentStore.getState().problems[0]?.path).toContain('nodes');
  await runExperiment(
    REQUEST,
    createPoolFactory(() => createFakeWorker(() => Promise.reject(new Error('no room')))),
  );
  expect(experimentStore.getState()).toMatchObject({ failed: 'no room', progress: null });
});

it('lists the runs that stopped at a limit', async () => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'ring',
    nodes: 14,
    network: { duplicate: 1 },
    untilMs: 1000,
  };
  await runExperiment(
    {
      ...REQUEST,
      runs: 2,
      randomizeFaultTimes: false,
      clusters: [{ name: 'Ring', scenario, algorithm: ring }],
    },
    createPoolFactory(() => createFakeWorker()),
  );
  expect(experimentStore.getState().limited.map(({ seed }) => seed)).toEqual(['1', '2']);
});

it('keeps the time of a fault after the first leader, and notes where the real system differs', async () => {
  const scenario: Scenario = {
    ...CRASH,
    algorithm: 'consul',
    commands: [{ atMs: 30_000, do: 'crash', node: 'leader' }],
  };
  const clusters = [{ name: 'Consul', scenario, algorithm: consul }];
  await runExperiment(
    { ...REQUEST, clusters, runs: 2, randomizeFaultTimes: false },
    createPoolFactory(() => createFakeWorker()),
  );
  const { points, deviations } = experimentStore.getState();
  expect(points[0]?.report.perRun.map(({ startMs }) => startMs)).toEqual([30_000, 30_000]);
  expect(deviations).toEqual([expect.stringContaining('health check')]);
});

it.each([
  ['drawn', {}],
  ['drawn', { seed: '3', untilMs: 900, name: 'Mine' }],
  ['offered', { network: { delayMs: 20 } }],
  ['offered', { params: { heartbeatMs: 30 } }],
  ['offered', { commands: CRASH.commands! }],
])('a published curve is %s for its scenario with the changes %j', async (how, changes) => {
  const entry = await findScenarioLibraryEntry('raft/published-downtime');
  const scenario = { ...unwrap(entry!.load()).scenario, ...changes };
  const over = { name: 'electionTimeoutMs', values: [[150, 200]] };
  await runExperiment(
    { ...REQUEST, runs: 1, over, clusters: [{ name: 'Raft', scenario, algorithm: raft }] },
    createPoolFactory(() => createFakeWorker()),
  );
  const { points } = experimentStore.getState();
  const [outage] = getExperimentMetrics(points.map(({ report }) => report));
  expect(Object.keys(findCurves(points, over.name, outage!))).toEqual([how]);
});

it.each([
  ['a fault', { commands: [{ atMs: 600, do: 'crash', node: 'leader' }] }],
  ['a forced timeout', { commands: [{ atMs: 600, do: 'timeout', node: ['n1', 'n2'] }] }],
  ['a workload', { workload: { kind: 'payments' } }],
  ['textbook timing', { timing: 'textbook', commands: [{ atMs: 0, do: 'timeout', node: 'n2' }] }],
] as const)('with %s, each metric names the CSV column that has its values', async (_, changes) => {
  const scenario: Scenario = { ...CRASH, ...changes };
  const algorithm = scenario.workload
    ? (await loadAlgorithmWithWorkload('raft', 'payments'))!
    : raft;
  await runExperiment(
    { ...REQUEST, runs: 1, clusters: [{ name: 'Raft', scenario, algorithm }] },
    createPoolFactory(() => createFakeWorker()),
  );
  const state = experimentStore.getState();
  const { report } = state.points[0]!;
  const [header, cells] = buildExperimentCsv(state)
    .split('\r\n')
    .map((line) => line.split(','));
  for (const { column, getValue } of getExperimentMetrics([report]))
    expect(Number(cells![header!.indexOf(column)]), column).toBe(getValue(report.perRun[0]!));
});

it('starts the CSV with the swept value and the cluster', async () => {
  const clusters = ['A, the first', 'B'].map((name) => ({
    name,
    scenario: CRASH,
    algorithm: raft,
  }));
  await runExperiment(
    { ...REQUEST, runs: 1, clusters, over: { name: 'nodes', values: [3, 4] } },
    createPoolFactory(() => createFakeWorker()),
  );
  const lines = buildExperimentCsv(experimentStore.getState()).split('\r\n');
  expect(lines[0]).toMatch(/^nodes,cluster,seed,traceHash,/);
  expect(
    lines
      .slice(1)
      .map((line) => line.split(/,[0-9a-f]{32},/)[0])
      .toSorted(),
  ).toEqual(['3,"A, the first",1', '3,B,1', '4,"A, the first",1', '4,B,1']);
});
