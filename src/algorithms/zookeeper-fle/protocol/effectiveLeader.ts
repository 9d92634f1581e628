/** Determines which active leader can still commit, and in which epoch. See `createQuorumLeaderFinder`. */
import { createQuorumLeaderFinder } from '../../shared/quorum';
import type { FleServerState } from './types';

export const findEffectiveFleLeader = createQuorumLeaderFinder({
  leads: (state) => {
    const { state: serverState, zab, epoch } = state as FleServerState;
    return serverState === 'LEADING' && zab === 'BROADCAST' ? epoch : null;
  },
  agreedTo: (state) => (state as FleServerState).stable.acceptedEpoch,
});
