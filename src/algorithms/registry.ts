/**
 * The registry of all algorithms. Each is loaded lazily and awaited once before a run, in the page,
 * workers and the CLI alike. No other module branches on the algorithm ID.
 */
import type { Algorithm } from '../engine/protocol';

/** The exports of an algorithm's index file. */
export interface AlgorithmModule {
  readonly algorithm: Algorithm;
}

export interface AlgorithmRegistryEntry {
  readonly id: string;
  /** The display name. A scenario's comes from `scenario/library/algorithmEntries.ts`, which knows the special cases. */
  readonly name: string;
  /**
   * True if the algorithm's sources assume FIFO channels, so that scenarios created in the UI
   * enable them.
   */
  readonly fifo?: true;
  readonly load: () => Promise<AlgorithmModule>;
}

export const algorithmRegistry: readonly AlgorithmRegistryEntry[] = [
  { id: 'raft', name: 'Raft', load: () => import('./raft/index') },
  { id: 'bully', name: 'Bully', load: () => import('./bully/index') },
  { id: 'ring', name: 'Ring', fifo: true, load: () => import('./ring/index') },
  { id: 'successor-watch', name: 'Successor watch', load: () => import('./successor-watch/index') },
  { id: 'floodmax', name: 'FloodMax', load: () => import('./floodmax/index') },
  { id: 'echo', name: 'Echo', load: () => import('./echo/index') },
  { id: 'tree', name: 'Tree', load: () => import('./tree/index') },
  { id: 'wireless', name: 'Wireless', load: () => import('./wireless/index') },
  { id: 'franklin', name: 'Franklin', load: () => import('./franklin/index') },
  { id: 'itai-rodeh', name: 'Itai-Rodeh', load: () => import('./itai-rodeh/index') },
  { id: 'omega', name: 'Omega', load: () => import('./omega/index') },
  { id: 'paxos', name: 'Paxos', load: () => import('./paxos/index') },
  {
    id: 'zookeeper-fle',
    name: 'ZooKeeper Fast Leader Election',
    load: () => import('./zookeeper-fle/index'),
  },
  { id: 'zookeeper', name: 'ZooKeeper znode recipe', load: () => import('./zookeeper/index') },
  { id: 'chubby', name: 'Chubby lock service', load: () => import('./chubby/index') },
  { id: 'consul', name: 'Consul', load: () => import('./consul/index') },
  { id: 'kubernetes', name: 'Kubernetes', load: () => import('./kubernetes/index') },
  { id: 'etcd', name: 'etcd', load: () => import('./etcd/index') },
];

export function assumesFifoChannels(id: string): boolean {
  return algorithmRegistry.some((candidate) => candidate.id === id && candidate.fifo === true);
}

/** Loads an algorithm by ID; returns null if the ID is unknown. */
export async function loadAlgorithm(id: string): Promise<Algorithm | null> {
  const entry = algorithmRegistry.find((candidate) => candidate.id === id);
  if (entry === undefined) return null;
  return (await entry.load()).algorithm;
}
