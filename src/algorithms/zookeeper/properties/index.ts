/**
 * The safety and liveness properties of the ZooKeeper recipe, loaded by algorithm ID. They include
 * the FLE properties, applied to the ensemble's own election.
 */
import type { EmbeddedLayerSpec } from '../../../engine/embeddedView';
import { checkPropertyOnlyIf } from '../../../properties/conditionalProperties';
import { adaptPropertiesToEmbeddedLayer } from '../../../properties/embeddedLayerProperties';
import { properties as fleProperties } from '../../zookeeper-fle/properties';
import type { State as FleState } from '../../zookeeper-fle/protocol/types';
import type { Params } from '../protocol/types';
import {
  noSplitBrain,
  readsQueueBeforeLeading,
  stepsDownOnSessionLoss,
  waitsWithoutPolling,
} from './clientSafety';
import { eventualLeader } from './liveness';
import {
  fencingTokensIncrease,
  notifiesOnlySuccessor,
  oneZnodePerSession,
  serversAgreeOnQueue,
} from './serverSafety';

/** Repeats the spec in `embedFle`, because a checker shares no code with the handlers. */
const FLE_EMBEDDING: EmbeddedLayerSpec = {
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

export const properties = [
  serversAgreeOnQueue,
  readsQueueBeforeLeading,
  stepsDownOnSessionLoss,
  notifiesOnlySuccessor,
  oneZnodePerSession,
  fencingTokensIncrease,
  eventualLeader,
  noSplitBrain,
  checkPropertyOnlyIf(({ params }) => (params as Params).watchOnly, waitsWithoutPolling),
  // A standalone server holds no election.
  ...adaptPropertiesToEmbeddedLayer(fleProperties, FLE_EMBEDDING).map((property) =>
    checkPropertyOnlyIf(({ params }) => (params as Params).replicas > 1, property),
  ),
];
