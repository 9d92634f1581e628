/** ZooKeeper FLE exercises. Every server that is up starts by voting for itself. */
import type { ExerciseDefinitions } from '../../scenario/types';
import { TO_CRASHED_NODES } from '../shared/countingConventions';

export const exercises: ExerciseDefinitions = {
  default: {
    algorithmHint: 'FLE is Fast Leader Election, which ZooKeeper’s servers run among themselves.',
    fields: ['down', 'zxids', 'terms'],
    majority: 'agreement',
    conventions: [TO_CRASHED_NODES],
  },
};
