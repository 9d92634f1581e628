/**
 * Every algorithm there is: one line each. Loaded lazily, awaited once before a run, in page, worker
 * and command alike. No other room ever asks which algorithm it is.
 */
import type { Algorithm } from '../engine/protocol';

/** What the index of an algorithm's folder gives. */
export interface Loaded {
  readonly algorithm: Algorithm;
}

/** One line of the registry. */
export interface Entry {
  readonly id: string;
  /** Its name as the page shows it. */
  readonly name: string;
  /** Its sources assume FIFO channels, so a scenario that is started on the page gets them. */
  readonly fifo?: true;
  readonly load: () => Promise<Loaded>;
}

export const registry: readonly Entry[] = [
  { id: 'raft', name: 'Raft', load: () => import('./raft/index') },
  { id: 'bully', name: 'Bully', load: () => import('./bully/index') },
  { id: 'ring', name: 'Ring', fifo: true, load: () => import('./ring/index') },
  { id: 'paxos', name: 'Paxos', load: () => import('./paxos/index') },
  { id: 'zookeeper-fle', name: 'ZooKeeper FLE', load: () => import('./zookeeper-fle/index') },
  { id: 'zookeeper', name: 'ZooKeeper', load: () => import('./zookeeper/index') },
  { id: 'chubby', name: 'Chubby', load: () => import('./chubby/index') },
  { id: 'consul', name: 'Consul', load: () => import('./consul/index') },
  { id: 'kubernetes', name: 'Kubernetes Lease', load: () => import('./kubernetes/index') },
  { id: 'etcd', name: 'etcd', load: () => import('./etcd/index') },
];

export function assumesFifo(id: string): boolean {
  return registry.some((line) => line.id === id && line.fifo === true);
}

/** Loads an algorithm by id; null if there is none of that name. */
export async function loadAlgorithm(id: string): Promise<Algorithm | null> {
  const entry = registry.find((line) => line.id === id);
  if (entry === undefined) return null;
  return (await entry.load()).algorithm;
}
