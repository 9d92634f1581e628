/** Why a Chubby replica or client is in its role. */
import type { WhyTexts } from '../../engine/protocol';
import type { ReplicaState } from './protocol/types';

export const why: WhyTexts = {
  lost: {
    VR2: ({ ballot }, { state, belief }) =>
      ballot === (belief.attempt ?? (state as ReplicaState).stable.promisedBallot) &&
      'It voted for {{from, node}} in ballot {{ballot}}, and promised not to vote for another node until the lease expires.',
    ST2: (_, { role }) =>
      role === 'waiting' &&
      'It restarted, and must wait for a lease to expire before it may vote or run.',
  },
  changed: {
    VO3: 'It asked for votes, and got {{votes}} of {{total}}, a majority.',
    EL1: 'It asked for votes in ballot {{ballot}}, and needs {{needed}} of {{count}}.',
    RN2: 'It got RENEW from {{from, node}}, and may not run while that lease is renewed.',
    LE1: 'It was the master, but no majority renewed its lease in time.',
    ST1: 'It has started, and waits for a random backoff before it runs.',
    CL2: 'It asked for the lock, and {{from, node}} granted it.',
    PR1: 'Its promise expired without a renewal, so it waits for a random backoff before it runs.',
  },
};
