/**
 * The safety and liveness properties of the ZooKeeper recipe, loaded by algorithm ID. They include
 * the FLE properties, applied to the ensemble's own election.
 */
import type { FleState } from '../../zookeeper-fle/protocol/types';
import type { LayerEmbedding } from '../../../engine/embeddedView';
import { embedProperties } from '../../../properties/embeddedProperties';
import type { Property } from '../../../properties/types';
import { properties as ofFle } from '../../zookeeper-fle/properties';
import { noSplitBrain, readsQueueBeforeLeading, stepsDownOnSessionLoss } from './clients';
import { eventualLeader } from './liveness';
import {
  oneZnodePerSession,
  serversAgreeOnQueue,
  notifiesOnlySuccessor,
  fencingTokensIncrease,
} from './service';

/** Describes how the FLE layer is embedded in the servers of an ensemble. */
const FLE_EMBEDDING: LayerEmbedding = {
  kind: 'replica',
  part: 'fle',
  place: 1,
  asked: ['RQ1'],
  roleOf: (state) => {
    const { state: serverState, zab } = state as FleState;
    if (serverState === 'LOOKING') return 'looking';
    if (serverState === 'LEADING') return zab === 'BROADCAST' ? 'leading' : 'elected';
    return zab === 'BROADCAST' ? 'following' : 'joining';
  },
  beliefOf: (state) => {
    const s = state as FleState;
    const { leader } = s.vote;
    if (s.state === 'LEADING' && s.zab === 'BROADCAST') return { leader, attempt: s.epoch };
    return s.state === 'FOLLOWING' && s.synced
      ? { leader, attempt: s.stable.currentEpoch }
      : { leader: null, attempt: null };
  },
};

export const properties: readonly Property[] = [
  serversAgreeOnQueue,
  readsQueueBeforeLeading,
  stepsDownOnSessionLoss,
  notifiesOnlySuccessor,
  oneZnodePerSession,
  fencingTokensIncrease,
  eventualLeader,
  noSplitBrain,
  ...embedProperties(ofFle, FLE_EMBEDDING),
];
