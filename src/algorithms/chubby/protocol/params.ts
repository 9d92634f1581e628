/** Chubby's parameters. Durations are measured on each node's own clock. */
import type { Micros, ScenarioParams, TextbookTiming } from '../../../engine/protocol';
import type { DerivedParams, ParamDefinitions, ResolvedParams } from '../../../sdk/params';
import { SERVERS_READY } from '../../shared/serversReady';

/** Limits the clients so that replicas and clients together are at most fifty nodes. */
export const MAX_CLIENTS = 20;

export const params = {
  leaseMs: {
    isMainTimeout: true,
    default: 3000,
    label: 'Master lease',
    help: 'The master lease: how long replicas promise not to elect a different master. A restarted replica waits this long before it votes.',
    source: 'Chubby paper, section 2.1: the master lease is "a few seconds"',
  },
  renewEveryMs: {
    default: 1000,
    advanced: true,
    label: 'Lease renewal interval',
    help: 'How often the master asks the replicas to renew its lease.',
    source: 'Conclave default: one third of the lease, to tolerate two lost renewals',
  },
  backoffMs: {
    default: [100, 1000],
    min: 0,
    perNode: true,
    advanced: true,
    label: 'Election backoff',
    help: 'The random delay before a replica requests votes.',
    source: 'Conclave default: much longer than a message delay, so that split votes are rare',
  },
  driftMargin: {
    default: 0.05,
    min: 0,
    max: 0.4,
    advanced: true,
    label: 'Clock drift margin',
    help: 'The fraction by which a leaseholder shortens its own lease to allow for clock drift.',
    source:
      'Chubby paper, section 2.8, assumes bounded clock drift; the value is a Conclave default',
  },
  clients: {
    default: 2,
    min: 0,
    max: MAX_CLIENTS,
    label: 'Number of clients',
    help: 'The number of clients that compete to be the primary.',
    source: 'Conclave default: two clients that compete to be the primary',
  },
  sessionLeaseMs: {
    default: 12_000,
    label: 'Session lease',
    help: 'How long the master keeps a session alive after each extension.',
    source: 'Chubby paper, section 2.8: 12 s by default',
  },
  graceMs: {
    default: 45_000,
    label: 'Grace period',
    help: 'The grace period: how long a client in jeopardy waits for a master before it treats its session as expired.',
    source: 'Chubby paper, section 2.8: 45 s by default',
  },
  lockDelayMs: {
    default: 60_000,
    min: 0,
    label: 'Lock delay',
    help: 'How long the lock stays unavailable after its holder’s session expires.',
    source: 'Chubby paper, section 2.4: chosen by the holder, at most one minute',
  },
  serversReady: SERVERS_READY,
} as const satisfies ParamDefinitions;

const MILLION = 1_000_000;

export function deriveParams(
  { backoffUs, clients, driftMargin, serversReady, sessionLeaseUs }: ResolvedParams<typeof params>,
  given: ScenarioParams,
) {
  const marginPpm = Math.round(driftMargin * MILLION);
  return {
    backoffUs: [Math.min(...backoffUs), Math.max(...backoffUs)] as const,
    /** Without clients, the replicas' election is all there is to see. */
    serversReady: serversReady && clients > 0,
    /** The drift margin in parts per million. */
    marginPpm,
    /**
     * The longest time that the master delays a KeepAlive reply, counted from the last lease
     * extension: three quarters of the lease, after subtracting the drift margin twice (for the
     * delay and for the new lease). The reply then arrives before the old lease expires.
     */
    holdUs: Math.floor(((sessionLeaseUs / MILLION) * (MILLION - 2 * marginPpm) * 3) / 4),
    /** How long a client waits for a reply before it tries the next replica: 250 ms by default. */
    retryUs: Math.max(1000, Math.floor(sessionLeaseUs / 48)),
    // Only `scenario/versions/formerReleases.ts` turns these two off.
    keepsVoteAfterRestart: given['keepsVoteAfterRestart'] !== false,
    pausesAfterSplitVotes: given['pausesAfterSplitVotes'] !== false,
  };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;

/** Shortens a duration to the part that a leaseholder may rely on, allowing for clock drift. */
export function applyDriftMargin(us: Micros, { marginPpm }: Params): Micros {
  return Math.floor((us / MILLION) * (MILLION - marginPpm));
}

/** Unless a scenario gives its timeouts, there is one election, and the default lease outlasts it. */
export const textbookTiming: TextbookTiming = {
  params: { driftMargin: 0 },
  backgroundTimers: ['backoff', 'promise', 'wait', 'lease', 'renew'],
  timerParams: {
    leaseMs: { starts: ['promise', 'wait', 'lease'], implies: { renewEveryMs: 4 } },
    renewEveryMs: { starts: ['renew'] },
    backoffMs: { starts: ['backoff'], implies: { leaseMs: 12, renewEveryMs: 4 } },
  },
};
