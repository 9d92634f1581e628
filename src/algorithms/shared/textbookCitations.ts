/** The works that the Textbook scenarios of several algorithms cite. */
import type { Citation } from '../../engine/protocol';

export const TANENBAUM: Citation = {
  author: 'Tanenbaum and van Steen',
  work: 'Distributed Systems',
  section: 'Election algorithms',
};

export const CS425: Citation = {
  author: 'UIUC CS425',
  work: 'Distributed Systems, lecture slides',
  section: 'Leader Election',
};
