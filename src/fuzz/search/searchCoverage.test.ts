/**
 * Runs the search on every "What if?" switch, on known expected violations, and on the correct algorithms.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { switchBugOn } from '../../scenario/bugSettings';
import { loadBugs } from '../../scenario/loadBugs';
import type { Scenario } from '../../scenario/types';
import { runToEnd } from '../../session/runToEnd';
import { findCounterexample } from './findCounterexample';
import { RANKS } from './searchGoal';
import { loadAndRunSearchJob, runSearchJob } from './searchJobs';
import { resolveSearchOptions } from './searchOptions';
import { loadSearchTarget } from './searchTarget';
import type { SearchJob, SearchRangeResult } from './types';

const ids = algorithmRegistry.map(({ id }) => id);
const switches = (
  await Promise.all(ids.map(async (id) => (await loadBugs(id)).map((bug) => ({ id, bug }))))
).flat();

const createScenario = (algorithm: string, variant?: string): Scenario => ({
  v: 2,
  algorithm,
  nodes: 5,
  ...(variant !== undefined && { params: { variant } }),
});

describe('the counterexample search', () => {
  it.each(switches)('finds $bug.id through its visible property', async ({ id, bug }) => {
    const target = await loadSearchTarget(switchBugOn(createScenario(id, bug.variants?.[0]), bug));
    const result = await findCounterexample(target);
    if (!result.found) throw new Error(`Nothing was found in ${result.runs} runs`);
    const replayed = runToEnd(result.scenario, target.algorithm).findings();
    expect(replayed.find((one) => one.id === bug.property)?.verdict).toMatch(/bug|stalled/);
  });

  it('gives the same result if several workers finish out of order', async () => {
    const target = await loadSearchTarget({
      ...createScenario('raft'),
      bug: 'no-up-to-date-check',
    });
    const result = await findCounterexample(target, { seed: '3' });
    expect(result.found).toBe(true);
    let releaseFirst = (): void => undefined;
    const secondJobDone = new Promise<void>((resolve) => (releaseFirst = resolve));
    const runJob = async (job: SearchJob, worker: number) => {
      if (worker === 0) await secondJobDone;
      const answer = await loadAndRunSearchJob(JSON.parse(JSON.stringify(job)) as SearchJob);
      releaseFirst();
      return answer;
    };
    expect(await findCounterexample(target, { seed: '3' }, { workers: 2, runJob })).toEqual(result);
  });

  it('finds two lease holders under clock drift', async () => {
    const target = await loadSearchTarget(createScenario('paxos', 'lease'));
    const options = { property: 'PL1', faults: ['drift', 'partition'], runs: 48 } as const;
    expect(await findCounterexample(target, options)).toMatchObject({
      verdict: 'lesson',
      assumption: 'clocks drifted',
    });
  });

  it('finds a double charge without fencing', async () => {
    const target = await loadSearchTarget({
      ...createScenario('raft'),
      workload: { kind: 'payments' },
    });
    const result = await findCounterexample(target, {
      faults: ['pause'],
      property: 'PAY4',
      runs: 48,
    });
    expect(result).toMatchObject({
      verdict: 'lesson',
      explanation: expect.stringMatching(/twice/),
    });
  });

  it.each<Partial<Scenario>>([
    { params: { members: 5 } },
    {
      algorithm: 'paxos',
      params: { variant: 'multi', retryMs: [35, 35] },
      network: { delayMs: 10 },
    },
    { algorithm: 'bully', timing: 'textbook' },
  ])('reports no bug with the settings %j', async (settings) => {
    const target = await loadSearchTarget({ ...createScenario('raft'), ...settings });
    const options = resolveSearchOptions(target, {});
    const job = { task: 'search', scenario: target.scenario, options, from: 0, to: 96 } as const;
    const { findings } = runSearchJob(target, job) as SearchRangeResult;
    expect(findings.filter(({ rank }) => rank < RANKS.expected)).toEqual([]);
  });

  it.each(ids)('reports no bug in any variant of %s', async (id) => {
    const { variantNames } = (await loadSearchTarget(createScenario(id))).algorithm;
    for (const variant of variantNames.length === 0 ? [undefined] : variantNames) {
      const target = await loadSearchTarget(createScenario(id, variant));
      const options = resolveSearchOptions(target, {});
      const job = { task: 'search', scenario: target.scenario, options, from: 0, to: 12 } as const;
      const { findings } = runSearchJob(target, job) as SearchRangeResult;
      expect(findings.filter(({ rank }) => rank < RANKS.expected)).toEqual([]);
    }
  });
});
