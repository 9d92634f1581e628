/** The parameters of FloodMax. */
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const params = {
  assumedDiameter: {
    default: null,
    typical: 3,
    min: 1,
    max: 100,
    label: 'Assumed diameter',
    help: 'How many rounds the nodes run. When this is off, they know the true diameter of the network.',
    source: 'Lynch, section 4.1: the nodes know the diameter, or an upper bound on it',
  },
  optimized: {
    default: false,
    label: 'OptFloodMax',
    help: 'A node sends only when it has learned a higher ID. Rounds then end on a timer, because a node cannot wait for a neighbor that may stay silent.',
    source: 'Lynch, section 4.1',
  },
  roundMs: {
    default: 50,
    advanced: true,
    label: 'Round length',
    help: 'The length of a round in OptFloodMax. It must be at least the longest message delay.',
  },
} as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;
