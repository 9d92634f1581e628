/**
 * The orchestrator's scenario parameters, and their conversion to the values that handlers read.
 */
import type { OtherNode, ParamSpec } from '../../../engine/protocol';
import { count, flag, numbered, time, usOf } from '../../shared/params';
import type { Below, Given } from '../../types';
import type { OrchestratorParams } from './types';

const OURS = 'our choice: ';
const APIS_MAX = 20;

export const params: readonly ParamSpec[] = [
  {
    name: 'workers',
    unit: 'count',
    shape: 'numberOrNull',
    default: null,
    typical: 2,

    min: 1,
    max: 50,
    source: `${OURS}every candidate monitors API servers`,
    help: 'orchestrator.param.workers',
  },
  count('orchestrator', 'apis', 4, [1, APIS_MAX], `${OURS}at least one worker has several`),
  time('orchestrator', 'pingEveryMs', 200, `${OURS}a few health checks per second`),
  time('orchestrator', 'pingWaitMs', 50, `${OURS}longer than one round trip`),
  time('orchestrator', 'spawnMs', 300, `${OURS}a server needs a moment to start`),
  flag('orchestrator', 'elect', true, `${OURS}the leader monitors the workers`),
  {
    name: 'wrong',
    unit: 'count',
    shape: 'numberOrNull',
    default: null,
    typical: 1,

    min: 1,
    max: 50,
    source: `${OURS}no candidate is faulty`,
    help: 'orchestrator.param.wrong',
  },
];

/** Creates the API servers a1, a2 and so on. */
export function otherNodes(given: Given): readonly OtherNode[] {
  return numbered('a', 'api', given['apis'], APIS_MAX);
}

export function resolveParams(given: Given, { candidates }: Below): OrchestratorParams {
  const workers = given['workers'];
  return {
    hosts: candidates,
    workers: typeof workers === 'number' ? workers : null,
    pingEveryUs: usOf(given, 'pingEveryMs'),
    pingWaitUs: usOf(given, 'pingWaitMs'),
    spawnUs: usOf(given, 'spawnMs'),
    elect: given['elect'] === true,
    wrong: typeof given['wrong'] === 'number' ? given['wrong'] : null,
  };
}
