/**
 * Finds the leader that can still get a command chosen, and its ballot. See `createQuorumLeaderFinder`.
 */
import { createQuorumLeaderFinder } from '../../../shared/quorum';
import type { MultiState } from '../types';

export const authority = createQuorumLeaderFinder({
  leads: (state) => {
    const { role, ballot } = state as MultiState;
    return role === 'leader' ? ballot : null;
  },
  agreedTo: (state) => (state as MultiState).stable.maxBal,
});
