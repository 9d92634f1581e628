/** etcd parameter definitions and their conversion to the values that handlers read. */
import type { NonCandidateNode, Json, ParamSpec, Micros } from '../../../engine/protocol';
import { resolveRaftParams } from '../../raft/embedded';
import type { EtcdParams } from './types';

/** Four hours, the longest duration a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;
const CLUSTER_SIZES = [1, 3, 5] as const;

export const etcdParamSpecs: readonly ParamSpec[] = [
  {
    name: 'ttlMs',
    perNode: true,
    unit: 'ms',
    shape: 'number',
    default: 60_000,
    min: 0.001,
    max: MAX_DURATION_MS,
    trial: 4000,
    source: 'etcd 3.5, client/v3/concurrency/session.go: 60 s',
    help: 'param.ttlMs',
  },
  {
    name: 'keepAliveMs',
    perNode: true,
    advanced: true,
    unit: 'ms',
    shape: 'numberOrNull',
    default: null,
    min: 0.001,
    max: MAX_DURATION_MS,
    typical: 1000,
    source: 'etcd 3.5, client/v3/lease.go: one third of the TTL',
    help: 'param.keepAliveMs',
  },
  {
    name: 'replicas',
    unit: 'count',
    shape: 'number',
    default: 1,
    min: 1,
    max: 5,
    typical: 3,
    source: 'chosen for simplicity; production clusters have 3 or 5 servers',
    help: 'param.replicas',
  },
  {
    name: 'electionTimeoutMs',
    advanced: true,
    unit: 'ms',
    shape: 'range',
    default: [1000, 2000],
    min: 0.001,
    max: MAX_DURATION_MS,
    source:
      'etcd 3.5: E = 10 ticks of 100 ms, and each timeout is randomized between E and 2E - 1 ticks',
    help: 'param.electionTimeoutMs',
  },
  {
    name: 'heartbeatMs',
    advanced: true,
    unit: 'ms',
    shape: 'number',
    default: 100,
    min: 0.001,
    max: MAX_DURATION_MS,
    source: 'etcd 3.5: one tick of 100 ms',
    help: 'param.heartbeatMs',
  },
  {
    name: 'tickMs',
    advanced: true,
    unit: 'ms',
    shape: 'numberOrNull',
    default: 100,
    min: 1,
    max: MAX_DURATION_MS,
    source: 'etcd 3.5: one tick per heartbeat interval',
    help: 'param.tickMs',
  },
  {
    name: 'checkQuorum',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: true,
    source: 'etcd 3.5, server/etcdserver: CheckQuorum is on',
    help: 'param.checkQuorum',
  },
  {
    name: 'preVote',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: true,
    source: 'etcd 3.5, server/embed/config.go: on by default since 3.5.0',
    help: 'param.preVote',
  },
  {
    name: 'careful',
    perNode: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'etcd 3.5, client/v3/concurrency/session.go: Campaign does not check Done(), so the application must',
    help: 'param.careful',
  },
  {
    name: 'checkKey',
    perNode: true,
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'etcd 3.5, client/v3/concurrency: mutex.go checks its own key, but election.go and key.go do not',
    help: 'param.checkKey',
  },
  {
    name: 'wallClock',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'etcd-io/etcd#7565, #12291: off since etcd 3.5; Go had no monotonic clock before version 1.9',
    help: 'param.wallClock',
  },
];

/** Lists the servers s1, s2 and so on. The parameters may not have been validated yet. */
export function createEtcdServerNodes(rawParams: {
  readonly [name: string]: Json;
}): readonly NonCandidateNode[] {
  const count = Number(rawParams['replicas']);
  const isKnown = Number.isSafeInteger(count) && count >= 1 && count <= (CLUSTER_SIZES.at(-1) ?? 1);
  return Array.from({ length: isKnown ? count : 1 }, (_, index) => ({
    id: `s${index + 1}`,
    kind: 'replica',
  }));
}

const SECOND_US = 1_000_000;

/**
 * Returns the shortest allowed lease TTL: 1.5 times the minimum election timeout, rounded up to
 * whole seconds.
 */
function getMinTtlUs(electionTimeoutUsMin: Micros): Micros {
  return Math.ceil((electionTimeoutUsMin * 3) / 2 / SECOND_US) * SECOND_US;
}

/** Converts the scenario's parameters from milliseconds to microseconds at the start of a run. */
export function resolveEtcdParams(rawParams: { readonly [name: string]: Json }): EtcdParams {
  const us = (name: string): Micros => Math.round(Number(rawParams[name]) * 1000);
  const raft = resolveRaftParams({
    electionTimerReset: 'etcd',
    ...rawParams,
    noop: true,
    preVoteReading: 'etcd',
    reads: 'log',
  });
  const ttlUs = us('ttlMs');
  const ttlLeastUs = getMinTtlUs(raft.electionTimeoutUsMin);
  const third = Math.max(1, Math.floor(Math.max(ttlUs, ttlLeastUs) / 3));
  return {
    ...raft,
    ttlUs,
    keepAliveUs: typeof rawParams['keepAliveMs'] === 'number' ? us('keepAliveMs') : third,
    replicas: Number(rawParams['replicas']),
    careful: rawParams['careful'] === true,
    checkKey: rawParams['checkKey'] === true,
    wallClock: rawParams['wallClock'] === true,
    ttlLeastUs,
    checkUs: SECOND_US / 2,
    // The request timeout is half the minimum election timeout, so that a new Raft leader may be
    // available when the client retries.
    answerUs: Math.max(1000, Math.floor(raft.electionTimeoutUsMin / 2)),
  };
}
