/** The parameters of the orchestrator workload. */
import { numberNodes } from '../../../sdk/nodeKinds';
import type { NodeList } from '../../../sdk/nodeKinds';
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

const MAX_APIS = 20;

export const params = {
  workers: {
    default: null,
    typical: 2,
    min: 1,
    max: 50,
    label: 'Limit the number of workers',
    help: 'How many candidates monitor API servers, starting with the first candidate. If unset, all candidates do.',
    source: 'our choice: every candidate monitors API servers',
  },
  apis: {
    default: 4,
    min: 1,
    max: MAX_APIS,
    label: 'Number of API servers',
    help: 'The number of API servers.',
    source: 'our choice: at least one worker has several',
  },
  pingEveryMs: {
    default: 200,
    advanced: true,
    label: 'Health check interval',
    help: 'How often a worker sends health checks to its API servers.',
    source: 'our choice: a few health checks per second',
  },
  pingWaitMs: {
    default: 50,
    advanced: true,
    label: 'Health check timeout',
    help: 'How long a worker waits for a reply to a health check.',
    source: 'our choice: longer than one round trip',
  },
  spawnMs: {
    default: 300,
    advanced: true,
    label: 'Server restart time',
    help: 'How long it takes to restart a server.',
    source: 'our choice: a server needs a moment to start',
  },
  elect: {
    default: true,
    label: 'Use leader election',
    help: 'If on, the leader monitors the workers. If off, the first worker monitors them and is never replaced.',
    source: 'our choice: the leader monitors the workers',
  },
  wrong: {
    default: null,
    typical: 1,
    min: 1,
    max: 50,
    label: 'Faulty candidate',
    help: 'The position of the faulty candidate, starting at 1. While it is the leader, it orders all API servers to stop. If unset, leaders send no orders.',
    source: 'our choice: no candidate is faulty',
  },
} as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;

export const listApiServers: NodeList = ({ apis }) => numberNodes('a', apis, MAX_APIS);

export const getParamWarnings = ({ pingEveryUs, pingWaitUs }: Params): readonly string[] =>
  pingWaitUs >= pingEveryUs ? ['orchestrator.warning.timeout'] : [];
