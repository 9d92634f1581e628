/**
 * Settings for services and workloads in the browser tests: three replicas, and leases short enough
 * to expire during a test.
 */
import type { Scenario } from '../../src/scenario/types';

/** Scenario settings other than the nodes and the seed. */
export type ScenarioParamsAndWorkload = Pick<Scenario, 'params' | 'workload'>;

/** Algorithms that are not listed use their defaults. */
const SERVICE_SETTINGS: { readonly [algorithm: string]: ScenarioParamsAndWorkload } = {
  etcd: { params: { replicas: 3, ttlMs: 3000, keepAliveMs: 1000 } },
  consul: {
    params: {
      replicas: 3,
      ttlMs: 3000,
      lockDelayMs: 1000,
      retryMs: 300,
      electionTimeoutMs: [1000, 2000],
      heartbeatMs: 100,
    },
  },
  zookeeper: { params: { replicas: 3 } },
  kubernetes: {
    params: { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 500 },
  },
};

/** The algorithms that elect a leader through a coordination service. */
export const COORDINATION_SERVICE_ALGORITHMS: readonly string[] = Object.keys(SERVICE_SETTINGS);

/** The algorithm that each workload is tested with. */
export const WORKLOAD_ALGORITHM_PAIRS = [
  ['payments', 'raft'],
  ['orchestrator', 'bully'],
  ['register', 'etcd'],
] as const;

export function getCoordinationServiceTestSettings(algorithm: string): ScenarioParamsAndWorkload {
  return SERVICE_SETTINGS[algorithm] ?? {};
}

/**
 * Returns the time by which a run has its first leader. Coordination services take longer, because
 * their servers first elect an internal leader.
 */
export function getFirstLeaderDeadlineMs(algorithm: string): number {
  return COORDINATION_SERVICE_ALGORITHMS.includes(algorithm) ? 5000 : 1200;
}
