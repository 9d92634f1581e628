/**
 * The API server, which stores one Lease object and updates it by compare-and-swap on its version.
 * It does not track candidates, read a clock or expire the lease.
 */
import type {
  CreateLeaseRequest,
  LeaseRecord,
  GetLeaseRequest,
  ApiServerState,
  UpdateLeaseRequest,
} from './types';
import type { ServerHandlerContext, ServerMessageContext } from './types';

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

export function createServerState(): ApiServerState {
  return { stable: { record: null, resourceVersion: 0 } };
}

export function copyServerState(s: ApiServerState): ApiServerState {
  return { stable: { ...s.stable } };
}

/** Handles both start and restart. The stored record survives a restart. */
export function onServerStart(_s: ApiServerState, ctx: ServerHandlerContext): void {
  ctx.rule('AS0');
  ctx.becomes('server', 'started');
}

export function onGetLease(
  s: ApiServerState,
  { number }: GetLeaseRequest,
  ctx: ServerMessageContext,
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
  s: ApiServerState,
  m: CreateLeaseRequest,
  ctx: ServerMessageContext,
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
  s: ApiServerState,
  m: UpdateLeaseRequest,
  ctx: ServerMessageContext,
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

function storeRecord(s: ApiServerState, m: LeaseRecord, ctx: ServerMessageContext): void {
  s.stable.record = pickLeaseRecordFields(m);
  s.stable.resourceVersion += 1;
  ctx.persist();
}
