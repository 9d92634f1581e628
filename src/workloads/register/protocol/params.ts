/** The parameters of the register workload. */
import type { HostAlgorithmInfo } from '../../../engine/protocol';
import { numberNodes } from '../../../sdk/nodeKinds';
import type { NodeList } from '../../../sdk/nodeKinds';
import type { DerivedParams, ParamDefinitions, ResolvedParams } from '../../../sdk/params';

const MAX_CLIENTS = 20;

export const params = {
  clients: {
    default: 3,
    min: 1,
    max: MAX_CLIENTS,
    label: 'Number of users',
    help: 'The number of users.',
    source: 'our choice: one user for each of three servers',
  },
  everyMs: {
    default: 100,
    advanced: true,
    label: 'Operation interval',
    help: 'How often each user starts an operation, provided that the previous one has finished.',
    source: 'our choice: a few operations within one election timeout',
  },
  readRatio: {
    default: 0.5,
    label: 'Fraction of reads',
    help: 'The fraction of operations that are reads.',
    source: 'our choice: as many reads as writes',
  },
  reads: {
    default: 'local',
    choices: {
      local: 'any server',
      leader: 'the leader',
      lease: 'the leader, with a lease',
      readIndex: 'the leader, with ReadIndex',
    },
    label: 'Register reads are served by',
    help: 'How reads are served: by any server, by the leader alone, by the leader under a lease, or by the leader after it contacts a majority (ReadIndex).',
    source: 'Ongaro 2014, 6.4: reads served by the leader, with a lease or with ReadIndex',
  },
  workMs: {
    default: 0,
    min: 0,
    max: 60_000,
    advanced: true,
    label: 'Processing time',
    help: 'How long a server takes to process a request. It handles one request at a time and queues the rest.',
    source: 'our choice: requests are processed instantly',
  },
} as const satisfies ParamDefinitions;

export function deriveParams(given: ResolvedParams<typeof params>, host: HostAlgorithmInfo) {
  return {
    /** The kind of node that the register's servers run on, which is the kind that takes part in the election. */
    servers: host.candidates,
    /**
     * True if writes need a majority. If the algorithm elects a leader without a quorum, the register uses none
     * either, and stays available in a partition.
     */
    quorum: host.leadershipRule !== 'component',
    /** How long a user waits for a reply, and how long a leader waits for servers to agree to follow it. */
    waitUs: given.everyUs * 2,
    /** The duration of a promise to follow one leader. */
    leaseUs: given.everyUs * 3,
    /** The number of reads per thousand operations. */
    readsInThousand: Math.round(given.readRatio * 1000),
  };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;

export const listUsers: NodeList = ({ clients }) => numberNodes('u', clients, MAX_CLIENTS);
