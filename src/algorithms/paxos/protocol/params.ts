/**
 * Parameter definitions for the Paxos variants and their conversion to the values that handlers
 * read.
 */
import type { Json, ParamSpec } from '../../../engine/protocol';
import type { CommonPaxosParams, MultiPaxosParams, SingleDecreeParams } from './types';

/** Four hours, the longest duration a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;

/** Parameters as written in a scenario, with times in milliseconds. */
export type RawScenarioParams = { readonly [name: string]: Json };

/** Defines a duration parameter that can be changed during a run. */
export function defineDurationParam(name: string, ms: number, source: string): ParamSpec {
  return {
    name,
    unit: 'ms',
    shape: 'number',
    default: ms,
    min: 0.001,
    max: MAX_DURATION_MS,
    live: true,
    source,
    help: `param.${name}`,
  };
}

/**
 * Defines the parameter that selects which nodes propose. The choice `one` suits only variants that
 * need no failover.
 */
export function defineProposersParam(choices: readonly string[] = ['all', 'one']): ParamSpec {
  return {
    name: 'proposers',
    unit: 'choice',
    shape: 'choiceOrNodes',
    choices,
    default: 'all',
    source:
      'Lamport 2001, section 2.2: any process may propose; section 2.4: a distinguished proposer',
    help: 'param.proposers',
  };
}

/** Defines the parameter that sets when each proposer first proposes. */
export function defineFirstProposalTimeParam(): ParamSpec {
  return {
    name: 'proposeAtMs',
    advanced: true,
    unit: 'ms',
    shape: 'numbers',
    default: [0],
    min: 0,
    max: MAX_DURATION_MS,
    source: 'Conclave default; the paper does not specify timing',
    help: 'param.proposeAtMs',
  };
}

/** Defines the parameter that sets how long a proposer waits before retrying. */
export function defineRetryTimeoutParam(ms: readonly [number, number], source: string): ParamSpec {
  return {
    name: 'retryMs',
    unit: 'ms',
    shape: 'range',
    default: ms,
    min: 0.001,
    max: MAX_DURATION_MS,
    live: true,
    perNode: true,
    source,
    help: 'param.retryMs',
  };
}

/** Defines the parameter that sets whether acceptors send a Nack when they reject a ballot. */
export function defineNackParam(): ParamSpec {
  return {
    name: 'nack',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: true,
    source: 'Lamport 2001, section 2.2: a recommended optimization',
    help: 'param.nack',
  };
}

const RETRY_MS = [150, 300] as const;
const HEARTBEAT_MS = 50;
const RETRY_SOURCE = 'Raft paper, section 9.3; randomized to break up dueling proposers';

export const singleDecreeParamSpecs: readonly ParamSpec[] = [
  defineProposersParam(),
  defineFirstProposalTimeParam(),
  defineRetryTimeoutParam(RETRY_MS, RETRY_SOURCE),
  defineNackParam(),
  {
    name: 'learners',
    advanced: true,
    unit: 'choice',
    shape: 'choice',
    choices: ['distinguished', 'all'],
    default: 'distinguished',
    source: 'Lamport 2001, section 2.3: both approaches are described',
    help: 'param.learners',
  },
];

export const multiPaxosParamSpecs: readonly ParamSpec[] = [
  defineProposersParam(['all']),
  defineRetryTimeoutParam(RETRY_MS, RETRY_SOURCE),
  defineNackParam(),
  {
    ...defineDurationParam(
      'heartbeatMs',
      HEARTBEAT_MS,
      'Conclave default: one third of the shortest retry timeout',
    ),
    perNode: true,
  },
];

function toUs(ms: Json | undefined, defaultMs: number): number {
  return Math.round(Number(ms ?? defaultMs) * 1000);
}

/**
 * Converts the parameters that all Paxos variants share to the form that handlers use. `retryMs` is
 * the variant's default retry timeout.
 */
export function resolveCommonPaxosParams(
  given: RawScenarioParams,
  retryMs: readonly [number, number],
): CommonPaxosParams {
  const { proposers: who, retryMs: retrying } = given;
  const [lo, hi] = Array.isArray(retrying)
    ? (retrying as readonly Json[])
    : [retrying ?? retryMs[0], retrying ?? retryMs[1]];
  return {
    proposers: Array.isArray(who) ? (who as readonly string[]) : who === 'one' ? 'one' : 'all',
    retryUsMin: toUs(lo, retryMs[0]),
    retryUsMax: toUs(hi, retryMs[1]),
    nack: given['nack'] !== false,
  };
}

/** Converts the times of the first proposals to microseconds. */
export function resolveFirstProposalTimesUs({ proposeAtMs }: RawScenarioParams): readonly number[] {
  return Array.isArray(proposeAtMs)
    ? (proposeAtMs as readonly Json[]).map((ms) => toUs(ms, 0))
    : [0];
}

export function resolveSingleDecreeParams(given: RawScenarioParams): SingleDecreeParams {
  return {
    variant: 'single',
    ...resolveCommonPaxosParams(given, RETRY_MS),
    proposeAtUs: resolveFirstProposalTimesUs(given),
    learners: given['learners'] === 'all' ? 'all' : 'distinguished',
  };
}

export function resolveMultiPaxosParams(given: RawScenarioParams): MultiPaxosParams {
  return {
    variant: 'multi',
    ...resolveCommonPaxosParams(given, RETRY_MS),
    heartbeatUs: toUs(given['heartbeatMs'], HEARTBEAT_MS),
  };
}
