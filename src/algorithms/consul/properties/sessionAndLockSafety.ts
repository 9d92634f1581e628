/**
 * Properties of Consul servers: consistent databases (K1), no early session expiry (K2), the
 * lock-delay (K3) and increasing fencing tokens (K4).
 */
import type { ConsulServerState } from '../protocol/types';
import type { NodeId, LayerState, Step, Micros } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION_TEXT,
  describeDiskLoss,
  isStartOrRestart,
  getLocalTimeUs,
  getConsulParams,
  getSentMessages,
  getConsulServerTransition,
} from './stateAccessors';

export const consistentDatabasesProperty: Property = {
  id: 'K1',
  kind: 'MUST',
  claim: 'Servers that have applied the same number of log entries hold the same data.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskLoss,
  source: 'consul agent/consul/fsm: one deterministic state machine',
  start: () => {
    const databases = createRewindableMap<number, string>();
    return createStatefulChecker([databases], {
      see: (step) => {
        const transition = getConsulServerTransition(step);
        if (transition === null || transition.before.applied === transition.after.applied)
          return null;
        const { applied, database } = transition.after;
        if (applied === 0) return null;
        const text = JSON.stringify(database);
        const known = databases.get(applied);
        if (known === undefined) databases.set(applied, text);
        if (known === undefined || known === text) return null;
        const why = formatClause`${transition.node}’s database after ${applied} entries differs from the one previously seen at that point`;
        return createViolation(step, why, [transition.node]);
      },
    });
  },
};

/**
 * Tracks the local time at which a server made a decision. A disk write can delay the decision's
 * effects to a later step, so the time of that step cannot be used.
 */
function createDecisionTimeTracker(): {
  readonly began: RewindableMap<NodeId, Micros>;
  readonly decidedAt: (step: Step, node: NodeId) => Micros;
} {
  const began = createRewindableMap<NodeId, Micros>();
  const decidedAt = (step: Step, node: NodeId): Micros => {
    const now = getLocalTimeUs(step, node);
    if (step.event.kind === 'written') return began.get(node) ?? now;
    if (step.effects.some((effect) => effect.do === 'persist')) began.set(node, now);
    return now;
  };
  return { began, decidedAt };
}

const findSessionTimer = ({ timers }: ConsulServerState, session: number) =>
  timers.find((one) => one.session === session);

export const noEarlySessionExpiryProperty: Property = {
  id: 'K2',
  kind: 'MUST',
  isInternal: true,
  claim: 'A session never expires before twice its TTL has elapsed on the server’s clock.',
  assumes: '',
  source: 'consul agent/consul/session_ttl.go: the timer is twice the TTL',
  start: () => {
    /** When each session's timer was last reset, keyed by server and session. */
    const since = createRewindableMap<string, Micros>();
    const { began, decidedAt } = createDecisionTimeTracker();
    return createStatefulChecker([since, began], {
      see: (step) => {
        const transition = getConsulServerTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const now = decidedAt(step, node);
        const recordRenewal = (session: number): void => since.set(`${node} ${session}`, now);
        if (!before.ready && after.ready) {
          for (const { session } of after.timers) recordRenewal(session);
        }
        for (const { message } of getSentMessages(step, 'SessionCreateReply'))
          recordRenewal(message.session);
        for (const { message } of getSentMessages(step, 'SessionRenewReply')) {
          if (message.done) recordRenewal(message.session);
        }
        const { timer } = step.event;
        const firedKey = timer?.name === 'session' ? timer.key : null;
        for (const { session } of before.timers.filter(({ ending }) => !ending)) {
          // Skip the session unless this timer caused it to expire, meaning that its removal is in
          // the log or already applied.
          if (firedKey !== String(session) || findSessionTimer(after, session)?.ending === false)
            continue;
          const waitedUs = now - (since.get(`${node} ${session}`) ?? now);
          if (waitedUs >= 2 * getConsulParams(step).ttlUs) continue;
          const why = formatClause`${node} invalidated session ${session} after only ${waitedUs / 1000} ms`;
          return createViolation(step, why, [node]);
        }
        return null;
      },
    });
  },
};

