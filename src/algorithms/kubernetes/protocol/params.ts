/**
 * Parameters of Kubernetes leader election, and the single API server that every scenario includes.
 */
import type { NonCandidateNode, Json, ParamSpec, Micros } from '../../../engine/protocol';
import type { KubernetesParams } from './types';

/** Four hours, the longest time a scenario may ask for. */
const MAX_DURATION_MS = 14_400_000;

function createDurationParam(name: string, ms: number, source: string): ParamSpec {
  return {
    name,
    unit: 'ms',
    shape: 'number',
    default: ms,
    min: 0.001,
    max: MAX_DURATION_MS,
    source,
    help: `param.${name}`,
  };
}

export const kubernetesParamSpecs: readonly ParamSpec[] = [
  createDurationParam('leaseDurationMs', 15_000, 'client-go, leaderelection.go: 15 s by default'),
  {
    ...createDurationParam(
      'renewDeadlineMs',
      10_000,
      'client-go, leaderelection.go: 10 s by default',
    ),
    perNode: true,
  },
  {
    ...createDurationParam('retryPeriodMs', 2000, 'client-go, leaderelection.go: 2 s by default'),
    perNode: true,
  },
  {
    name: 'careful',
    perNode: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    help: 'param.careful',
    source:
      'client-go, ReleaseOnCancel: work guarded by the lease must finish before the context is canceled',
  },
];

/**
 * The node ID of the only API server. Its replicated backing store is modeled as a single store on
 * this node.
 */
export const API_SERVER_ID = 's1';

export function createApiServerNodes(): readonly NonCandidateNode[] {
  return [{ id: API_SERVER_ID, kind: 'replica' }];
}

/**
 * The maximum jitter added to a retry period, in tenths of the period (client-go: JitterFactor
 * 1.2).
 */
export const MAX_RETRY_JITTER_TENTHS = 12;

/**
 * The longest wait between two attempts of a candidate, excluding the duration of the attempt
 * itself.
 */
export function getMaxRetryInterval({ retryUs }: KubernetesParams): Micros {
  return retryUs + Math.floor((retryUs * MAX_RETRY_JITTER_TENTHS) / 10);
}

const SECOND_US = 1_000_000;

/** The Lease record stores its duration in whole seconds, with a minimum of one. */
function floorToWholeSeconds(leaseUs: Micros): Micros {
  return Math.max(1, Math.floor(leaseUs / SECOND_US)) * SECOND_US;
}

/**
 * Returns warning keys for settings that client-go rejects, or that it accepts although they allow
 * two leaders.
 */
export function getKubernetesParamWarnings(kubernetesParamSpecs: object): readonly string[] {
  const { leaseUs, askedUs, deadlineUs, retryUs, actUs } = kubernetesParamSpecs as KubernetesParams;
  if (askedUs <= deadlineUs) return ['doubt.lease'];
  if (leaseUs <= deadlineUs) return ['doubt.seconds'];
  if (deadlineUs * 10 <= retryUs * MAX_RETRY_JITTER_TENTHS) return ['doubt.retry'];
  return leaseUs <= actUs ? ['doubt.round'] : [];
}

/** Converts the parameters from milliseconds to microseconds, once at the start of a run. */
export function resolveKubernetesParams(given: {
  readonly [name: string]: Json;
}): KubernetesParams {
  const us = (name: string): Micros => Math.round(Number(given[name]) * 1000);
  const deadlineUs = us('renewDeadlineMs');
  const askedUs = us('leaseDurationMs');
  const retryUs = us('retryPeriodMs');
  return {
    askedUs,
    leaseUs: floorToWholeSeconds(askedUs),
    deadlineUs,
    retryUs,
    actUs: retryUs + deadlineUs,
    careful: given['careful'] === true,
    // In client-go, leader election requests time out after half of the renew deadline.
    callUs: Math.max(1, Math.floor(deadlineUs / 2)),
  };
}
