/** The parameters of Ω. */
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const params = {
  timeoutMs: {
    default: 200,
    label: 'Initial timeout',
    help: 'How long a node first waits for replies. This is also its heartbeat period.',
  },
  deltaMs: {
    default: 200,
    trial: 40,
    label: 'Timeout increment (Δ)',
    help: 'How much a false suspicion adds to the timeout. In the book, it equals the initial timeout.',
  },
  growTimeout: {
    default: true,
    reproducesDefect: true,
    label: 'Increase the timeout',
    help: 'Without this, a slow network can cause false suspicions forever.',
  },
  stopAfter: {
    default: null,
    min: 1,
    typical: 3,
    reproducesDefect: true,
    advanced: true,
    label: 'Stop after this many heartbeat periods',
    help: 'Ends the run, so that an exercise has a final answer. A real detector never stops.',
  },
} as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;