function getRaftLogLength(states: readonly LayerState[] | null | undefined): number {
  const stable = states?.[1]?.stable as { readonly log: { readonly length: number } } | undefined;
  return stable?.log.length ?? 0;
}

/** True if this step removed the session that held the lock and left the lock free. */
function losesLock({
  before,
  after,
}: {
  before: ConsulServerState;
  after: ConsulServerState;
}): boolean {
  const held = before.database.key?.session ?? null;
  if (held === null || (after.database.key?.session ?? null) !== null) return false;
  return !after.database.sessions.some(({ session }) => session === held);
}

export const lockDelayProperty: Property = {
  id: 'K3',
  kind: 'MUST',
  isInternal: true,
  claim:
    'After the lock holder’s session is invalidated, no candidate can acquire the lock until the lock-delay has passed.',
  assumes: '',
  source:
    'consul agent/consul/kvs_endpoint.go: the lock-delay is checked before the request is logged',
  start: () => {
    /** When each server learned that the lock holder's session had ended. */
    const lostAt = createRewindableMap<NodeId, Micros>();
    const { began, decidedAt } = createDecisionTimeTracker();
    return createStatefulChecker([lostAt, began], {
      see: (step: Step) => {
        const transition = getConsulServerTransition(step);
        if (transition === null) return null;
        const { node, after } = transition;
        const now = decidedAt(step, node);
        if (isStartOrRestart(step)) lostAt.delete(node);
        const since = lostAt.get(node);
        if (losesLock(transition)) lostAt.set(node, now);
        else if ((after.database.key?.session ?? null) !== null) lostAt.delete(node);
        if (step.event.kind !== 'deliver' || step.message?.type !== 'Acquire') return null;
        if (getRaftLogLength(step.within?.after) <= getRaftLogLength(step.within?.before))
          return null;
        const { lockDelayUs } = getConsulParams(step);
        if (since === undefined || now - since >= lockDelayUs) return null;
        const why = formatClause`${node} accepted an Acquire from ${step.from ?? ''} only ${(now - since) / 1000} ms into the lock-delay`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

export const increasingFencingTokenProperty: Property = {
  id: 'K4',
  kind: 'MUST',
  claim: 'Each new lock holder gets a higher fencing token than the previous holder.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskLoss,
  source: 'consul agent/consul/state/kvs.go: kvsLockTxn',
  start: () => {
    const sessionOf = createRewindableMap<number, number>();
    /**
     * Stores the newest fencing token under the key `newest`, and the index at which its lock was
     * acquired under `at`.
     */
    const tokens = createRewindableMap<string, number>();
    return createStatefulChecker([sessionOf, tokens], {
      see: (step) => {
        const transition = getConsulServerTransition(step);
        if (transition === null) return null;
        const isDelete = getConsulParams(step).behavior === 'delete';
        for (const { to, message } of getSentMessages(step, 'AcquireReply')) {
          if (!message.done) continue;
          const { session, lockIndex, lockedAt } = message;
          const token = isDelete ? lockedAt : lockIndex;
          const first = sessionOf.get(token);
          if (first === undefined) sessionOf.set(token, session);
          const nodes = [transition.node, to];
          if (first !== undefined && first !== session) {
            const why = formatClause`token ${token} was issued to both session ${first} and session ${session}`;
            return createViolation(step, why, nodes);
          }
          const newest = tokens.get('newest') ?? 0;
          const newestAt = tokens.get('at') ?? 0;
          if (lockedAt > newestAt && token <= newest) {
            return createViolation(step, `token ${token} was issued after token ${newest}`, nodes);
          }
          if (lockedAt <= newestAt) continue;
          tokens.set('newest', token);
          tokens.set('at', lockedAt);
        }
        return null;
      },
    });
  },
};
