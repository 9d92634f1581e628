/**
 * Register replication: which leader a server follows and which values it accepts. With quorums, a
 * server promises to reject earlier leaders. Without them, the newest value wins, regardless of its
 * writer.
 */
import type { Micros } from '../../../engine/protocol';
import type {
  ReplicateValueRequest,
  FollowLeaderRequest,
  RegisterParams,
  RegisterServerContext,
  RegisterServerMessageContext,
  RegisterServerState,
} from './types';

/**
 * True if the server may follow this leader: it has seen no newer leader, and has granted no
 * unexpired lease to a different one.
 */
function canFollow(
  s: RegisterServerState,
  token: number,
  now: Micros,
  { quorum, reads }: RegisterParams,
): boolean {
  const { promised } = s.stable;
  if (!quorum) return true;
  if (token < promised) return false;
  const isBound = s.boundUntil !== null && now < s.boundUntil;
  return token === promised || !isBound || reads !== 'lease';
}

/**
 * Promises to follow the leader that has this fencing token, if the server may. The caller must
 * persist the state.
 */
export function tryFollowLeader(
  s: RegisterServerState,
  token: number,
  ctx: RegisterServerContext,
): boolean {
  if (!canFollow(s, token, ctx.now, ctx.params.workload)) return false;
  s.stable.promised = Math.max(s.stable.promised, token);
  s.boundUntil = ctx.now + ctx.params.workload.leaseUs;
  return true;
}

export function onFollowLeaderRequest(
  s: RegisterServerState,
  m: FollowLeaderRequest,
  ctx: RegisterServerMessageContext,
): void {
  const { promised } = s.stable;
  const done = tryFollowLeader(s, m.token, ctx);
  ctx.when('RC1', done, { token: m.token, promised });
  ctx.when('RC2', !done, { token: m.token, promised });
  const { token, seq, value } = s.stable;
  if (done) ctx.persist();
  const { round, token: asked } = m;
  ctx.reply({ type: 'FollowReply', round, asked, done, token, seq, value });
}

/** True if the value that the leader sent is newer than the value that this server has stored. */
function isNewerCopy(
  s: RegisterServerState,
  { token, seq }: ReplicateValueRequest,
  quorum: boolean,
): boolean {
  const { stable } = s;
  if (quorum) return token > stable.token || (token === stable.token && seq > stable.seq);
  return seq > stable.seq || (seq === stable.seq && token > stable.token);
}

/**
 * Stores the leader's copy if it is newer than the stored value. The caller must persist the state.
 */
export function storeValueIfNewer(
  s: RegisterServerState,
  copy: ReplicateValueRequest,
  quorum: boolean,
): void {
  if (!isNewerCopy(s, copy, quorum)) return;
  const { promised } = s.stable;
  const { token, seq, value } = copy;
  s.stable = { promised, token, seq, value };
}

export function onReplicateValue(
  s: RegisterServerState,
  m: ReplicateValueRequest,
  ctx: RegisterServerMessageContext,
): void {
  const { quorum } = ctx.params.workload;
  const { promised } = s.stable;
  const isStale = quorum && m.token < promised;
  if (ctx.when('RC2', isStale, { token: m.token, promised })) {
    ctx.reply({ type: 'CopyReply', token: m.token, seq: m.seq, done: false });
  }
  if (!ctx.when('RC3', !isStale, { token: m.token, promised })) return;
  s.stable.promised = Math.max(s.stable.promised, m.token);
  storeValueIfNewer(s, m, quorum);
  ctx.persist();
  ctx.reply({ type: 'CopyReply', token: m.token, seq: m.seq, done: true });
}
