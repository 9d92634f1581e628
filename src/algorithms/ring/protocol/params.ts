/** The parameters of the ring elections. Durations are measured on each node's own clock. */
import type { ScenarioParams } from '../../../engine/protocol';
import type { DerivedParams, ParamDefinitions, ResolvedParams } from '../../../sdk/params';
import { STAGGER_PINGS } from '../../shared/pingFailureDetector';

type Variant =
  | 'chang-roberts'
  | 'passive'
  | 'list'
  | 'hirschberg-sinclair'
  | 'peterson'
  | 'highest-id';

const election = {
  winner: {
    default: 'max',
    choices: { max: 'highest ID', min: 'lowest ID' },
    label: 'Winner',
    help: 'Whether the highest or the lowest ID wins the election.',
    source:
      'Chang and Roberts 1979 elect the highest ID. The TLA+ specification by S. Merz elects the lowest',
  },
  initiators: {
    default: 'all',
    shape: 'choiceOrNodes',
    choices: { all: 'all nodes', first: 'the first node', detector: 'none at startup' },
    label: 'Initiators',
    help: 'Which nodes initiate an election at startup: all nodes, the first node, only the selected nodes, or none until a coordinator failure is suspected (“detector”).',
    source: 'Chang and Roberts 1979: any number of nodes may initiate an election',
  },
  placement: {
    default: 'given',
    choices: { given: 'as listed', random: 'random' },
    label: 'Order of IDs',
    help: 'How the IDs are arranged around the ring: in the order the nodes are listed, or in a random order determined by the seed.',
    source: 'Chang and Roberts 1979: the average case is taken over all arrangements of the IDs',
  },
} as const satisfies ParamDefinitions;

const ackWaitMs = {
  isMainTimeout: true,
  default: null,
  shape: 'numberOrNull',
  typical: 50,
  advanced: true,
  label: 'ACK timeout',
  help: 'How long a node waits for an ACK before it skips its successor. When this is off, messages are not acknowledged and a crashed node breaks the ring.',
  source:
    'Tanenbaum and van Steen: a node that does not acknowledge a message is skipped. Use twice the maximum delay plus a margin',
} as const;

const restartMs = {
  default: null,
  shape: 'numberOrNull',
  typical: 2000,
  advanced: true,
  label: 'Election retry timeout',
  help: 'How long a node that has sent its own ID waits for a result before it starts a new election. When this is off, a lost message goes undetected.',
  source:
    'At least n × delay, plus one ACK timeout per crashed node. Two seconds is ample for 25 nodes with 15 ms delays',
} as const;

const PING_OPTIONS = {
  live: true,
  perNode: true,
  advanced: true,
  source: 'Conclave’s default. The algorithms do not specify a failure detector',
};

const ping = {
  pingEveryMs: {
    ...PING_OPTIONS,
    default: 1000,
    label: 'Ping interval',
    help: 'How often each follower pings the coordinator.',
  },
  pingWaitMs: {
    isMainTimeout: true,
    ...PING_OPTIONS,
    default: 50,
    label: 'Ping timeout',
    help: 'How long a follower waits for a PONG before it suspects that the coordinator has crashed.',
  },
} satisfies ParamDefinitions;

/** Chang-Roberts can optionally skip crashed nodes and retry an election. */
export const params = { ...election, ackWaitMs, restartMs, ...ping, staggerPings: STAGGER_PINGS };

/** The circulating list does both by default. */
export const listParams = {
  ...params,
  ackWaitMs: { ...ackWaitMs, default: ackWaitMs.typical },
  restartMs: { ...restartMs, default: restartMs.typical },
};

/** `highest-id` also defaults to one election at a time. */
export const highestIdParams = {
  ...listParams,
  initiators: { ...election.initiators, default: 'first' },
  restartMs: {
    ...listParams.restartMs,
    help: 'How long a node without a leader waits for an announcement before it starts a new election. When this is off, the initiator’s crash goes undetected.',
  },
  staggerPings: { ...STAGGER_PINGS, default: true },
} as const;

/**
 * Hirschberg-Sinclair and Peterson need an intact ring: skipping a slow node would deliver a message
 * to two nodes, and each would keep generating new messages forever.
 */
export const intactRingParams = { ...election, ...ping };

export function deriveParams(
  { ackWaitUs = null, restartUs = null }: Partial<ResolvedParams<typeof params>>,
  given: ScenarioParams,
) {
  return { variant: (given['variant'] ?? 'chang-roberts') as Variant, ackWaitUs, restartUs };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;
