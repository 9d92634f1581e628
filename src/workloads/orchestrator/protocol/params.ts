/**
 * The orchestrator's scenario parameters, and their conversion to the values that handlers read.
 */
import type {
  NonCandidateNode,
  ParamSpec,
  HostAlgorithmInfo,
  ScenarioParams,
} from '../../../engine/protocol';
import {
  createCountParam,
  createBooleanParam,
  createNumberedNodes,
  createDurationParam,
  readDurationParamUs,
} from '../../shared/paramBuilders';
import type { OrchestratorParams } from './types';

const OWN_CHOICE_PREFIX = 'our choice: ';
const MAX_APIS = 20;

export const orchestratorParamSpecs: readonly ParamSpec[] = [
  {
    name: 'workers',
    unit: 'count',
    shape: 'numberOrNull',
    default: null,
    typical: 2,

    min: 1,
    max: 50,
    source: `${OWN_CHOICE_PREFIX}every candidate monitors API servers`,
    help: 'orchestrator.param.workers',
  },
  createCountParam(
    'orchestrator',
    'apis',
    4,
    [1, MAX_APIS],
    `${OWN_CHOICE_PREFIX}at least one worker has several`,
  ),
  {
    ...createDurationParam(
      'orchestrator',
      'pingEveryMs',
      200,
      `${OWN_CHOICE_PREFIX}a few health checks per second`,
    ),
    advanced: true,
  },
  {
    ...createDurationParam(
      'orchestrator',
      'pingWaitMs',
      50,
      `${OWN_CHOICE_PREFIX}longer than one round trip`,
    ),
    advanced: true,
  },
  {
    ...createDurationParam(
      'orchestrator',
      'spawnMs',
      300,
      `${OWN_CHOICE_PREFIX}a server needs a moment to start`,
    ),
    advanced: true,
  },
  createBooleanParam(
    'orchestrator',
    'elect',
    true,
    `${OWN_CHOICE_PREFIX}the leader monitors the workers`,
  ),
  {
    name: 'wrong',
    unit: 'count',
    shape: 'numberOrNull',
    default: null,
    typical: 1,

    min: 1,
    max: 50,
    source: `${OWN_CHOICE_PREFIX}no candidate is faulty`,
    help: 'orchestrator.param.wrong',
  },
];

/** Creates the API servers a1, a2 and so on. */
export function createApiServerNodes(given: ScenarioParams): readonly NonCandidateNode[] {
  return createNumberedNodes('a', 'api', given['apis'], MAX_APIS);
}

export function resolveOrchestratorParams(
  given: ScenarioParams,
  { candidates }: HostAlgorithmInfo,
): OrchestratorParams {
  const workers = given['workers'];
  return {
    hosts: candidates,
    workers: typeof workers === 'number' ? workers : null,
    pingEveryUs: readDurationParamUs(given, 'pingEveryMs'),
    pingWaitUs: readDurationParamUs(given, 'pingWaitMs'),
    spawnUs: readDurationParamUs(given, 'spawnMs'),
    elect: given['elect'] === true,
    wrong: typeof given['wrong'] === 'number' ? given['wrong'] : null,
  };
}
