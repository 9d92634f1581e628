/** Why a node of the Chang-Roberts ring is in its role. */
import type { WhyTexts } from '../../engine/protocol';

export const why: WhyTexts = {
  lost: {
    // The ID of a node that crashed before it won says nothing about this leader.
    CR2: ({ holder }, { belief }) =>
      (belief.leader ?? holder) === holder &&
      'It passed on ID {{id}}, which is {{better}} than its own ID, {{own}}.',
  },
  changed: {
    CR5: 'Its own ID, {{own}}, came back around the ring, so it met no {{better}} ID.',
    CR7: 'It got ELECTED({{id}}) from {{from, node}}, which ends the election.',
    CR3: 'It replaced ID {{id}} with its own {{better}} ID, {{own}}, and wins if that comes back.',
    CR1: 'It has sent its ID, {{own}}, around the ring, and wins if that comes back.',
  },
};
