/**
 * Measures how long the clients of each coordination service are without a leader after a fault,
 * using the real service's default settings.
 */
import type { Algorithm, Command, CommandAction } from '../../../engine/protocol';
import type { Totals } from '../../../measure/metrics';
import type { Scenario } from '../../../scenario/types';
import { runScenarioBatch } from '../../../experiments/batchRunner';

/** A service with its default settings. */
export interface CoordinationServiceDefaults {
  readonly algorithm: string;
  readonly params: NonNullable<Scenario['params']>;
  /** The session or lease duration: how long the leader may be silent. */
  readonly leaseMs: number;
  /** The behavior that the service's documentation describes. */
  readonly documentedBehavior: string;
}

export const COORDINATION_SERVICE_DEFAULTS: readonly CoordinationServiceDefaults[] = [
  {
    algorithm: 'etcd',
    params: { replicas: 3 },
    leaseMs: 60_000,
    documentedBehavior: 'a session expires after 60 s',
  },
  {
    algorithm: 'consul',
    params: { replicas: 3 },
    leaseMs: 15_000,
    documentedBehavior: 'a session expires after 15 to 30 s, followed by a 15 s lock-delay',
  },
  {
    algorithm: 'zookeeper',
    params: { replicas: 3, sessionTimeoutMs: 6000, tickMs: 2000 },
    leaseMs: 6000,
    documentedBehavior: 'a session expires after 6 s',
  },
  {
    algorithm: 'kubernetes',
    params: {},
    leaseMs: 15_000,
    documentedBehavior: 'a lease lasts 15 s and is polled every 2 to 4.4 s',
  },
];

/**
 * The earliest time of the fault. The actual time is random over one period of the slowest periodic
 * activity, so that the results do not depend on timing.
 */
const FROM_MS = 60_000;
const TO_MS = 80_000;
/**
 * The end of the run. It is late because Consul's client library takes five minutes to detect a
 * partition.
 */
const UNTIL_MS = 480_000;

export interface ServiceFault {
  readonly id: string;
  readonly what: string;
  readonly createCommand: (service: CoordinationServiceDefaults) => CommandAction;
}

export const SERVICE_FAULTS: readonly ServiceFault[] = [
  {
    id: 'process',
    what: 'the leader crashes',
    createCommand: () => ({ do: 'crash', node: 'leader' }),
  },
  {
    id: 'machine',
    what: 'the leader’s machine loses power',
    createCommand: () => ({ do: 'crash', node: 'leader', how: 'power' }),
  },
  {
    id: 'cut',
    what: 'the leader is isolated',
    createCommand: () => ({ do: 'partition', groups: [['leader'], ['rest']] }),
  },
  {
    id: 'pause',
    what: 'the leader pauses for twice its session or lease duration',
    createCommand: ({ leaseMs }) => ({ do: 'pause', node: 'leader', forMs: 2 * leaseMs }),
  },
  {
    id: 'store',
    what: 'the service’s own leader (or only server) crashes',
    createCommand: ({ params }) => ({
      do: 'crash',
      node: params['replicas'] === undefined ? 's1' : 'store-leader',
    }),
  },
];

/**
 * Creates a scenario that applies a fault to a coordination service. If `careful` is set, the
 * clients follow the recommendations in the service's documentation.
 */
export function createOutageScenario(
  service: CoordinationServiceDefaults,
  outage: ServiceFault,
  careful: boolean,
): Scenario {
  const { algorithm } = service;
  const params = { ...service.params, careful };
  const fault: Command = { atMs: [FROM_MS, TO_MS], ...outage.createCommand(service) };
  return { v: 2, algorithm, nodes: 3, params, commands: [fault], untilMs: UNTIL_MS };
}

/** The maximum times over all seeds, in milliseconds. */
export type OutageImpact = Pick<Totals, 'outageMs' | 'twoActiveLeadersMs'>;

/** Measures the worst effect of a fault over several seeds. */
export function measureOutageImpact(
  scenario: Scenario,
  algorithm: Algorithm,
  runs: number,
): OutageImpact {
  const job = { scenario, firstSeed: 1, runs, election: 'first' } as const;
  const { rows } = runScenarioBatch(job, algorithm);
  return {
    outageMs: Math.max(...rows.map(({ afterFault }) => afterFault!.outageMs)),
    twoActiveLeadersMs: Math.max(...rows.map(({ afterFault }) => afterFault!.twoActiveLeadersMs)),
  };
}

/** The number of runs per table cell. */
const RUNS = 10;
/** Shorter outages are just message latency, and are not reported. */
const MIN_NOTICEABLE_MS = 200;

const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`;

/**
 * Formats the duration of an outage. No number is given for an outage that lasts until the end of
 * the run.
 */
function formatDuration(ms: number): string {
  return ms > UNTIL_MS - TO_MS - 2 * FROM_MS
    ? 'until the fault is repaired'
    : `for ${formatSeconds(ms)}`;
}

function formatImpact({ outageMs, twoActiveLeadersMs }: OutageImpact): string {
  const none = outageMs < MIN_NOTICEABLE_MS ? [] : [`no leader ${formatDuration(outageMs)}`];
  const two =
    twoActiveLeadersMs < MIN_NOTICEABLE_MS
      ? []
      : [`split brain ${formatDuration(twoActiveLeadersMs)}`];
  return [...none, ...two].join(', ') || 'no effect';
}

/**
 * Formats one cell of the outage table. Shows a second result if clients that follow the service's
 * recommendations fare differently.
 */
export function formatOutageTableCell(
  service: CoordinationServiceDefaults,
  outage: ServiceFault,
  algorithm: Algorithm,
): string {
  const [byDefault = '', careful = ''] = [false, true].map((care) =>
    formatImpact(measureOutageImpact(createOutageScenario(service, outage, care), algorithm, RUNS)),
  );
  return byDefault === careful ? byDefault : `${byDefault}; careful: ${careful}`;
}
