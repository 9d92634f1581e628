/** The register's scenario parameters, and their conversion to the values that handlers read. */
import type {
  NonCandidateNode,
  ParamSpec,
  HostAlgorithmInfo,
  ScenarioParams,
} from '../../../engine/protocol';
import {
  createChoiceParam,
  createCountParam,
  createNumberedNodes,
  createDurationParam,
  readDurationParamUs,
} from '../../shared/paramBuilders';
import type { RegisterReadMode, RegisterParams } from './types';

const OWN_CHOICE_PREFIX = 'our choice: ';
const MAX_CLIENTS = 20;
const MAX_WORK_MS = 60_000;

export const registerParamSpecs: readonly ParamSpec[] = [
  createCountParam(
    'register',
    'clients',
    3,
    [1, MAX_CLIENTS],
    `${OWN_CHOICE_PREFIX}one user for each of three servers`,
  ),
  {
    ...createDurationParam(
      'register',
      'everyMs',
      100,
      `${OWN_CHOICE_PREFIX}a few operations within one election timeout`,
    ),
    advanced: true,
  },
  {
    name: 'readRatio',
    unit: 'ratio',
    shape: 'number',
    default: 0.5,
    min: 0,
    max: 1,
    source: `${OWN_CHOICE_PREFIX}as many reads as writes`,
    help: 'register.param.readRatio',
  },
  createChoiceParam(
    'register',
    'reads',
    ['local', 'leader', 'lease', 'readIndex'],
    'Ongaro 2014, 6.4: reads served by the leader, with a lease or with ReadIndex',
  ),
  {
    name: 'workMs',
    advanced: true,
    unit: 'ms',
    shape: 'number',
    default: 0,
    min: 0,
    max: MAX_WORK_MS,
    source: `${OWN_CHOICE_PREFIX}requests are processed instantly`,
    help: 'register.param.workMs',
  },
];

/** Creates the users u1, u2 and so on. */
export function createRegisterUserNodes(given: ScenarioParams): readonly NonCandidateNode[] {
  return createNumberedNodes('u', 'user', given['clients'], MAX_CLIENTS);
}

export function resolveRegisterParams(
  given: ScenarioParams,
  { leadershipRule, candidates }: HostAlgorithmInfo,
): RegisterParams {
  const everyUs = readDurationParamUs(given, 'everyMs');
  return {
    servers: candidates,
    // If the algorithm elects a leader without a quorum, the register uses none either, and stays
    // available in a partition.
    quorum: leadershipRule !== 'component',
    everyUs,
    waitUs: everyUs * 2,
    leaseUs: everyUs * 3,
    readsInThousand: Math.round(Number(given['readRatio']) * 1000),
    reads: String(given['reads']) as RegisterReadMode,
    workUs: readDurationParamUs(given, 'workMs'),
  };
}
