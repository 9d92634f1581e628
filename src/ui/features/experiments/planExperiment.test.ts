/** Tests the scenarios that a sweep of compared clusters runs. */
import { expect, it } from 'vitest';
import { algorithm as bully } from '../../../algorithms/bully/index';
import { algorithm as raft } from '../../../algorithms/raft/index';
import type { Algorithm } from '../../../engine/protocol';
import type { ExperimentCluster } from './planExperiment';
import { planExperiment } from './planExperiment';

const createCluster = (algorithm: Algorithm, leader: string): ExperimentCluster => ({
  name: algorithm.id,
  algorithm,
  scenario: { v: 2, algorithm: algorithm.id, nodes: 5, initial: { leader } },
});

it('gives each cluster an initial leader that it can elect among the swept nodes', () => {
  const plan = planExperiment({
    clusters: [createCluster(raft, 'n1'), createCluster(bully, 'n5')],
    runs: 1,
    randomizeFaultTimes: true,
    checkProperties: false,
    over: { name: 'nodes', values: [3, 7] },
  });
  const leaders = plan.ok
    ? plan.value.flat().map(({ scenario }) => scenario.initial?.leader)
    : plan;
  expect(leaders).toEqual(['n1', 'n3', 'n1', 'n7']);
});
