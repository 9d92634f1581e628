/** PaxosLease parameter definitions and their conversion to the values that handlers read. */
import type { ParamSpec } from '../../../../engine/protocol';
import {
  resolveCommonPaxosParams,
  defineNackParam,
  defineFirstProposalTimeParam,
  resolveFirstProposalTimesUs,
  defineProposersParam,
  defineRetryTimeoutParam,
  defineDurationParam,
} from '../params';
import type { RawScenarioParams } from '../params';
import type { LeaseParams } from './types';

const LEASE_MS = 7000;
const RETRY_MS = [2000, 2500] as const;
/** The lease duration plus the longest retry timeout plus a margin. */
const RESTART_WAIT_MS = 10_000;

export const leaseParamSpecs: readonly ParamSpec[] = [
  // A single proposer (`one`) is not offered, because no node would request the lease if that
  // proposer were down.
  { ...defineProposersParam(), choices: ['all'] },
  defineFirstProposalTimeParam(),
  defineRetryTimeoutParam(
    RETRY_MS,
    'Keyspace: 2000 ms; PaxosLease, section 5: randomized to break up dueling proposers',
  ),
  defineNackParam(),
  defineDurationParam('leaseMs', LEASE_MS, 'Keyspace uses a 7000 ms lease'),
  {
    ...defineDurationParam(
      'restartWaitMs',
      RESTART_WAIT_MS,
      'PaxosLease, section 3: M > T; here M > T + retry',
    ),
    shape: 'numberOrNull',
    live: false,
    typical: RESTART_WAIT_MS,
  },
];

/** Converts validated parameters from milliseconds to the microseconds that handlers use. */
export function resolveLeaseParams(given: RawScenarioParams): LeaseParams {
  const toUs = (ms: number): number => Math.round(ms * 1000);
  const { leaseMs, restartWaitMs } = given;
  return {
    variant: 'lease',
    ...resolveCommonPaxosParams(given, RETRY_MS),
    proposeAtUs: resolveFirstProposalTimesUs(given),
    leaseUs: toUs(typeof leaseMs === 'number' ? leaseMs : LEASE_MS),
    restartWaitUs:
      restartWaitMs === null
        ? null
        : toUs(typeof restartWaitMs === 'number' ? restartWaitMs : RESTART_WAIT_MS),
  };
}
