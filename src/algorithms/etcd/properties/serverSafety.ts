/**
 * Properties of etcd servers: consistent databases (K1), no early lease expiry (K2), queue order
 * (K3) and guarded writes (K4).
 */
import type { EtcdLogCommand, EtcdDatabase } from '../protocol/types';
import type { RaftState } from '../../raft/protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import { getListItem } from '../../../lib/persistentList';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION_TEXT,
  describeDiskLoss,
  hasKeyWithCreateRevision,
  getFirstElectionKeyRevision,
  getLocalTimeUs,
  getSentMessages,
  getEtcdServerTransition,
} from './stateAccessors';
import type { EtcdServerState } from '../protocol/types';
import type { NodeTransition } from '../../../properties/stepAccessors';

/** Formats a database as one line for equality checks. */
function serializeDatabase({ revision, keys, leases }: EtcdDatabase): string {
  const keyTexts = keys.map(({ createRev, modRev, owner }) => `${createRev}/${modRev}/${owner}`);
  return `${revision}: ${keyTexts.join(' ')}; ${leases.map(({ lease }) => lease).join(' ')}`;
}

/** Describes an internal inconsistency of the database, or returns an empty string. */
function findDatabaseInconsistency({ keys, leases, revision }: EtcdDatabase): string {
  const orphan = keys.find(({ lease }) => !leases.some((one) => one.lease === lease));
  if (orphan !== undefined)
    return `key ${orphan.createRev} still exists after lease ${orphan.lease} was revoked`;
  const outOfOrder = keys.find((one, place) =>
    keys.slice(place + 1).some(({ createRev }) => createRev <= one.createRev),
  );
  if (outOfOrder !== undefined)
    return `a key that follows key ${outOfOrder.createRev} does not have a higher create revision`;
  const late = keys.find(({ modRev }) => modRev > revision);
  return late === undefined
    ? ''
    : `key ${late.createRev} was modified at revision ${late.modRev}, which does not exist yet`;
}

