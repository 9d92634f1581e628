/**
 * What must hold of Consul, found by the id of the algorithm: of sessions and the lock, and all
 * that must hold of Raft, on the servers.
 */
import { leaderInTime, oneBeliever, trustedSessions } from './clients';
import { keptSessions, lockDelay, oneHistory, oneToken } from './servers';
import { embedded, raftIn } from '../../../properties/embedded';
import { properties as raft } from '../../raft/properties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneHistory,
  keptSessions,
  lockDelay,
  oneToken,
  trustedSessions,
  leaderInTime,
  oneBeliever,
  ...embedded(raft, raftIn('replica')),
];
