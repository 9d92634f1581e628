/**
 * The Raft parameters that a scenario can set, and their conversion to the values that handlers
 * read.
 */
import type { Json, ParamSpec } from '../../../engine/protocol';
import type { RaftParams, ReadMode, TimerResetMode } from './types';

/** Four hours, the longest time a scenario may ask for. */
const MAX_DURATION_MS = 14_400_000;

const READ_MODES: readonly ReadMode[] = ['log', 'local', 'leader', 'lease', 'readIndex'];
const TIMER_RESET_MODES: readonly TimerResetMode[] = ['paper', 'etcd', 'hashicorp'];

export const raftParamSpecs: readonly ParamSpec[] = [
  {
    name: 'electionTimeoutMs',
    perNode: true,
    unit: 'ms',
    shape: 'range',
    default: [150, 300],
    min: 0.001,
    max: MAX_DURATION_MS,
    live: true,
    source: 'Raft (USENIX ATC 2014), section 9.3: timeouts of 150 to 300 ms are recommended',
    help: 'param.electionTimeoutMs',
  },
  {
    name: 'heartbeatMs',
    perNode: true,
    unit: 'ms',
    shape: 'number',
    default: 50,
    min: 0.001,
    max: MAX_DURATION_MS,
    live: true,
    source:
      'Raft section 5.2 requires less than the election timeout; the default is a third of the minimum',
    help: 'param.heartbeatMs',
  },
  {
    name: 'noop',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source: 'Raft section 8: a new leader commits a no-op entry; not part of Figure 2',
    help: 'param.noop',
  },
  {
    name: 'preVote',
    perNode: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source: 'Raft thesis, section 9.6; off by default as in etcd-io/raft',
    help: 'param.preVote',
  },
  {
    name: 'preVoteReading',
    perNode: true,
    advanced: true,
    unit: 'choice',
    shape: 'choice',
    choices: ['thesis', 'etcd'],
    default: 'thesis',
    source:
      'Raft thesis, section 9.6 requires both checks; etcd-io/raft makes the second part of CheckQuorum',
    help: 'param.preVoteReading',
  },
  {
    name: 'ignoreStalePreVote',
    perNode: true,
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    reproducesDefect: true,
    source: 'etcd issue 8501: the behavior of the Raft library before pull request 8525',
    help: 'param.ignoreStalePreVote',
  },
  {
    name: 'electionTimerReset',
    perNode: true,
    advanced: true,
    unit: 'choice',
    shape: 'choice',
    choices: TIMER_RESET_MODES,
    default: 'paper',
    reproducesDefect: true,
    source: 'Raft, Figure 2; etcd-io/raft, becomeFollower; hashicorp/raft, runFollower',
    help: 'param.electionTimerReset',
  },
  {
    name: 'checkQuorum',
    perNode: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'etcd-io/raft, CheckQuorum; Raft thesis, section 4.2.3; off by default as in etcd-io/raft',
    help: 'param.checkQuorum',
  },
  {
    name: 'leaderLease',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'Raft thesis, section 6.4.1; the leader steps down when its lease expires, as in hashicorp/raft',
    help: 'param.leaderLease',
  },
  {
    name: 'reads',
    advanced: true,
    unit: 'choice',
    shape: 'choice',
    choices: READ_MODES,
    default: 'log',
    source: 'Raft section 8; Raft thesis, section 6.4',
    help: 'param.reads',
  },
  {
    name: 'tickMs',
    advanced: true,
    unit: 'ms',
    shape: 'numberOrNull',
    default: null,
    min: 1,
    max: MAX_DURATION_MS,
    typical: 25,
    source: 'etcd-io/raft counts ticks, and etcd ticks every 100 ms; null means continuous timers',
    help: 'param.tickMs',
  },
  {
    name: 'members',
    advanced: true,
    unit: 'count',
    shape: 'numberOrNull',
    default: null,
    min: 1,
    max: 50,
    source:
      'Raft thesis, chapter 4: the other nodes can be added later; null means that all nodes are members',
    help: 'param.members',
  },
  {
    name: 'snapshotAfter',
    perNode: true,
    advanced: true,
    unit: 'count',
    shape: 'numberOrNull',
    default: null,
    min: 1,
    max: 1_000_000,
    typical: 3,
    source: 'Raft thesis, section 5.1; null means that the log is never compacted',
    help: 'param.snapshotAfter',
  },
];

/** Converts validated parameters from milliseconds to microseconds and fills in defaults. */
export function resolveRaftScenarioParams(given: { readonly [name: string]: Json }): RaftParams {
  const [shortest, longest] = toRange(given['electionTimeoutMs'] ?? [150, 300]);
  return {
    electionTimeoutUsMin: toMicroseconds(shortest),
    electionTimeoutUsMax: toMicroseconds(longest),
    heartbeatUs: toMicroseconds(Number(given['heartbeatMs'] ?? 50)),
    noop: given['noop'] === true,
    preVote: given['preVote'] === true,
    preVoteReading: given['preVoteReading'] === 'etcd' ? 'etcd' : 'thesis',
    ignoreStalePreVote: given['ignoreStalePreVote'] === true,
    electionTimerReset:
      TIMER_RESET_MODES.find((mode) => mode === given['electionTimerReset']) ?? 'paper',
    checkQuorum: given['checkQuorum'] === true,
    leaderLease: given['leaderLease'] === true,
    reads: READ_MODES.find((mode) => mode === given['reads']) ?? 'log',
    members: typeof given['members'] === 'number' ? given['members'] : null,
    snapshotAfter: typeof given['snapshotAfter'] === 'number' ? given['snapshotAfter'] : null,
    tickUs: typeof given['tickMs'] === 'number' ? toMicroseconds(given['tickMs']) : null,
  };
}

function toMicroseconds(ms: number): number {
  return Math.round(ms * 1000);
}

function toRange(value: Json): readonly [number, number] {
  if (Array.isArray(value)) return [Number(value[0]), Number(value[1])];
  return [Number(value), Number(value)];
}
