/** Why a node of Successor watch is in its role. */
import type { WhyTexts } from '../../engine/protocol';

export const why: WhyTexts = {
  changed: {
    'LD1.highest': 'It has the highest ID, so it took over as soon as it started.',
    'LD1.leaderSilent': 'It was watching the leader, {{target, node}}, and got no reply in time.',
    'LD1.noneLeft':
      'It got no reply from {{target, node}} in time, and had no higher ID left to watch.',
    'LD2.leader': 'It led until it got LEADER from {{from, node}}, which has a higher ID.',
    LD2: 'It got LEADER from {{from, node}}, which has a higher ID.',
    LD5: 'It learned who leads from {{from, node}}, the higher ID that it watches.',
    ST2: 'It started by checking on {{next, node}}, the next higher ID, and has accepted no leader yet.',
    CM2: 'It got ACKs for epoch {{epoch}} from a majority.',
  },
};
