/**
 * Properties of etcd's servers and clients, plus the Raft properties applied to the servers. Loaded
 * by algorithm ID.
 */
import {
  adaptPropertiesToEmbeddedLayer,
  createRaftEmbedding,
} from '../../../properties/embeddedLayerProperties';
import {
  leaderKeyExistsProperty,
  leaderIsFirstInQueueProperty,
  etcdEventualLeaderProperty,
  etcdSingleLeaderProperty,
  stepsDownOnSessionEndProperty,
} from './clientLeadershipProperties';
import {
  guardedWritesProperty,
  consistentDatabasesProperty,
  electionQueueOrderProperty,
  noEarlyLeaseExpiryProperty,
} from './serverSafety';
import { properties as raft } from '../../raft/properties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  consistentDatabasesProperty,
  noEarlyLeaseExpiryProperty,
  electionQueueOrderProperty,
  guardedWritesProperty,
  leaderKeyExistsProperty,
  etcdEventualLeaderProperty,
  etcdSingleLeaderProperty,
  stepsDownOnSessionEndProperty,
  leaderIsFirstInQueueProperty,
  ...adaptPropertiesToEmbeddedLayer(raft, createRaftEmbedding('replica')),
];
