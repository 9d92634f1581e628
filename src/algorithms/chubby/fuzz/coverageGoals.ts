/** Where the swarm hardly ever comes to by chance with Chubby, and what leads there. */
import type { Sights } from '../../../fuzz/coverage/types';
import { crashesOutside } from './faultExperiments';

export const sights: Sights = {
  elsewhere: {
    'restart:outside': crashesOutside,
  },
};
