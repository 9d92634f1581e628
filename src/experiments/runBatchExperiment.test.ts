/**
 * Tests that a batch experiment's results do not depend on the number of workers or the order in
 * which jobs finish.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../algorithms/raft/index';
import { RandomStream } from '../lib/seededRandomStream';
import type { Scenario } from '../scenario/types';
import type { BatchRunJob } from './batchRunner';
import { runScenarioBatch } from './batchRunner';
import { formatBatchResultsCsv } from './resultsCsv';
import { createBatchJobs, runBatchExperiment } from './runBatchExperiment';
import type { BatchExperimentRequest, JobRunner } from './runBatchExperiment';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 3,
  commands: [{ atMs: [700, 900], do: 'crash', node: 'leader' }],
  untilMs: 3000,
};

const createRequest = (runs: number): BatchExperimentRequest => ({
  scenario: SCENARIO,
  runs,
  firstSeed: 100,
  election: 'last',
});

/** Runs the jobs in a random order, and clones their data as a worker thread would. */
const createShuffledRunner =
  (seed: string): JobRunner =>
  <T>(_: string, jobs: readonly object[]) => {
    const stream = new RandomStream(seed);
    const left = jobs.map((_job, index) => index);
    const answers: T[] = [];
    while (left.length > 0) {
      const [index = 0] = left.splice(stream.between(0, left.length - 1), 1);
      const job = structuredClone(jobs[index]) as BatchRunJob;
      answers[index] = structuredClone(runScenarioBatch(job, raft)) as T;
    }
    return Promise.resolve(answers);
  };

describe('runLab', () => {
  it('splits the seeds into jobs without gaps or overlaps', () => {
    for (const runs of [1, 7, 40, 41, 999, 20_001]) {
      const jobs = createBatchJobs(createRequest(runs));
      let next = 100;
      for (const job of jobs) {
        expect(job.firstSeed).toBe(next);
        expect(job.runs).toBeGreaterThan(0);
        next += job.runs;
      }
      expect(next).toBe(100 + runs);
    }
  });

  it('gives the same report for any job order and split', async () => {
    const { report } = await runBatchExperiment(createRequest(60), createShuffledRunner('one'));
    expect(report.perRun.map(({ seed }) => seed)).toEqual(
      Array.from({ length: 60 }, (_, n) => String(100 + n)),
    );
    expect(report.unfinished).toBe(0);
    expect(await runBatchExperiment(createRequest(60), createShuffledRunner('another'))).toEqual({
      report,
      stopped: [],
    });
    const atOnce = runScenarioBatch({ ...createRequest(60), firstSeed: 100 }, raft);
    expect(atOnce.rows).toEqual(report.perRun);
  });

  it('exports CSV with a column for each message type', async () => {
    const { report } = await runBatchExperiment(createRequest(5), createShuffledRunner('one'));
    const [head = '', ...lines] = formatBatchResultsCsv(report.perRun);
    const names = head.split(',');
    expect(names).toContain('RequestVoteReply');
    expect(lines).toHaveLength(5);
    lines.forEach((line, index) => {
      const cells = line.split(',');
      expect(cells).toHaveLength(names.length);
      const value = (name: string): string => cells[names.indexOf(name)] ?? '';
      const run = report.perRun[index];
      expect(value('seed')).toBe(run?.seed);
      expect(Number(value('outageMsAfterFault'))).toBe(run?.afterFault?.outageMs);
      expect(Number(value('RequestVote'))).toBe(run?.messages['RequestVote']);
    });
  });

  it('quotes CSV cells that contain commas or quotes', () => {
    const [, line = ''] = formatBatchResultsCsv([
      {
        seed: '1',
        traceHash: 'x',
        startMs: 1,
        electedMs: null,
        endMs: null,
        rounds: 0,
        winner: 'a "b", c',
        messages: {},
        workload: { unavailableMs: 7, waitMs: 0 },
        outcome: 'noLeader',
        neverRecovered: ['workload.unavailableMs'],
      },
    ]);
    expect(line).toBe('1,x,1,,,0,"a ""b"", c",0,7,0,noLeader,never recovered,complete,,,,,,,,');
  });
});
