/**
 * Properties of etcd servers: consistent databases (K1), no early lease expiry (K2), queue order
 * (K3) and guarded writes (K4).
 */
import type { Micros, NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { getListItem } from '../../../lib/collections/persistentList';
import { defineProperty } from '../../../properties/defineProperty';
import { DURABLE_DISKS } from '../../../properties/raftStoreChecks';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import { findSentMessages } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { RaftState } from '../../raft/protocol/types';
import type { Command, Database, KeepAliveReply, ServerState, WriteReply } from '../protocol/types';
import { getLocalTimeUs, getServerTransition, isQueue } from './stateAccessors';

/** Formats a database as one line for equality checks. */
function serializeDatabase({ revision, keys, leases }: Database): string {
  const keyTexts = keys.map(({ createRev, modRev, owner }) => `${createRev}/${modRev}/${owner}`);
  return `${revision}: ${keyTexts.join(' ')}; ${leases.map(({ lease }) => lease).join(' ')}`;
}

/** Describes an internal inconsistency of the database, or returns an empty string. */
function findDatabaseInconsistency({ keys, leases, revision }: Database): string {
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

export const consistentDatabases = defineProperty({
  id: 'K1',
  claim: 'Servers that have applied the same number of log entries hold the same data.',
  ...DURABLE_DISKS,
  source: 'etcd: data model; server/lease/lessor.go, Revoke',
  memory: () => ({ known: createRewindableMap<number, string>() }),
  holds(step, { known }) {
    const transition = getServerTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    if (after.applied === before.applied) return true;
    if (after.applied > before.applied && after.database.revision < before.database.revision) {
      return `${formatNode(node)} went back to revision ${after.database.revision}`;
    }
    const problem = findDatabaseInconsistency(after.database);
    if (problem !== '') return `on ${node}, ${problem}`;
    const line = serializeDatabase(after.database);
    const first = known.get(after.applied);
    if (first === undefined) known.set(after.applied, line);
    if (first === undefined || first === line) return true;
    return `${formatNode(node)}’s database after entry ${after.applied} differs from the one previously seen at that entry`;
  },
});

/** Returns the expired leases whose revocation this step proposes. */
function getExpiredLeases(step: Step, node: NodeId): readonly number[] {
  if (step.event.kind !== 'timer' || step.event.timer?.name !== 'expiry') return [];
  const { log } = (step.world.part(node, 'raft') as RaftState).stable;
  const text = getListItem(log, log.length - 1)?.command ?? null;
  const command = text === null ? null : (JSON.parse(text) as Command);
  return command?.op === 'expire' ? command.leases : [];
}

function recordRenewals(
  renewed: RewindableMap<string, Micros>,
  { node, before, after }: NodeTransition<ServerState>,
  step: Step,
): void {
  const now = getLocalTimeUs(step, node);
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
  for (const { message } of findSentMessages<KeepAliveReply>(step, 'LeaseKeepAliveReply')) {
    if (message.ttl > 0) renewed.set(`${node} ${message.lease}`, now);
  }
}

export const noEarlyExpiry = defineProperty({
  id: 'K2',
  isInternal: true,
  claim: 'A lease never expires before its TTL has elapsed on the Raft leader’s clock.',
  source: 'etcd: server/lease/lessor.go',
  memory: () => ({
    /** The last renewal time on the server's clock, keyed by server and lease. */
    renewed: createRewindableMap<string, Micros>(),
  }),
  holds(step, { renewed }) {
    const transition = getServerTransition(step);
    if (transition === null) return true;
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
      return `${formatNode(node)} revoked lease ${lease} only ${formatRoundedTime((now - fromUs) / 1000, 'ms', ttlUs / 1000)} after renewing it for ${formatRoundedTime(ttlUs / 1000, 'ms', (now - fromUs) / 1000)}`;
    }
    recordRenewals(renewed, transition, step);
    return true;
  },
});

/** Returns the create revision of the first election key, or null if there is none. */
function getHeadRevision({ keys }: Database): number | null {
  return keys.find(({ key }) => key === 'leader' || key.startsWith('election/'))?.createRev ?? null;
}

export const queueOrder = defineProperty({
  id: 'K3',
  claim: 'Each new leader’s key has a higher create revision than the previous leader’s key.',
  ...DURABLE_DISKS,
  source: 'etcd: client/v3/concurrency/election.go, Campaign',
  memory: () => ({ newest: createRewindableValue({ applied: 0, head: 0 }) }),
  holds(step, { newest }) {
    const transition = getServerTransition(step);
    if (transition === null || transition.after.applied <= newest.now.applied) return true;
    const head = getHeadRevision(transition.after.database);
    const previousHead = newest.now.head;
    newest.now = { applied: transition.after.applied, head: head ?? previousHead };
    if (head === null || head >= previousHead) return true;
    return `key ${head} became the leader’s key after the newer key ${previousHead}`;
  },
});

function hasKey({ keys }: Database, rev: number): boolean {
  return keys.some(({ createRev }) => createRev === rev);
}

export const guardedWrites = defineProperty({
  id: 'K4',
  appliesTo: isQueue,
  claim: 'A candidate whose key has been deleted can no longer write as the leader.',
  source: 'etcd: client/v3/concurrency/election.go, Proclaim and Resign',
  holds(step) {
    const transition = getServerTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    for (const type of ['ProclaimReply', 'ResignReply']) {
      for (const { to, message } of findSentMessages<WriteReply>(step, type)) {
        const { done, rev } = message;
        const isKnown = hasKey(before.database, rev) || hasKey(after.database, rev);
        if (!done || isKnown || rev > before.database.revision) continue;
        const why = `${formatNode(node)} accepted a write from ${formatNode(to)} although the key with create revision ${rev} had been deleted`;
        return { why, nodes: [node, to] };
      }
    }
    return true;
  },
});
