/**
 * The API server, which stores one Lease object and updates it by compare-and-swap on its version.
 * It does not track candidates, read a clock or expire the lease.
 */
import type {
  CreateLeaseRequest,
  LeaseRecord,
  GetLeaseRequest,
  KubernetesApiServerState,
  UpdateLeaseRequest,
} from './types';
import type { KubernetesServerContext, KubernetesServerMessageContext } from './types';

/** The field values sent in a reply when no record exists. */
const EMPTY_RECORD: LeaseRecord = {
  holder: null,
  leaseDuration: 0,
  acquireTime: 0,
  renewTime: 0,
  leaderTransitions: 0,
};

/** Copies only the Lease record fields, dropping any other fields of a message. */
export function pickLeaseRecordFields(source: LeaseRecord): LeaseRecord {
  const { holder, leaseDuration, acquireTime, renewTime, leaderTransitions } = source;
  return { holder, leaseDuration, acquireTime, renewTime, leaderTransitions };
}

export function createKubernetesApiServerState(): KubernetesApiServerState {
  return { stable: { record: null, resourceVersion: 0 } };
}

export function copyKubernetesApiServerState(
  s: KubernetesApiServerState,
): KubernetesApiServerState {
  return { stable: { ...s.stable } };
}

/** Handles both start and restart. The stored record survives a restart. */
export function onKubernetesApiServerStart(
  _s: KubernetesApiServerState,
  ctx: KubernetesServerContext,
): void {
  ctx.rule('AS0');
  ctx.becomes('server', 'started');
}

export function onGetLease(
  s: KubernetesApiServerState,
  { number }: GetLeaseRequest,
  ctx: KubernetesServerMessageContext,
): void {
  ctx.rule('AS1');
  const { record, resourceVersion } = s.stable;
  ctx.reply({
    type: 'GetReply',
    number,
    found: record !== null,
    resourceVersion,
    ...pickLeaseRecordFields(record ?? EMPTY_RECORD),
  });
}

export function onCreateLease(
  s: KubernetesApiServerState,
  m: CreateLeaseRequest,
  ctx: KubernetesServerMessageContext,
): void {
  const { number } = m;
  const isFree = s.stable.record === null;
  const { holder, leaderTransitions: transitions } = m;
  if (ctx.when('AS2', isFree, { holder, transitions })) storeRecord(s, m, ctx);
  else ctx.rule('AS3');
  const { resourceVersion } = s.stable;
  ctx.reply({ type: 'CreateReply', number, done: isFree, resourceVersion });
}

export function onUpdateLease(
  s: KubernetesApiServerState,
  m: UpdateLeaseRequest,
  ctx: KubernetesServerMessageContext,
): void {
  const { number, resourceVersion: read, holder, leaderTransitions: transitions } = m;
  const { record, resourceVersion: version } = s.stable;
  const isVersionCurrent = record !== null && version === read;
  if (ctx.when('AS4', isVersionCurrent, { read, version, holder, transitions }))
    storeRecord(s, m, ctx);
  else ctx.rule('AS5', { read, version });
  const { resourceVersion } = s.stable;
  ctx.reply({ type: 'UpdateReply', number, done: isVersionCurrent, resourceVersion });
}

function storeRecord(
  s: KubernetesApiServerState,
  m: LeaseRecord,
  ctx: KubernetesServerMessageContext,
): void {
  s.stable.record = pickLeaseRecordFields(m);
  s.stable.resourceVersion += 1;
  ctx.persist();
}
