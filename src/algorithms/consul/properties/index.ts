/**
 * Properties of Consul sessions and locks, plus the Raft properties applied to the servers. Loaded
 * by algorithm ID.
 */
import {
  consulEventualLeaderProperty,
  consulSingleLeaderProperty,
  leaderHasValidSessionProperty,
} from './clientLeadershipProperties';
import {
  noEarlySessionExpiryProperty,
  lockDelayProperty,
  consistentDatabasesProperty,
  increasingFencingTokenProperty,
} from './sessionAndLockSafety';
import {
  adaptPropertiesToEmbeddedLayer,
  createRaftEmbedding,
} from '../../../properties/embeddedLayerProperties';
import { properties as raft } from '../../raft/properties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  consistentDatabasesProperty,
  noEarlySessionExpiryProperty,
  lockDelayProperty,
  increasingFencingTokenProperty,
  leaderHasValidSessionProperty,
  consulEventualLeaderProperty,
  consulSingleLeaderProperty,
  ...adaptPropertiesToEmbeddedLayer(raft, createRaftEmbedding('replica')),
];
