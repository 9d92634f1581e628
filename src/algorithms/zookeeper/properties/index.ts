/**
 * The safety and liveness properties of the ZooKeeper recipe, loaded by algorithm ID. They include
 * the FLE properties, applied to the ensemble's own election.
 */
import type { FleState } from '../../zookeeper-fle/protocol/types';
import type { Embedding } from '../../../engine/inside';
import { embedded } from '../../../properties/embedded';
import type { Property } from '../../../properties/types';
import { properties as ofFle } from '../../zookeeper-fle/properties';
import { oneBeliever, readBefore, stopsBlind } from './clients';
import { leaderInTime } from './progress';
import { oneNode, oneQueue, oneWoken, risingTokens } from './service';

/** Describes how the FLE layer is embedded in the servers of an ensemble. */
const EMBEDDING: Embedding = {
  kind: 'replica',
  part: 'fle',
  place: 1,
  asked: ['RQ1'],
  roleOf: (state) => {
    const { state: looks, zab } = state as FleState;
    if (looks === 'LOOKING') return 'looking';
    if (looks === 'LEADING') return zab === 'BROADCAST' ? 'leading' : 'elected';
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
  oneQueue,
  readBefore,
  stopsBlind,
  oneWoken,
  oneNode,
  risingTokens,
  leaderInTime,
  oneBeliever,
  ...embedded(ofFle, EMBEDDING),
];
