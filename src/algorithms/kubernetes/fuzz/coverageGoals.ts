/** Coverage goals that random trials rarely reach for Kubernetes, with a scenario that reaches them. */
import type { Sights } from '../../../fuzz/coverage/types';
import { crashApiServer } from './faultExperiments';

export const sights: Sights = {
  elsewhere: {
    'rule:TR9': crashApiServer,
    'handled:Reset': crashApiServer,
  },
};
