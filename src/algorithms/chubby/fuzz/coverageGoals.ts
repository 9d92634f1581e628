/** Chubby coverage goals that random swarm runs rarely reach, with scenarios that reach them. */
import type { Sights } from '../../../fuzz/coverage/types';
import { crashesOutside } from './faultExperiments';

export const sights: Sights = {
  elsewhere: {
    'restart:outside': crashesOutside,
  },
};
