/** Why a node of the highest-ID or the Chang-Roberts ring is in its role. */
import type { WhyTexts } from '../../engine/protocol';

/** The ID of a node that crashed before it won says nothing about this leader. */
const passedOn: WhyTexts['changed'][string] = ({ holder }, { belief }) =>
  (belief.leader ?? holder) === holder &&
  'It passed on ID {{id}}, which is {{better}} than its own ID, {{own}}.';
const GOT_ELECTED = 'It got ELECTED({{id}}) from {{from, node}}, which ends the election.';

export const why: WhyTexts = {
  lost: { CR2: passedOn, HI3: passedOn },
  changed: {
    HI4: 'It started the election, and its ELECTION came back with ID {{id}}.',
    HI5: ({ holder }, { id }) =>
      holder === id ? 'ELECTION went around the ring, and met no {{better}} ID.' : GOT_ELECTED,
    CR5: 'Its own ID, {{own}}, came back around the ring, so it met no {{better}} ID.',
    CR7: GOT_ELECTED,
    CR3: 'It replaced ID {{id}} with its own {{better}} ID, {{own}}, and wins if that comes back.',
    CR1: 'It has sent its ID, {{own}}, around the ring, and wins if that comes back.',
  },
};
