/**
 * Properties of Consul sessions and locks, plus the Raft properties applied to the servers. Loaded
 * by algorithm ID.
 */
import { eventualLeaderProperty, singleLeaderProperty, validSessionProperty } from './clients';
import {
  noEarlySessionExpiryProperty,
  lockDelayProperty,
  consistentDatabasesProperty,
  increasingTokenProperty,
} from './servers';
import { embedProperties, createRaftEmbedding } from '../../../properties/embeddedProperties';
import { properties as raft } from '../../raft/properties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  consistentDatabasesProperty,
  noEarlySessionExpiryProperty,
  lockDelayProperty,
  increasingTokenProperty,
  validSessionProperty,
  eventualLeaderProperty,
  singleLeaderProperty,
  ...embedProperties(raft, createRaftEmbedding('replica')),
];
