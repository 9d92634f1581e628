/** Consul parameter definitions and their conversion to the values that handlers read. */
import type { NonCandidateNode, Json, ParamSpec, Micros } from '../../../engine/protocol';
import { resolveRaftParams } from '../../raft/embedded';
import type { ConsulParams } from './types';

/** Four hours, the longest duration a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;
const MAX_REPLICAS = 5;

export const consulParamSpecs: readonly ParamSpec[] = [
  {
    name: 'ttlMs',
    unit: 'ms',
    shape: 'number',
    default: 15_000,
    min: 0.001,
    max: MAX_DURATION_MS,
    trial: 4000,
    source: 'consul api/lock.go: 15 s by default; Consul allows 10 s to 24 h',
    help: 'param.ttlMs',
  },
  {
    name: 'lockDelayMs',
    unit: 'ms',
    shape: 'number',
    default: 15_000,
    min: 0,
    max: 60_000,
    trial: 4000,
    source: 'consul agent/structs/structs.go: 15 s by default, at most 60 s',
    help: 'param.lockDelayMs',
  },
  {
    name: 'careful',
    perNode: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source: 'consul api/lock.go: the library does not do this, but the documentation recommends it',
    help: 'param.careful',
  },
  {
    name: 'retryMs',
    perNode: true,
    advanced: true,
    unit: 'ms',
    shape: 'number',
    default: 5000,
    min: 1,
    max: MAX_DURATION_MS,
    trial: 1300,
    source: 'consul api/lock.go: DefaultLockRetryTime is fixed at 5 s',
    help: 'param.retryMs',
  },
  {
    name: 'behavior',
    advanced: true,
    unit: 'choice',
    shape: 'choice',
    default: 'release',
    choices: ['release', 'delete'],
    source: 'consul structs.go: release by default',
    help: 'param.behavior',
  },
  {
    name: 'replicas',
    unit: 'count',
    shape: 'number',
    default: 1,
    min: 1,
    max: MAX_REPLICAS,
    typical: 3,
    source: 'chosen for simplicity; production clusters have 3 or 5 servers',
    help: 'param.replicas',
  },
  {
    name: 'electionTimeoutMs',
    advanced: true,
    unit: 'ms',
    shape: 'range',
    default: [5000, 10_000],
    min: 0.001,
    max: MAX_DURATION_MS,
    trial: [1000, 2000],
    source:
      'hashicorp/raft: randomized between 1 s and 2 s; Consul multiplies this by 5 (raft_multiplier)',
    help: 'param.electionTimeoutMs',
  },
  {
    name: 'heartbeatMs',
    advanced: true,
    unit: 'ms',
    shape: 'number',
    default: 500,
    min: 0.001,
    max: MAX_DURATION_MS,
    trial: 100,
    source: 'hashicorp/raft: at least one tenth of the heartbeat timeout, which is 5 s in Consul',
    help: 'param.heartbeatMs',
  },
  {
    name: 'checkQuorum',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: true,
    source:
      'hashicorp/raft: a leader steps down if it cannot reach a quorum within its lease (2.5 s in Consul)',
    help: 'param.checkQuorum',
  },
  {
    name: 'preVote',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: true,
    source: 'hashicorp/raft: on by default since 1.7.0',
    help: 'param.preVote',
  },
];

/** Lists the servers s1, s2 and so on. The parameters may not have been validated yet. */
export function createConsulServerNodes(rawParams: {
  readonly [name: string]: Json;
}): readonly NonCandidateNode[] {
  const count = Number(rawParams['replicas']);
  const isKnown = Number.isSafeInteger(count) && count >= 1 && count <= MAX_REPLICAS;
  return Array.from({ length: isKnown ? count : 1 }, (_, index) => ({
    id: `s${index + 1}`,
    kind: 'replica',
  }));
}

/**
 * Warns if the Raft leader checks its quorum at least as often as it sends heartbeats, which makes
 * every leader step down.
 */
export function getConsulParamWarnings(consulParamSpecs: object): readonly string[] {
  const { checkQuorum, replicas, heartbeatUs, quorumUs } = consulParamSpecs as ConsulParams;
  return checkQuorum && replicas > 1 && heartbeatUs >= (quorumUs ?? Infinity)
    ? ['doubt.noLeader']
    : [];
}

/** Converts the scenario's parameters from milliseconds to microseconds at the start of a run. */
export function resolveConsulParams(rawParams: { readonly [name: string]: Json }): ConsulParams {
  const us = (name: string): Micros => Math.round(Number(rawParams[name]) * 1000);
  const raft = resolveRaftParams({
    electionTimerReset: 'hashicorp',
    ...rawParams,
    noop: true,
    preVoteReading: 'etcd',
    reads: 'log',
  });
  const ttlUs = us('ttlMs');
  const lockDelayUs = us('lockDelayMs');
  return {
    ...raft,
    // In hashicorp/raft, the leader lease is half the heartbeat timeout.
    quorumUs: Math.max(1, Math.floor(raft.electionTimeoutUsMin / 2)),
    ttlUs,
    lockDelayUs,
    replicas: Number(rawParams['replicas']),
    behavior: rawParams['behavior'] === 'delete' ? 'delete' : 'release',
    careful: rawParams['careful'] === true,
    retryUs: us('retryMs'),
    // The query wait time and the TTL both default to 15 s in api/lock.go.
    waitUs: Math.max(1000, ttlUs),
    // The TCP timeout is five minutes with the default TTL: Go probes an idle connection every 30
    // s, and Linux gives up after nine probes.
    tcpUs: 20 * Math.max(1000, ttlUs),
    // The request timeout is half the minimum election timeout, so that a new Raft leader may be
    // available when the client retries.
    answerUs: Math.max(1000, Math.floor(raft.electionTimeoutUsMin / 2)),
  };
}
