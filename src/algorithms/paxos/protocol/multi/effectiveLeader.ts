/**
 * Finds the leader that can still get a command chosen, and its ballot. See `createQuorumLeaderFinder`.
 */
import { createQuorumLeaderFinder } from '../../../shared/quorum';
import type { MultiPaxosNodeState } from '../types';

export const findMultiPaxosLeaderWithQuorum = createQuorumLeaderFinder({
  leads: (state) => {
    const { role, ballot } = state as MultiPaxosNodeState;
    return role === 'leader' ? ballot : null;
  },
  agreedTo: (state) => (state as MultiPaxosNodeState).stable.maxBal,
});
