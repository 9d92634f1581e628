/**
 * Properties of Consul sessions and locks, plus the Raft properties applied to the servers. Loaded
 * by algorithm ID.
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
