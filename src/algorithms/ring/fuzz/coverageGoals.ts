/** Where the swarm hardly ever comes to by chance with the rings, and what leads there. */
import type { Sights } from '../../../fuzz/coverage/types';
import { askedTooLate } from './faultExperiments';

export const sights: Sights = {
  elsewhere: { 'rule:PI3': askedTooLate },
};