export const consistentDatabasesProperty: Property = {
  id: 'K1',
  kind: 'MUST',
  claim: 'Servers that have applied the same number of log entries hold the same data.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskLoss,
  source: 'etcd: data model; server/lease/lessor.go, Revoke',
  start: () => {
    const known = createRewindableMap<number, string>();
    return createStatefulChecker([known], {
      see: (step) => {
        const transition = getEtcdServerTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        if (after.applied === before.applied) return null;
        if (after.applied > before.applied && after.database.revision < before.database.revision) {
          const why = formatClause`${node} went back to revision ${after.database.revision}`;
          return createViolation(step, why, [node]);
        }
        const problem = findDatabaseInconsistency(after.database);
        if (problem !== '') return createViolation(step, `on ${node}, ${problem}`, [node]);
        const line = serializeDatabase(after.database);
        const first = known.get(after.applied);
        if (first === undefined) known.set(after.applied, line);
        if (first === undefined || first === line) return null;
        const why = formatClause`${node}’s database after entry ${after.applied} differs from the one previously seen at that entry`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

/** Returns the expired leases whose revocation this step proposes. */
function getExpiredLeases(step: Step, node: NodeId): readonly number[] {
  if (step.event.kind !== 'timer' || step.event.timer?.name !== 'expiry') return [];
  const { log } = (step.world.part(node, 'raft') as RaftState).stable;
  const text = getListItem(log, log.length - 1)?.command ?? null;
  const command = text === null ? null : (JSON.parse(text) as EtcdLogCommand);
  return command?.op === 'expire' ? command.leases : [];
}

export const noEarlyLeaseExpiryProperty: Property = {
  id: 'K2',
  kind: 'MUST',
  isInternal: true,
  claim: 'A lease never expires before its TTL has elapsed on the Raft leader’s clock.',
  assumes: '',
  source: 'etcd: server/lease/lessor.go',
  start: () => {
    /** The last renewal time on the server's clock, keyed by server and lease. */
    const renewed = createRewindableMap<string, Micros>();
    const recordRenewals = (
      { node, before, after }: NodeTransition<EtcdServerState>,
      step: Step,
      now: Micros,
    ): void => {
      const isNew = before.role !== 'leader' && after.role === 'leader';
      const known = before.database.leases;
      for (const { lease } of after.database.leases) {
        const isGranted = !known.some((one) => one.lease === lease);
        if (!isNew && !isGranted) continue;
        // Count the lease from when the server decided to renew it. That is earlier than now if the
        // step waited for a disk write.
        const decided = after.expiries.find((one) => one.lease === lease)?.fromUs ?? now;
        const isLate = step.event.kind === 'written';
        renewed.set(`${node} ${lease}`, isLate ? Math.min(decided, now) : now);
      }
      for (const { message } of getSentMessages(step, 'LeaseKeepAliveReply')) {
        if (message.ttl > 0) renewed.set(`${node} ${message.lease}`, now);
      }
    };
    return createStatefulChecker([renewed], {
      see: (step) => {
        const transition = getEtcdServerTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const now = getLocalTimeUs(step, node);
        const expired = before.role === 'leader' ? getExpiredLeases(step, node) : [];
        for (const lease of expired) {
          const held = [...before.database.leases, ...after.database.leases];
          const ttlUs = held.find((one) => one.lease === lease)?.ttlUs ?? 0;
          const fromUs = renewed.get(`${node} ${lease}`);
          // Skip the lease if an earlier step already proposed revoking it. That proposal may still
          // be the last log entry.
          const isOpen = before.expiries.find((one) => one.lease === lease)?.revoking === false;
          if (!isOpen || fromUs === undefined || now - fromUs >= ttlUs) continue;
          const why = formatClause`${node} revoked lease ${lease} only ${(now - fromUs) / 1000} ms after renewing it for ${ttlUs / 1000} ms`;
          return createViolation(step, why, [node]);
        }
        recordRenewals(transition, step, now);
        return null;
      },
    });
  },
};

export const electionQueueOrderProperty: Property = {
  id: 'K3',
  kind: 'MUST',
  claim: 'Each new leader’s key has a higher create revision than the previous leader’s key.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskLoss,
  source: 'etcd: client/v3/concurrency/election.go, Campaign',
  start: () => {
    const newest = createRewindableValue<{ readonly applied: number; readonly head: number }>({
      applied: 0,
      head: 0,
    });
    return createStatefulChecker([newest], {
      see: (step) => {
        const transition = getEtcdServerTransition(step);
        if (transition === null || transition.after.applied <= newest.now.applied) return null;
        const head = getFirstElectionKeyRevision(transition.after.database);
        const previousHead = newest.now.head;
        newest.now = { applied: transition.after.applied, head: head ?? previousHead };
        if (head === null || head >= previousHead) return null;
        return createViolation(
          step,
          `key ${head} reached the front of the queue after the newer key ${previousHead}`,
          [transition.node],
        );
      },
    });
  },
};

export const guardedWritesProperty: Property = {
  id: 'K4',
  kind: 'MUST',
  claim: 'A candidate whose key has been deleted can no longer write as the leader.',
  assumes: '',
  source: 'etcd: client/v3/concurrency/election.go, Proclaim and Resign',
  start: () =>
    createStatelessChecker((step) => {
      const transition = getEtcdServerTransition(step);
      if (transition === null) return null;
      const { node, before, after } = transition;
      for (const type of ['ProclaimReply', 'ResignReply'] as const) {
        for (const { to, message } of getSentMessages(step, type)) {
          const { done, rev } = message;
          const isKnown =
            hasKeyWithCreateRevision(before.database, rev) ||
            hasKeyWithCreateRevision(after.database, rev);
          if (!done || isKnown || rev > before.database.revision) continue;
          const why = formatClause`${node} accepted a write from ${to} although the key with create revision ${rev} had been deleted`;
          return createViolation(step, why, [node, to]);
        }
      }
      return null;
    }),
};
