/** Determines which active leader can still commit, and in which epoch. See `createQuorumLeaderFinder`. */
import { createQuorumLeaderFinder } from '../../shared/quorum';
import type { FleState } from './types';

export const leaderAuthority = createQuorumLeaderFinder({
  leads: (state) => {
    const { state: serverState, zab, epoch } = state as FleState;
    return serverState === 'LEADING' && zab === 'BROADCAST' ? epoch : null;
  },
  agreedTo: (state) => (state as FleState).stable.acceptedEpoch,
});
