/** The properties of Consul's sessions and lock, and those of Raft applied to the servers. */
import {
  adaptPropertiesToEmbeddedLayer,
  createRaftEmbedding,
} from '../../../properties/embeddedLayerProperties';
import { properties as raft } from '../../raft/properties';
import { eventualLeader, leaderHasSession, singleLeader } from './client';
import { consistentDatabases, increasingTokens, lockDelay, noEarlyExpiry } from './server';

export const properties = [
  consistentDatabases,
  noEarlyExpiry,
  lockDelay,
  increasingTokens,
  leaderHasSession,
  eventualLeader,
  singleLeader,
  ...adaptPropertiesToEmbeddedLayer(raft, createRaftEmbedding('replica')),
];
