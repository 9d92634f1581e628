/**
 * The safety and liveness properties of the ZooKeeper recipe, loaded by algorithm ID. They include
 * the FLE properties, applied to the ensemble's own election.
 */
import type { FleServerState } from '../../zookeeper-fle/protocol/types';
import type { EmbeddedLayerSpec } from '../../../engine/embeddedView';
import { adaptPropertiesToEmbeddedLayer } from '../../../properties/embeddedLayerProperties';
import type { Property } from '../../../properties/types';
import { properties as ofFle } from '../../zookeeper-fle/properties';
import {
  noSplitBrainProperty,
  readsQueueBeforeLeadingProperty,
  stepsDownOnSessionLossProperty,
} from './clientLeadershipProperties';
import { zooKeeperEventualLeaderProperty } from './liveness';
import {
  oneZnodePerSessionProperty,
  serversAgreeOnQueueProperty,
  notifiesOnlySuccessorProperty,
  fencingTokensIncreaseProperty,
} from './serverSafety';
import { checkPropertyOnlyIf } from '../../../properties/conditionalProperties';
import type { ZooKeeperParams } from '../protocol/types';

/** Describes how the FLE layer is embedded in the servers of an ensemble. */
const FLE_EMBEDDING: EmbeddedLayerSpec = {
  kind: 'replica',
  part: 'fle',
  place: 1,
  asked: ['RQ1'],
  roleOf: (state) => {
    const { state: serverState, zab } = state as FleServerState;
    if (serverState === 'LOOKING') return 'looking';
    if (serverState === 'LEADING') return zab === 'BROADCAST' ? 'leading' : 'elected';
    return zab === 'BROADCAST' ? 'following' : 'joining';
  },
  beliefOf: (state) => {
    const s = state as FleServerState;
    const { leader } = s.vote;
    if (s.state === 'LEADING' && s.zab === 'BROADCAST') return { leader, attempt: s.epoch };
    return s.state === 'FOLLOWING' && s.synced
      ? { leader, attempt: s.stable.currentEpoch }
      : { leader: null, attempt: null };
  },
};

export const properties: readonly Property[] = [
  serversAgreeOnQueueProperty,
  readsQueueBeforeLeadingProperty,
  stepsDownOnSessionLossProperty,
  notifiesOnlySuccessorProperty,
  oneZnodePerSessionProperty,
  fencingTokensIncreaseProperty,
  zooKeeperEventualLeaderProperty,
  noSplitBrainProperty,
  // A standalone server holds no election.
  ...adaptPropertiesToEmbeddedLayer(ofFle, FLE_EMBEDDING).map((property) =>
    checkPropertyOnlyIf(({ params }) => (params as ZooKeeperParams).replicas > 1, property),
  ),
];
