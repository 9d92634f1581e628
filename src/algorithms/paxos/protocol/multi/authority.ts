/**
 * Finds the leader that can still get a command chosen, and its ballot. See `authorityByNumber`.
 */
import { authorityByNumber } from '../../../shared/quorum';
import type { MultiState } from '../types';

export const authority = authorityByNumber({
  leads: (state) => {
    const { role, ballot } = state as MultiState;
    return role === 'leader' ? ballot : null;
  },
  agreedTo: (state) => (state as MultiState).stable.maxBal,
});
