/**
 * The algorithms that must have every optional extra: a README, a rule table, scenarios with highlights, caption
 * claims, mutants, golden runs and a column in the fault table. Other algorithms are tested on the extras they have.
 */
export const COMPLETE_ALGORITHMS: readonly string[] = [
  'raft',
  'bully',
  'ring',
  'paxos',
  'zookeeper-fle',
  'zookeeper',
  'chubby',
  'consul',
  'kubernetes',
  'etcd',
];

export const isFullFeaturedAlgorithm = (id: string): boolean => COMPLETE_ALGORITHMS.includes(id);
