/** The parameters of Consul: what a scenario may say, and how it reaches the handlers. */
import type { OtherNode, Json, ParamSpec, Micros } from '../../engine/protocol';
import { resolveRaft } from '../raft/embedded';
import type { ConsulParams } from './types';

/** Four hours, the longest time a scenario may ask for. */
const LONGEST_MS = 14_400_000;
const REPLICAS_MAX = 5;

export const params: readonly ParamSpec[] = [
  {
    ...{ name: 'ttlMs', unit: 'ms', shape: 'number', default: 15_000, min: 0.001, max: LONGEST_MS },
    trial: 4000,
    source: 'consul api/lock.go: 15 s; 10 s to 24 h are allowed',
    help: 'param.ttlMs',
  },
  {
    ...{ name: 'lockDelayMs', unit: 'ms', shape: 'number', default: 15_000, min: 0 },
    ...{ max: 60_000, trial: 4000 },
    source: 'consul agent/structs/structs.go: 15 s by default, at most 60 s',
    help: 'param.lockDelayMs',
  },
  {
    ...{ name: 'careful', unit: 'flag', shape: 'flag', default: false },
    source: 'consul api/lock.go: off, as in the library; its documentation asks programs for it',
    help: 'param.careful',
  },
  {
    ...{ name: 'retryMs', unit: 'ms', shape: 'number', default: 5000, min: 1, max: LONGEST_MS },
    trial: 1300,
    source: 'consul api/lock.go: DefaultLockRetryTime is 5 s, and fixed',
    help: 'param.retryMs',
  },
  {
    ...{ name: 'behavior', unit: 'choice', shape: 'choice', default: 'release' },
    choices: ['release', 'delete'],
    source: 'consul structs.go: release by default',
    help: 'param.behavior',
  },
  {
    ...{ name: 'replicas', unit: 'count', shape: 'number', default: 1, min: 1, max: REPLICAS_MAX },
    typical: 3,
    source: 'our choice: one server for a first lesson; 3 or 5 are a real cluster',
    help: 'param.replicas',
  },
  {
    ...{ name: 'electionTimeoutMs', unit: 'ms', shape: 'range', default: [5000, 10_000] },
    ...{ min: 0.001, max: LONGEST_MS, trial: [1000, 2000] },
    source:
      'hashicorp/raft: 1 s, drawn up to twice as long; Consul takes 5 times that (raft_multiplier)',
    help: 'param.electionTimeoutMs',
  },
  {
    ...{ name: 'heartbeatMs', unit: 'ms', shape: 'number', default: 500, min: 0.001 },
    ...{ max: LONGEST_MS, trial: 100 },
    source: 'hashicorp/raft: from a tenth of the heartbeat timeout on, which is 5 s in Consul',
    help: 'param.heartbeatMs',
  },
  {
    ...{ name: 'checkQuorum', unit: 'flag', shape: 'flag', default: true },
    source:
      'hashicorp/raft: a leader that reaches no quorum for its lease steps down; 2.5 s in Consul',
    help: 'param.checkQuorum',
  },
  {
    ...{ name: 'preVote', unit: 'flag', shape: 'flag', default: true },
    source: 'hashicorp/raft: on since 1.7.0',
    help: 'param.preVote',
  },
];

/** The servers that a scenario asks for: s1, s2 ... Values may be unchecked. */
export function otherNodes(given: { readonly [name: string]: Json }): readonly OtherNode[] {
  const count = Number(given['replicas']);
  const isKnown = Number.isSafeInteger(count) && count >= 1 && count <= REPLICAS_MAX;
  return Array.from({ length: isKnown ? count : 1 }, (_, index) => ({
    id: `s${index + 1}`,
    kind: 'replica',
  }));
}

/** A head of the servers that looks for its quorum more often than it asks for one steps down again and again. */
export function doubts(params: object): readonly string[] {
  const { checkQuorum, replicas, heartbeatUs, quorumUs } = params as ConsulParams;
  return checkQuorum && replicas > 1 && heartbeatUs >= (quorumUs ?? Infinity)
    ? ['doubt.noLeader']
    : [];
}

/** Milliseconds to microseconds, once, when a run begins. */
export function resolveParams(given: { readonly [name: string]: Json }): ConsulParams {
  const us = (name: string): Micros => Math.round(Number(given[name]) * 1000);
  const raft = resolveRaft({ ...given, noop: true, preVoteReading: 'etcd', reads: 'log' });
  const ttlUs = us('ttlMs');
  const lockDelayUs = us('lockDelayMs');
  return {
    ...raft,
    // hashicorp/raft: the leader lease is half of the heartbeat timeout.
    quorumUs: Math.max(1, Math.floor(raft.electionTimeoutUsMin / 2)),
    ...{ ttlUs, lockDelayUs, replicas: Number(given['replicas']) },
    behavior: given['behavior'] === 'delete' ? 'delete' : 'release',
    ...{ careful: given['careful'] === true, retryUs: us('retryMs') },
    // Both 15 s in api/lock.go.
    waitUs: Math.max(1000, ttlUs),
    // 5 min with the usual TTL: Go probes an idle connection every 30 s, Linux gives it up after nine.
    tcpUs: 20 * Math.max(1000, ttlUs),
    // Half of what an election takes: a new leader may be there when it asks again.
    answerUs: Math.max(1000, Math.floor(raft.electionTimeoutUsMin / 2)),
  };
}
