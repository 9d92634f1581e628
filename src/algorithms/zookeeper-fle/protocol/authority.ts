/** Determines which active leader can still commit, and in which epoch. See `authorityByNumber`. */
import { authorityByNumber } from '../../shared/quorum';
import type { FleState } from './types';

export const authority = authorityByNumber({
  leads: (state) => {
    const { state: looks, zab, epoch } = state as FleState;
    return looks === 'LEADING' && zab === 'BROADCAST' ? epoch : null;
  },
  agreedTo: (state) => (state as FleState).stable.acceptedEpoch,
});
