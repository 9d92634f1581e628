/** The parameters of the Garcia-Molina variant. Durations are measured on each node's own clock. */
import type { ScenarioParams, TextbookTiming } from '../../../../engine/protocol';
import type { DerivedParams, ParamDefinitions } from '../../../../sdk/params';

export const params = {
  okWaitMs: {
    isMainTimeout: true,
    default: 50,
    live: true,
    perNode: true,
    label: 'Reply timeout',
    help: 'How long a node waits for a reply before it assumes that the other node is down. To be safe, this must be at least one round trip (two message delays).',
    source:
      'Garcia-Molina: T = 2 × maximum delay + processing time. The default allows for 15 ms delays plus a margin',
  },
  coordinatorWaitMs: {
    default: 150,
    live: true,
    perNode: true,
    label: 'Election timeout',
    help: 'How long a node waits in the ELECTION state before it starts an election of its own.',
    source: 'Not specified in the paper. The default is three call timeouts',
  },
  pingEveryMs: {
    default: 1000,
    live: true,
    perNode: true,
    label: 'AreYouNormal interval',
    help: 'How often the coordinator sends AreYouNormal to the other nodes. A follower that hears nothing for this long plus the reply timeout sends AreYouThere to the coordinator.',
    source: 'Not specified in the paper. Conclave uses one second',
  },
  pingWaitMs: {
    default: 50,
    live: true,
    perNode: true,
    label: 'AreYouThere timeout',
    help: 'How long a follower waits for the coordinator to reply to AreYouThere.',
    source: 'Garcia-Molina: the same timeout T as for any other call',
  },
} as const satisfies ParamDefinitions;

export function deriveParams(_resolved: object, given: ScenarioParams) {
  return {
    /** Tells the properties which variant is running. */
    variant: 'garcia-molina' as const,
    /** Under textbook timing, a node holds no election when it first starts. */
    waitsToStart: given['timing'] === 'textbook',
  };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;

/** The settings for exercises, in which every message takes 1 ms. */
export const textbookTiming: TextbookTiming = {
  params: { okWaitMs: 2, pingWaitMs: 2 },
  backgroundTimers: ['silence', 'check', 'coordWait'],
  timerParams: {
    coordinatorWaitMs: { starts: ['coordWait'] },
    pingEveryMs: { starts: ['silence', 'check'] },
    pingWaitMs: { needs: 'pingEveryMs' },
  },
};
