/** Why a node of textbook Bully is in its role. */
import type { WhyTexts } from '../../engine/protocol';

export const why: WhyTexts = {
  lost: { OK1: 'It started an election, but got OK from {{from, node}}, which has a higher ID.' },
  changed: {
    'ST1.restart': 'It restarted, and took over at once because it has the highest ID.',
    EL3: 'It has the highest ID, so it won without asking.',
    ST1: 'It has the highest ID, so it won without asking.',
    SU2: 'It suspected {{leader, node}}, the only node with a higher ID, and took over.',
    WN1: 'It sent ELECTION to every higher ID, and got no OK in time.',
    'CO1.stepsDown': 'It led until it got COORDINATOR from {{from, node}}, which has a higher ID.',
    CO1: 'It got COORDINATOR from {{from, node}}, which has a higher ID.',
    EL2: 'It has sent ELECTION to every higher ID, and wins if no OK comes in time.',
  },
};
