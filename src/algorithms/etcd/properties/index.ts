/** The properties of etcd's servers and clients, and those of Raft applied to the servers. */
import {
  adaptPropertiesToEmbeddedLayer,
  createRaftEmbedding,
} from '../../../properties/embeddedLayerProperties';
import { properties as raft } from '../../raft/properties';
import {
  eventualLeader,
  leaderHasKey,
  leaderIsFirst,
  singleLeader,
  stepsDownOnSessionEnd,
} from './client';
import { consistentDatabases, guardedWrites, noEarlyExpiry, queueOrder } from './server';
import { keyIsNeverOverwritten, leaderHoldsKey, readsAreCurrent } from './singleKey';

export const properties = [
  consistentDatabases,
  noEarlyExpiry,
  queueOrder,
  guardedWrites,
  leaderHasKey,
  eventualLeader,
  singleLeader,
  stepsDownOnSessionEnd,
  leaderIsFirst,
  keyIsNeverOverwritten,
  leaderHoldsKey,
  readsAreCurrent,
  ...adaptPropertiesToEmbeddedLayer(raft, createRaftEmbedding('replica')),
];
