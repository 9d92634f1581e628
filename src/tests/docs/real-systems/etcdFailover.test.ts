/**
 * Simulated Raft failover times against those of a real etcd cluster. The scenario is read from docs/results/etcd-failover.md.
 * `npm run unit -- src/tests/docs/real-systems -u` regenerates that page's table and plot.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ascending } from 'd3';
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../../algorithms/raft/index';
import type { Scenario } from '../../../scenario/types';
import { series } from './etcd.json';
import { compare, fillTable, simulateFailovers } from './failoverStatistics';
import { drawFailoverTimePlot } from './failoverTimePlot';

const PAGE = join(import.meta.dirname, '../../../../docs/results/etcd-failover.md');
const SEEDS = 1500;

const page = readFileSync(PAGE, 'utf8');
const documented = JSON.parse(/```json\n([^`]*)```/.exec(page)?.[1] ?? '') as Scenario;

function simulate(nodes: number, params: Scenario['params'], runs = SEEDS): number[] {
  const scenario = { ...documented, nodes, params: { ...documented.params, ...params } };
  return simulateFailovers(scenario, raft, runs, (row) => row.electedMs);
}

const clusters = series.map(({ members, preVote, failoverMs }) => ({
  title: `${members} members, PreVote ${preVote ? 'on' : 'off'}`,
  rangeMs: [500, 3000],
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
  await expect(fillTable(page, clusters)).toMatchFileSnapshot(PAGE);
  await expect(drawFailoverTimePlot('etcd', clusters)).toMatchFileSnapshot(
    join(PAGE, '../../images/etcd-failover.svg'),
  );
});
