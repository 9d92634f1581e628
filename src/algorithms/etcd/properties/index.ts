/**
 * Properties of etcd's servers and clients, plus the Raft properties applied to the servers. Loaded
 * by algorithm ID.
 */
import { embedProperties, createRaftEmbedding } from '../../../properties/embeddedProperties';
import {
  leaderKeyExistsProperty,
  firstInQueueProperty,
  eventualLeaderProperty,
  singleLeaderProperty,
  stepsDownOnSessionEndProperty,
} from './clients';
import {
  guardedWritesProperty,
  consistentDatabasesProperty,
  queueOrderProperty,
  noEarlyLeaseExpiryProperty,
} from './server';
import { properties as raft } from '../../raft/properties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  consistentDatabasesProperty,
  noEarlyLeaseExpiryProperty,
  queueOrderProperty,
  guardedWritesProperty,
  leaderKeyExistsProperty,
  eventualLeaderProperty,
  singleLeaderProperty,
  stepsDownOnSessionEndProperty,
  firstInQueueProperty,
  ...embedProperties(raft, createRaftEmbedding('replica')),
];
