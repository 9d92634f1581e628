/** The parameters of Raft. Durations are measured on each server's own clock. */
import type { Micros, ScenarioParams } from '../../../engine/protocol';
import { createParamResolver } from '../../../sdk/params';
import type { DerivedParams, ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const params = {
  electionTimeoutMs: {
    isMainTimeout: true,
    default: [150, 300],
    live: true,
    perNode: true,
    label: 'Election timeout',
    help: 'How long a follower waits to hear from a leader before starting an election. Each timeout is chosen at random from this range.',
    source: 'Raft (USENIX ATC 2014), section 9.3: timeouts of 150 to 300 ms are recommended',
  },
  heartbeatMs: {
    default: 50,
    live: true,
    perNode: true,
    label: 'Heartbeat interval',
    help: 'How often the leader sends heartbeats. This should be well below the election timeout.',
    source:
      'Raft section 5.2 requires less than the election timeout; the default is a third of the minimum',
  },
  noop: {
    default: false,
    advanced: true,
    label: 'New leader appends a no-op entry',
    help: 'A new leader immediately appends a no-op entry, so that entries from earlier terms can be committed.',
    source: 'Raft section 8: a new leader commits a no-op entry; not part of Figure 2',
  },
  preVote: {
    default: false,
    perNode: true,
    label: 'Poll before an election (PreVote)',
    help: 'Before starting a new term, a node checks that a majority would vote for it. This keeps a rejoining node from disrupting the cluster.',
    source: 'Raft thesis, section 9.6; off by default as in etcd-io/raft',
  },
  preVoteReading: {
    default: 'thesis',
    choices: ['thesis', 'etcd'],
    perNode: true,
    advanced: true,
    label: 'PreVote rules',
    help: "What a voter checks before granting a pre-vote. With “thesis”, it checks the candidate's log and whether it has recently heard from a leader. With “etcd”, it checks only the log.",
    source:
      'Raft thesis, section 9.6 requires both checks; etcd-io/raft makes the second part of CheckQuorum',
  },
  ignoreStalePreVote: {
    default: false,
    perNode: true,
    advanced: true,
    reproducesDefect: true,
    label: 'Ignore PreVote from earlier terms',
    help: 'Reproduces a bug that etcd has fixed. A voter does not reply to a PreVote from an earlier term, so the sender never learns the current term.',
    source: 'etcd issue 8501: the behavior of the Raft library before pull request 8525',
  },
  electionTimerReset: {
    default: 'paper',
    choices: ['paper', 'etcd', 'hashicorp'],
    perNode: true,
    advanced: true,
    reproducesDefect: true,
    label: 'Election timer rules',
    help: 'What resets the election timer. With “paper”, granting a vote or hearing from the leader does. With “etcd”, so does any higher term or a lost election, which lets a node with a stale log delay the others. With “hashicorp”, a higher term resets only a candidate’s timer.',
    source: 'Raft, Figure 2; etcd-io/raft, becomeFollower; hashicorp/raft, runFollower',
  },
  rejectedCandidate: {
    default: 'follower',
    choices: { follower: 'becomes a follower', candidate: 'stays a candidate' },
    advanced: true,
    reproducesDefect: true,
    label: 'A candidate that cannot win',
    help: 'What a candidate does once too many voters have rejected it. In the paper, it stays a candidate until it times out or hears of a leader or a higher term. In etcd, it becomes a follower.',
    source: 'Raft section 5.2; etcd-io/raft, stepCandidate',
  },
  backtracking: {
    default: 'lastIndex',
    choices: { lastIndex: 'to the end of a short log', one: 'by one', term: 'by a whole term' },
    advanced: true,
    isConvention: true,
    label: 'The leader lowers nextIndex',
    help: 'How far the leader lowers nextIndex when a follower rejects AppendEntries.',
    source: 'Raft section 5.3',
  },
  commitNotice: {
    default: 'immediate',
    choices: { immediate: 'immediately', heartbeat: 'with the next heartbeat' },
    advanced: true,
    isConvention: true,
    label: 'Followers learn of a commit',
    help: 'Whether the leader sends an extra AppendEntries when it commits an entry.',
    source: 'Raft section 5.3',
  },
  resend: {
    default: 'reply',
    choices: { reply: 'after a reply', heartbeat: 'with the next heartbeat' },
    advanced: true,
    isConvention: true,
    label: 'Lost entries are resent',
    help: 'Whether a heartbeat carries the entries that a follower has not acknowledged.',
    source: 'Raft section 5.3 leaves the timing open. The heartbeats of section 5.2 are empty',
  },
  checkQuorum: {
    default: false,
    perNode: true,
    label: 'Step down without a quorum (CheckQuorum)',
    help: 'A leader steps down if it loses contact with a majority, and voters ignore candidates while they are in contact with a leader.',
    source:
      'etcd-io/raft, CheckQuorum; Raft thesis, section 4.2.3; off by default as in etcd-io/raft',
  },
  leaderLease: {
    default: false,
    advanced: true,
    label: 'Leader lease',
    help: 'The leader holds a lease that is renewed whenever a majority acknowledges its heartbeats. It steps down when the lease expires.',
    source:
      'Raft thesis, section 6.4.1; the leader steps down when its lease expires, as in hashicorp/raft',
  },
  reads: {
    default: 'log',
    choices: {
      log: 'the log',
      local: 'any node',
      leader: 'the leader',
      lease: 'the leader, with a lease',
      readIndex: 'the leader, with ReadIndex',
    },
    advanced: true,
    label: 'Reads are served by',
    help: 'How reads are served: through the log (log), by any node (local), by any node that believes it is the leader (leader), or by a leader that has confirmed its leadership (lease, readIndex).',
    source: 'Raft section 8; Raft thesis, section 6.4',
  },
  tickMs: {
    default: null,
    min: 1,
    typical: 25,
    advanced: true,
    label: 'Timer tick length',
    help: "Timers count ticks of this length, as in etcd, and the nodes' ticks are not synchronized. When off, timers run continuously.",
    source: 'etcd-io/raft counts ticks, and etcd ticks every 100 ms; null means continuous timers',
  },
  members: {
    default: null,
    min: 1,
    max: 50,
    advanced: true,
    label: 'Limit the initial members',
    help: 'How many nodes are initially members of the cluster, starting with the first node. The rest can be added later. When off, all nodes are members.',
    source:
      'Raft thesis, chapter 4: the other nodes can be added later; null means that all nodes are members',
  },
  snapshotAfter: {
    default: null,
    min: 1,
    max: 1_000_000,
    typical: 3,
    perNode: true,
    advanced: true,
    label: 'Entries per snapshot',
    help: 'After applying this many entries, a node takes a snapshot and discards them. A follower that needs them receives the snapshot instead. When off, logs are never compacted.',
    source: 'Raft thesis, section 5.1; null means that the log is never compacted',
  },
} as const satisfies ParamDefinitions;

export function deriveParams({ electionTimeoutUs: [min, max] }: ResolvedParams<typeof params>) {
  return { electionTimeoutUsMin: min, electionTimeoutUsMax: max };
}

export interface RaftParams extends Omit<
  DerivedParams<typeof params, typeof deriveParams>,
  'electionTimeoutUs'
> {
  /** The interval between quorum checks, which Consul sets. Defaults to the minimum election timeout. */
  readonly quorumUs?: Micros;
  /** True if a voter that has a leader still considers that leader's own candidacy. Consul sets it. */
  readonly exemptsOwnLeader?: boolean;
}

const resolveDeclaredParams = createParamResolver(params);

/** Fills in the defaults of a scenario's validated values, and converts milliseconds to microseconds. */
export function resolveParams(given: ScenarioParams): RaftParams {
  const resolved = resolveDeclaredParams(given);
  return { ...resolved, ...deriveParams(resolved) };
}
