/**
 * A user runs one operation at a time against the presumed leader and follows redirects. After a
 * timeout it gives up and sends its next operation to the next server. It never retries a write, so
 * the outcome of a timed-out write is unknown.
 */
import type { Context, NodeEnv, NodeId, WithWorkloadParams } from '../../../engine/protocol';
import { appendToList, emptyList } from '../../../lib/collections/persistentList';
import { defineLayer } from '../../../sdk/defineLayer';
import { SERVER_MESSAGES, USER_MESSAGES } from './messages';
import type { Messages, Params, UserState } from './types';

type UserContext = Context<Messages, 'opDue' | 'opWait', WithWorkloadParams<Params>>;

/** After this many redirects, the user waits for the operation to time out. */
export const MAX_REDIRECTS = 3;

function onStart(s: UserState, ctx: UserContext): void {
  ctx.becomes('opUser', 'register.begins');
  const index = ctx.all.indexOf(ctx.self);
  s.guess = index;
  ctx.setTimer('opDue', Math.floor((ctx.params.workload.everyUs * (index + 1)) / ctx.all.length));
}

function listServers(ctx: UserContext): readonly NodeId[] {
  return ctx.of(ctx.params.workload.servers);
}

function sendRequest(s: UserState, ctx: UserContext): void {
  const { open } = s;
  const all = listServers(ctx);
  const to = all[s.guess % all.length];
  if (open === null || to === undefined) return;
  const { op, kind, value } = open;
  ctx.send(to, kind === 'write' ? { type: 'Write', op, value } : { type: 'Read', op });
}

function onOperationDue(s: UserState, ctx: UserContext): void {
  const { everyUs, waitUs, readsInThousand, reads } = ctx.params.workload;
  ctx.setTimer('opDue', everyUs);
  if (!ctx.given('RU1', s.open === null, { pending: s.open?.kind ?? null })) return;
  const isRead = ctx.random.between(1, 1000) <= readsInThousand;
  const kind = isRead ? 'read' : 'write';
  if (!ctx.when('RU1', !isRead, { kind })) ctx.rule('RU2');
  let value = 0;
  if (!isRead) {
    // Every written value is unique, so a read identifies the write that it observed.
    value = s.stable.made * ctx.all.length + ctx.all.indexOf(ctx.self) + 1;
    s.stable.made += 1;
  }
  // In the `local` read mode, each user reads from a fixed server, whether or not that server is
  // the leader.
  if (isRead && reads === 'local') s.guess = ctx.all.indexOf(ctx.self);
  s.stable.op += 1;
  s.open = { op: s.stable.op, kind, value, from: ctx.now, hops: 0 };
  ctx.setTimer('opWait', waitUs);
  ctx.persist();
  sendRequest(s, ctx);
}

/** Ends the pending operation. `value` is null if it timed out. */
function finishOperation(s: UserState, value: number | null, ctx: UserContext): void {
  const { open } = s;
  if (open === null) return;
  ctx.cancelTimer('opWait');
  s.open = null;
  s.hasLastFailed = value === null;
  const { kind, from } = open;
  const seen = {
    kind,
    value: value ?? open.value,
    from,
    to: value === null ? null : ctx.now,
  };
  if (value !== null || kind === 'write') s.seen = appendToList(s.seen, seen);
}

function onWriteReply(s: UserState, m: Messages['WriteReply'], ctx: UserContext): void {
  const { open } = s;
  const isAwaited = open?.op === m.op && open.kind === 'write';
  ctx.when('RU3', isAwaited, { op: m.op, pending: open?.op ?? null });
  if (isAwaited) finishOperation(s, open.value, ctx);
}

function onReadReply(s: UserState, m: Messages['ReadReply'], ctx: UserContext): void {
  const { open } = s;
  const isAwaited = open?.op === m.op && open.kind === 'read';
  if (ctx.when('RU3', isAwaited, { op: m.op, pending: open?.op ?? null }))
    finishOperation(s, m.value, ctx);
}

function onRedirect(s: UserState, m: Messages['Redirect'], ctx: UserContext): void {
  const { open } = s;
  const isAwaited = open?.op === m.op;
  if (!ctx.given('RU4', isAwaited, { op: m.op, pending: open?.op ?? null }) || !isAwaited) return;
  if (!ctx.given('RU4', m.leader !== null, { leader: m.leader }) || m.leader === null) return;
  if (!ctx.when('RU4', open.hops < MAX_REDIRECTS, { hops: open.hops })) return;
  s.guess = Math.max(0, listServers(ctx).indexOf(m.leader));
  s.open = { ...open, hops: open.hops + 1 };
  sendRequest(s, ctx);
}

function onOperationTimeout(s: UserState, ctx: UserContext): void {
  ctx.when('RU5', s.open !== null, { pending: s.open?.kind ?? null });
  if (s.open === null) return;
  s.failed += 1;
  s.vainUs += ctx.now - s.open.from;
  s.guess += 1;
  finishOperation(s, null, ctx);
}

export const user = defineLayer({
  manualStatus: true,
  ordered: true,
  history: ['seen', 'vainUs', 'failed'],
  messages: USER_MESSAGES,
  sends: { Write: SERVER_MESSAGES.Write, Read: SERVER_MESSAGES.Read },
  initialState: (_env: NodeEnv<WithWorkloadParams<Params>>): UserState => ({
    stable: { made: 0, op: 0 },
    open: null,
    guess: 0,
    seen: emptyList(),
    vainUs: 0,
    failed: 0,
    hasLastFailed: false,
  }),
  onStart,
  onMessage: { WriteReply: onWriteReply, ReadReply: onReadReply, Redirect: onRedirect },
  onTimer: { opDue: onOperationDue, opWait: onOperationTimeout },
});
