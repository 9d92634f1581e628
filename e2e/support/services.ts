/**
 * Settings for services and workloads in the browser tests: three replicas, and leases short enough
 * to expire during a test.
 */
import type { Scenario } from '../../src/scenario/types';

/** Scenario settings other than the nodes and the seed. */
export type More = Pick<Scenario, 'params' | 'workload'>;

/** Algorithms that are not listed use their defaults. */
const GIVEN: { readonly [algorithm: string]: More } = {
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

/** The algorithms whose candidates get leadership from a coordination service. */
export const SERVICES: readonly string[] = Object.keys(GIVEN);

/** The algorithm that each workload is tested with. */
export const WORKLOADS = [
  ['payments', 'raft'],
  ['orchestrator', 'bully'],
  ['register', 'etcd'],
] as const;

export function moreOf(algorithm: string): More {
  return GIVEN[algorithm] ?? {};
}

/**
 * Returns the time by which a run has its first leader. Services take longer, because they first
 * elect their own.
 */
export function restMs(algorithm: string): number {
  return SERVICES.includes(algorithm) ? 5000 : 1200;
}
