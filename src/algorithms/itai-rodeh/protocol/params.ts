/** The parameters of the Itai-Rodeh election. */
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const params = {
  maxNumber: {
    default: null,
    min: 1,
    typical: 2,
    label: 'Highest number to draw',
    help: 'If off, nodes draw from 1 to the ring size. With 1, there is no randomness, and the algorithm is deterministic.',
  },
  draws: {
    default: [],
    min: 1,
    perNode: true,
    advanced: true,
    label: 'Numbers drawn',
    help: 'Fixes the numbers that a node draws in phases 1, 2 and so on. Later numbers are random.',
  },
  ringSize: {
    default: null,
    min: 1,
    typical: 4,
    reproducesDefect: true,
    advanced: true,
    label: 'Assumed ring size',
    help: 'If off, the nodes know the true size. A wrong size can elect several leaders, or none.',
  },
} as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;
