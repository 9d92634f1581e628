/** The parameters of textbook Bully. Durations are measured on each node's own clock. */
import type { ScenarioParams, TextbookTiming } from '../../../engine/protocol';
import type { DerivedParams, ParamDefinitions } from '../../../sdk/params';
import { STAGGER_PINGS } from '../../shared/pingFailureDetector';

export const params = {
  okWaitMs: {
    isMainTimeout: true,
    default: 50,
    live: true,
    perNode: true,
    label: 'OK timeout',
    help: 'How long a node waits for an OK before it declares itself coordinator. To be safe, this must be at least one round trip (two message delays).',
    source:
      'Coulouris et al.: T = 2 × maximum delay + processing time. The default allows for 15 ms delays plus a margin',
  },
  coordinatorWaitMs: {
    default: 150,
    live: true,
    perNode: true,
    label: 'COORDINATOR timeout',
    help: 'How long a node that has received an OK waits for a COORDINATOR message before it starts a new election.',
    source: 'Coulouris et al.: at least T + message delay + processing time. The default is 3T',
  },
  pingEveryMs: {
    default: 1000,
    live: true,
    perNode: true,
    label: 'Ping interval',
    help: 'How often each follower pings the coordinator.',
    source: 'Conclave’s default. The algorithm does not specify a failure detector',
  },
  pingWaitMs: {
    default: 50,
    live: true,
    perNode: true,
    label: 'Ping timeout',
    help: 'How long a follower waits for a PONG before it suspects that the coordinator has crashed.',
    source: 'Coulouris et al.: the same timeout T as for any other reply',
  },
  shortcut: {
    default: false,
    advanced: true,
    label: 'Second-highest node skips the election',
    help: 'If the suspected coordinator is the only node with a higher ID, a node declares itself coordinator without sending ELECTION.',
    source:
      'Coulouris et al.: in the best case, the node with the second-highest ID detects the failure and elects itself immediately',
  },
  announceTo: {
    default: 'lower',
    choices: { lower: 'nodes with lower IDs', all: 'all nodes' },
    advanced: true,
    label: 'Announce the winner to',
    help: 'Which nodes receive the COORDINATOR message: only those with lower IDs, or all nodes.',
    source:
      'Coulouris et al. send COORDINATOR to all processes with lower IDs. Some versions send it to every process',
  },
  incumbent: {
    default: 'election',
    choices: { election: 'hold a new election', coordinator: 'reply with COORDINATOR' },
    advanced: true,
    label: 'Coordinator’s response to ELECTION',
    help: 'How the current coordinator responds to ELECTION: by holding a new election, or by simply replying with COORDINATOR.',
    source:
      'Coulouris et al.: any process that receives ELECTION starts an election. Replying with COORDINATOR is a common optimization',
  },
  initiators: {
    default: 'all',
    choices: { all: 'all nodes', third: 'the third-highest node' },
    label: 'Initiators',
    help: 'Which nodes start an election when the run begins. Any other node waits for one ping interval and one ping timeout, and then starts its own if it still has no coordinator. A restarted node never waits.',
    source:
      'Coulouris et al.: every process that starts up holds an election. In the figure of Tanenbaum and van Steen, only the third-highest live process starts one',
  },
  staggerPings: STAGGER_PINGS,
} as const satisfies ParamDefinitions;

export function deriveParams(_resolved: object, given: ScenarioParams) {
  return {
    /** Under textbook timing, a node holds no election when it first starts. */
    waitsToStart: given['timing'] === 'textbook',
  };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;

/** The settings for exercises, in which every message takes 1 ms. */
export const textbookTiming: TextbookTiming = {
  // A reply takes one round trip. COORDINATOR can take a round trip more.
  params: { okWaitMs: 2, coordinatorWaitMs: 4, pingWaitMs: 2 },
  backgroundTimers: ['ping'],
  timerParams: { pingEveryMs: { starts: ['ping'] }, pingWaitMs: { needs: 'pingEveryMs' } },
};
