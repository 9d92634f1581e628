/** Each orchestrator scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import type { Summary } from '../../../session/runSummary';
import { listScenarioWarnings } from '../../../scenario/validation/scenarioWarnings';
import { openPreset } from '../../testing/readPanels';
import { runPresetAndSummarize } from '../../testing/runAndSummarize';
import { scenarios } from '../scenarios';

const outcome = (id: string): Promise<Summary> => runPresetAndSummarize(scenarios, id);

describe('orchestrator scenarios', () => {
  it('have texts and cause no unexpected violations', async () => {
    for (const { id, title, watch } of scenarios) {
      expect(title, id).toBeTruthy();
      expect(watch, id).toBeTruthy();
      const { properties, ended, commands } = await outcome(id);
      expect(ended, id).toBe('until');
      expect(
        commands.filter(({ effect }) => effect !== 'done'),
        id,
      ).toEqual([]);
      expect(
        properties.filter(({ verdict }) => verdict === 'bug' || verdict === 'stalled'),
        id,
      ).toEqual([]);
    }
  });

  it('respawn: downtime is at most one check interval, one timeout and one restart', async () => {
    const { workload } = await outcome('respawn');
    expect(workload).toMatchObject({ apisUp: 3, respawns: 1 });
    expect(workload?.['apiDownMs']).toBeGreaterThanOrEqual(300);
    expect(workload?.['apiDownMs']).toBeLessThanOrEqual(300 + 200 + 50);
  });

  it('worker: the worker is restarted first, then its API server', async () => {
    const { workload } = await outcome('worker');
    expect(workload).toMatchObject({ apisUp: 3, respawns: 2 });
    expect(workload?.['apiDownMs']).toBeGreaterThan(600);
  });

  it('leader and no-election: all nodes recover with elections, and none without', async () => {
    const healed = await outcome('leader');
    expect(healed.workload).toMatchObject({ apisUp: 3, respawns: 4 });
    expect(healed.workload?.['apiUptime']).toBeGreaterThan(0.8);
    const degraded = await outcome('no-election');
    expect(degraded.workload).toMatchObject({ apisUp: 1, respawns: 0 });
    expect(degraded.workload?.['apiUptime']).toBeLessThan(0.6);
  });

  it('bad-leader: API servers stay stopped until the faulty leader is replaced', async () => {
    const { workload } = await outcome('bad-leader');
    expect(workload).toMatchObject({ apisUp: 3 });
    // The API servers are down from when the faulty leader tells them to stop until the next leader
    // tells them to serve.
    expect(workload?.['apiDownMs']).toBeGreaterThan(3 * (2500 - 250));
    expect(workload?.['apiDownMs']).toBeLessThan(3 * 3200);
  });

  it('majority-gone and one-of-two: only Bully recovers without a majority', async () => {
    const stuck = await outcome('majority-gone');
    expect(stuck.workload).toMatchObject({ apisUp: 1, respawns: 1 });
    const healed = await outcome('one-of-two');
    expect(healed.workload).toMatchObject({ apisUp: 3, respawns: 5 });
  });
});

it.each([
  [199, 0, true],
  [200, 1, false],
])('a health check timeout of %i ms gets %i warnings', async (pingWaitMs, count, recovers) => {
  const workload = { kind: 'orchestrator', pingWaitMs };
  const run = await openPreset(scenarios, 'respawn', { workload });
  run.seekUs(2_500_000);
  expect(run.world.ids.every((id) => run.world.node(id).up)).toBe(recovers);
  expect(listScenarioWarnings(run.scenario, run.algorithm).map(({ problem }) => problem)).toEqual(
    Array(count).fill(expect.stringContaining('shorter than the interval')),
  );
});
