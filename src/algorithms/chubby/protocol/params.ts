/** Chubby's scenario parameters, and their conversion to the values that handlers read. */
import type { NonCandidateNode, Json, ParamSpec, Micros } from '../../../engine/protocol';
import type { ChubbyParams } from './types';

/** Four hours: the longest duration that a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;
/** Limits the clients so that replicas and clients together are at most fifty nodes. */
const MAX_CLIENTS = 20;

function createDurationParam(name: string, ms: number, source: string, min = 0.001): ParamSpec {
  return {
    name,
    unit: 'ms',
    shape: 'number',
    default: ms,
    min,
    max: MAX_DURATION_MS,
    source,
    help: `param.${name}`,
  };
}

export const chubbyParamSpecs: readonly ParamSpec[] = [
  createDurationParam(
    'leaseMs',
    3000,
    'Chubby paper, section 2.1: the master lease is "a few seconds"',
  ),
  {
    ...createDurationParam(
      'renewEveryMs',
      1000,
      'Conclave default: one third of the lease, to tolerate two lost renewals',
    ),
    advanced: true,
  },
  {
    name: 'backoffMs',
    perNode: true,
    advanced: true,
    unit: 'ms',
    shape: 'range',
    default: [100, 1000],
    min: 0,
    max: MAX_DURATION_MS,
    source: 'Conclave default: much longer than a message delay, so that split votes are rare',
    help: 'param.backoffMs',
  },
  {
    name: 'driftMargin',
    advanced: true,
    unit: 'ratio',
    shape: 'number',
    default: 0.05,
    min: 0,
    max: 0.4,
    source:
      'Chubby paper, section 2.8, assumes bounded clock drift; the value is a Conclave default',
    help: 'param.driftMargin',
  },
  {
    name: 'clients',
    unit: 'count',
    shape: 'number',
    default: 2,
    min: 0,
    max: MAX_CLIENTS,
    source: 'Conclave default: two clients that compete to be the primary',
    help: 'param.clients',
  },
  createDurationParam('sessionLeaseMs', 12_000, 'Chubby paper, section 2.8: 12 s by default'),
  createDurationParam('graceMs', 45_000, 'Chubby paper, section 2.8: 45 s by default'),
  createDurationParam(
    'lockDelayMs',
    60_000,
    'Chubby paper, section 2.4: chosen by the holder, at most one minute',
    0,
  ),
];

/** Creates the clients c1, c2 and so on. The parameters may not have been validated yet. */
export function createChubbyClientNodes(given: {
  readonly [name: string]: Json;
}): readonly NonCandidateNode[] {
  const count = Number(given['clients']);
  const isValidCount = Number.isSafeInteger(count) && count >= 0 && count <= MAX_CLIENTS;
  return Array.from({ length: isValidCount ? count : 0 }, (_, index) => ({
    id: `c${index + 1}`,
    kind: 'client',
  }));
}

const MILLION = 1_000_000;

/** Shortens a duration to the part that a leaseholder may rely on, allowing for clock drift. */
export function applyDriftMargin(us: Micros, { marginPpm }: ChubbyParams): Micros {
  return Math.floor((us / MILLION) * (MILLION - marginPpm));
}

/**
 * Computes how long the master delays a KeepAlive reply: three quarters of the lease, after
 * subtracting the clock drift margin twice (for the delay and for the new lease). The reply then
 * arrives before the old lease expires.
 */
function computeHoldUs(sessionLeaseUs: Micros, marginPpm: number): Micros {
  return Math.floor(((sessionLeaseUs / MILLION) * (MILLION - 2 * marginPpm) * 3) / 4);
}

/** Converts milliseconds to microseconds, once at the start of a run. */
export function resolveChubbyParams(given: { readonly [name: string]: Json }): ChubbyParams {
  const us = (name: string): Micros => Math.round(Number(given[name]) * 1000);
  const [lo = 0, hi = 0] = given['backoffMs'] as readonly number[];
  const marginPpm = Math.round(Number(given['driftMargin']) * MILLION);
  const sessionLeaseUs = us('sessionLeaseMs');
  return {
    leaseUs: us('leaseMs'),
    renewEveryUs: us('renewEveryMs'),
    backoffUs: [Math.round(Math.min(lo, hi) * 1000), Math.round(Math.max(lo, hi) * 1000)],
    marginPpm,
    clients: Number(given['clients']),
    sessionLeaseUs,
    graceUs: us('graceMs'),
    lockDelayUs: us('lockDelayMs'),
    holdUs: computeHoldUs(sessionLeaseUs, marginPpm),
    // The client's retry interval, which is 250 ms with the default 12 s session lease.
    retryUs: Math.max(1000, Math.floor(sessionLeaseUs / 48)),
  };
}
