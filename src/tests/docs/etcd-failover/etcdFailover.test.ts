/**
 * Simulated Raft failover times against those of a real etcd cluster. The scenario is read from docs/results/etcd-failover.md.
 * `npm run unit -- src/tests/docs/etcd-failover -u` regenerates that page's table and plot.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ascending, bisectRight, max, quantileSorted } from 'd3';
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../../algorithms/raft/index';
import type { Scenario } from '../../../scenario/types';
import { runScenarioBatch } from '../../../experiments/batchRunner';
import { series } from './measured.json';
import { drawFailoverTimePlot } from './failoverTimePlot';

const PAGE = join(import.meta.dirname, '../../../../docs/results/etcd-failover.md');
const SEEDS = 1500;

const page = readFileSync(PAGE, 'utf8');
const documented = JSON.parse(/```json\n([^`]*)```/.exec(page)?.[1] ?? '') as Scenario;

function simulate(nodes: number, params: Scenario['params'], runs = SEEDS): number[] {
  const scenario = { ...documented, nodes, params: { ...documented.params, ...params } };
  const { rows } = runScenarioBatch({ scenario, firstSeed: 1, runs, election: 'fault' }, raft);
  return rows.map(({ electedMs }) => electedMs ?? Infinity).sort(ascending);
}

/** The two-sample Kolmogorov-Smirnov distance, and its critical value at the 5% level. */
function compare(a: readonly number[], b: readonly number[]) {
  const gaps = [...a, ...b].map((ms) =>
    Math.abs(bisectRight(a, ms) / a.length - bisectRight(b, ms) / b.length),
  );
  return { distance: max(gaps) ?? NaN, critical: 1.358 * Math.sqrt(1 / a.length + 1 / b.length) };
}

const formatPercentiles = (times: readonly number[]): string =>
  [0.05, 0.5, 0.95].map((p) => Math.round(quantileSorted([...times], p) ?? NaN)).join(' / ');

const clusters = series.map(({ members, preVote, failoverMs }) => ({
  title: `${members} members, PreVote ${preVote ? 'on' : 'off'}`,
  members,
  preVote,
  measured: [...failoverMs].sort(ascending),
  simulated: simulate(members, { preVote }),
}));

describe.each(clusters)('$title', ({ members, preVote, measured, simulated }) => {
  it('has the failover times of real etcd', () => {
    const { distance, critical } = compare(measured, simulated);
    expect(distance).toBeLessThan(critical);
  });

  it('would not match with election timeouts that are 20% longer', () => {
    const slower = simulate(members, { preVote, electionTimeoutMs: [1200, 2400] }, 200);
    const { distance, critical } = compare(measured, slower);
    expect(distance).toBeGreaterThan(critical);
  });
});

it('matches the table and plot in the docs', async () => {
  const rows = clusters.map(({ title, measured, simulated }) => {
    const { distance, critical } = compare(measured, simulated);
    const cells = [
      title,
      measured.length,
      formatPercentiles(measured),
      formatPercentiles(simulated),
      distance.toFixed(2),
      critical.toFixed(2),
    ];
    return `| ${cells.join(' | ')} |\n`;
  });
  await expect(page.replace(/(?<=---\|\n)(\|.*\n)*/, rows.join(''))).toMatchFileSnapshot(PAGE);
  await expect(drawFailoverTimePlot(clusters)).toMatchFileSnapshot(
    join(PAGE, '../../images/etcd-failover.svg'),
  );
});
