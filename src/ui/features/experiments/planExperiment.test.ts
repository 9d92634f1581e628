/** Tests the scenarios that a sweep of compared clusters runs. */
import { expect, it } from 'vitest';
import { algorithm as bully } from '../../../algorithms/bully/index';
import { algorithm as raft } from '../../../algorithms/raft/index';
import { algorithm as ring } from '../../../algorithms/ring/index';
import type { Algorithm } from '../../../engine/protocol';
import type { ExperimentCluster } from './planExperiment';
import { planExperiment } from './planExperiment';

const createCluster = (algorithm: Algorithm, leader: string): ExperimentCluster => ({
  name: algorithm.id,
  algorithm,
  scenario: { v: 2, algorithm: algorithm.id, nodes: 5, initial: { leader } },
});

it('shuffles the nodes of a ring, but not those of an exercise', () => {
  const placements = [{}, { timing: 'textbook' } as const].map((timing) => {
    const scenario = { v: 2, algorithm: 'ring', nodes: 5, ...timing } as const;
    const plan = planExperiment({
      clusters: [{ name: 'Ring', algorithm: ring, scenario }],
      runs: 1,
      randomizeFaultTimes: true,
      checkProperties: false,
      over: null,
    });
    return plan.ok ? plan.value[0]?.[0]?.scenario.params?.['placement'] : plan;
  });
  expect(placements).toEqual(['random', undefined]);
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
