/** The register's scenario parameters, and their conversion to the values that handlers read. */
import type { OtherNode, ParamSpec } from '../../../engine/protocol';
import { choice, count, numbered, time, usOf } from '../../shared/params';
import type { Below, Given } from '../../types';
import type { Reads, RegisterParams } from './types';

const OURS = 'our choice: ';
const CLIENTS_MAX = 20;
const WORK_MAX_MS = 60_000;

export const params: readonly ParamSpec[] = [
  count('register', 'clients', 3, [1, CLIENTS_MAX], `${OURS}one user for each of three servers`),
  time('register', 'everyMs', 100, `${OURS}a few operations within one election timeout`),
  {
    name: 'readRatio',
    unit: 'ratio',
    shape: 'number',
    default: 0.5,
    min: 0,
    max: 1,
    source: `${OURS}as many reads as writes`,
    help: 'register.param.readRatio',
  },
  choice(
    'register',
    'reads',
    ['local', 'leader', 'lease', 'readIndex'],
    'Ongaro 2014, 6.4: reads served by the leader, with a lease or with ReadIndex',
  ),
  {
    name: 'workMs',
    unit: 'ms',
    shape: 'number',
    default: 0,
    min: 0,
    max: WORK_MAX_MS,
    source: `${OURS}requests are processed instantly`,
    help: 'register.param.workMs',
  },
];

/** Creates the users u1, u2 and so on. */
export function otherNodes(given: Given): readonly OtherNode[] {
  return numbered('u', 'user', given['clients'], CLIENTS_MAX);
}

export function resolveParams(given: Given, { mandate, candidates }: Below): RegisterParams {
  const everyUs = usOf(given, 'everyMs');
  return {
    servers: candidates,
    // If the algorithm elects a leader without a quorum, the register uses none either, and stays
    // available in a partition.
    quorum: mandate !== 'component',
    everyUs,
    waitUs: everyUs * 2,
    leaseUs: everyUs * 3,
    readsInThousand: Math.round(Number(given['readRatio']) * 1000),
    reads: String(given['reads']) as Reads,
    workUs: usOf(given, 'workMs'),
  };
}
