/**
 * Measures how long the clients of each coordination service are without a leader after a fault,
 * using the real service's default settings.
 */
import type { Algorithm } from '../../../engine/protocol';
import type { Command, Deed, Scenario } from '../../../scenario/types';
import { runBatch } from '../../../lab/batch';

/** A service with its default settings. */
export interface Service {
  readonly algorithm: string;
  readonly params: NonNullable<Scenario['params']>;
  /** The session or lease duration: how long the leader may be silent. */
  readonly leaseMs: number;
  /** The behavior that the service's documentation describes. */
  readonly promise: string;
}

export const SERVICES: readonly Service[] = [
  {
    algorithm: 'etcd',
    params: { replicas: 3 },
    leaseMs: 60_000,
    promise: 'a session expires after 60 s',
  },
  {
    algorithm: 'consul',
    params: { replicas: 3 },
    leaseMs: 15_000,
    promise: 'a session expires after 15 to 30 s, followed by a 15 s lock-delay',
  },
  {
    algorithm: 'zookeeper',
    params: { replicas: 3, sessionTimeoutMs: 6000, tickMs: 2000 },
    leaseMs: 6000,
    promise: 'a session expires after 6 s',
  },
  {
    algorithm: 'kubernetes',
    params: {},
    leaseMs: 15_000,
    promise: 'a lease lasts 15 s and is polled every 2 to 4.4 s',
  },
];

/**
 * The fault time is random over a range as long as the slowest periodic activity, so that no phase
 * is favored.
 */
const FROM_MS = 60_000;
const TO_MS = 80_000;
/** Consul's client library takes five minutes to detect a partition. */
const UNTIL_MS = 480_000;

export interface Outage {
  readonly id: string;
  readonly what: string;
  readonly deed: (service: Service) => Deed;
}

export const OUTAGES: readonly Outage[] = [
  {
    id: 'process',
    what: 'the leader crashes',
    deed: () => ({ do: 'crash', node: 'leader' }),
  },
  {
    id: 'machine',
    what: 'the leader’s machine loses power',
    deed: () => ({ do: 'crash', node: 'leader', how: 'power' }),
  },
  {
    id: 'cut',
    what: 'the leader is isolated',
    deed: () => ({ do: 'partition', groups: [['leader'], ['rest']] }),
  },
  {
    id: 'pause',
    what: 'the leader pauses for twice its session or lease duration',
    deed: ({ leaseMs }) => ({ do: 'pause', node: 'leader', forMs: 2 * leaseMs }),
  },
  {
    id: 'store',
    what: 'the service’s own leader (or only server) crashes',
    deed: ({ params }) => ({
      do: 'crash',
      node: params['replicas'] === undefined ? 's1' : 'store-leader',
    }),
  },
];

/** With `careful`, the client follows the recommendations of the service's documentation. */
export function scenarioOf(service: Service, outage: Outage, careful: boolean): Scenario {
  const { algorithm } = service;
  const params = { ...service.params, careful };
  const fault: Command = { atMs: [FROM_MS, TO_MS], ...outage.deed(service) };
  return { v: 2, algorithm, nodes: 3, params, commands: [fault], untilMs: UNTIL_MS };
}

/** The maximum times over all seeds, in milliseconds. */
export interface Felt {
  readonly leaderlessMs: number;
  readonly twoMs: number;
}

/** The run's initial election is excluded from the leaderless time. */
export function measure(scenario: Scenario, algorithm: Algorithm, runs: number): Felt {
  const order = { scenario, firstSeed: 1, runs, election: 'first' } as const;
  const { rows } = runBatch(order, algorithm);
  return {
    leaderlessMs: Math.max(
      ...rows.map(({ leaderlessMs, downtimeMs }) => leaderlessMs - (downtimeMs ?? 0)),
    ),
    twoMs: Math.max(...rows.map(({ splitBrainMs }) => splitBrainMs)),
  };
}

/** The number of runs per table cell. */
const RUNS = 10;
/** Shorter outages are just message latency, and are not reported. */
const FELT_MS = 200;

const seconds = (ms: number): string => `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`;

/** An outage that lasts until the end of the run has no meaningful duration. */
function forHowLong(ms: number): string {
  return ms > UNTIL_MS - TO_MS - 2 * FROM_MS ? 'until the fault is repaired' : `for ${seconds(ms)}`;
}

function said({ leaderlessMs, twoMs }: Felt): string {
  const none = leaderlessMs < FELT_MS ? [] : [`no leader ${forHowLong(leaderlessMs)}`];
  const two = twoMs < FELT_MS ? [] : [`split brain ${forHowLong(twoMs)}`];
  return [...none, ...two].join(', ') || 'no effect';
}

/** Shows the results with and without `careful` if they differ. */
export function cellOf(service: Service, outage: Outage, algorithm: Algorithm): string {
  const [usual = '', careful = ''] = [false, true].map((care) =>
    said(measure(scenarioOf(service, outage, care), algorithm, RUNS)),
  );
  return usual === careful ? usual : `${usual}; careful: ${careful}`;
}
