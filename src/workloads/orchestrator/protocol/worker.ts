/**
 * In each round a worker sends a health check to its API servers, and the leader also checks the other workers.
 * Nodes that do not reply in time are restarted. Only the election detects a failed leader.
 */
import type {
  Context,
  LeaderBeliefChange,
  MessageContext,
  NodeEnv,
  NodeId,
  WithWorkloadParams,
} from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { API_SERVER_MESSAGES, WORKER_MESSAGES } from './messages';
import type { Messages, Params, WorkerState } from './types';

type Timer = 'checkRound' | 'checkWait';
type WorkerContext = Context<Messages, Timer, WithWorkloadParams<Params>>;
type WorkerMessageContext = MessageContext<Messages, Timer, WithWorkloadParams<Params>>;

/** Returns the API servers that a worker monitors. Servers are assigned round-robin. */
export function listAssignedApiServers(
  self: NodeId,
  all: readonly NodeId[],
  apis: readonly NodeId[],
  workers: number | null,
): readonly NodeId[] {
  const count = Math.min(all.length, workers ?? all.length);
  const place = all.indexOf(self);
  return place < count ? apis.filter((_, at) => at % count === place) : [];
}

/**
 * True if this worker monitors the other workers: the leader or, with elections off, always the
 * first worker.
 */
function isSupervisor(s: WorkerState, ctx: WorkerContext): boolean {
  return ctx.params.workload.elect ? s.mine : ctx.all[0] === ctx.self;
}

function onStart(_s: WorkerState, ctx: WorkerContext): void {
  ctx.setTimer('checkRound', ctx.params.workload.pingEveryUs);
}

function onLeads(s: WorkerState, { mine }: LeaderBeliefChange): void {
  s.mine = mine;
}

function onCheckRound(s: WorkerState, ctx: WorkerContext): void {
  const { workers, pingEveryUs, pingWaitUs } = ctx.params.workload;
  const apis = listAssignedApiServers(ctx.self, ctx.all, ctx.of('api'), workers);
  const supervises = isSupervisor(s, ctx);
  const asked = supervises ? [...apis, ...ctx.peers] : apis;
  s.round += 1;
  s.asked = asked;
  ctx.setTimer('checkRound', pingEveryUs);
  if (ctx.given('OR5', supervises, { supervises })) sendOrder(s, ctx);
  if (ctx.given('OR1', !supervises, { supervises })) ctx.when('OR1', apis.length > 0, { apis });
  if (ctx.given('OR2', supervises, { supervises })) ctx.when('OR2', asked.length > 0, { asked });
  if (asked.length === 0) return;
  ctx.setTimer('checkWait', pingWaitUs);
  for (const node of asked) ctx.send(node, { type: 'Check', round: s.round });
}

/**
 * The leader tells all workers to keep serving. A faulty leader tells them to stop, and they obey
 * without checking.
 */
function sendOrder(s: WorkerState, ctx: WorkerContext): void {
  const { wrong } = ctx.params.workload;
  if (!ctx.when('OR5', wrong !== null, { wrong })) return;
  const serve = ctx.all.indexOf(ctx.self) + 1 !== wrong;
  ctx.broadcast({ type: 'Order', serve });
  forwardOrder(s, { serve }, ctx);
}

function forwardOrder(_s: WorkerState, { serve }: Messages['Order'], ctx: WorkerContext): void {
  const { workers } = ctx.params.workload;
  const apis = listAssignedApiServers(ctx.self, ctx.all, ctx.of('api'), workers);
  if (!ctx.when('OR6', apis.length > 0, { apis })) return;
  for (const node of apis) ctx.send(node, { type: 'Switch', serve });
}

function onCheck(_s: WorkerState, { round }: Messages['Check'], ctx: WorkerMessageContext): void {
  ctx.rule('OR3');
  ctx.reply({ type: 'CheckReply', round });
}

function onCheckReply(
  s: WorkerState,
  { round }: Messages['CheckReply'],
  ctx: WorkerMessageContext,
): void {
  s.mending = s.mending.filter((node) => node !== ctx.from);
  if (round !== s.round) return;
  s.asked = s.asked.filter((node) => node !== ctx.from);
}

/**
 * Restarts every node that has not replied. Restarting a node that is actually up has no effect.
 */
function onCheckTimeout(s: WorkerState, ctx: WorkerContext): void {
  const silent = s.asked.filter((node) => isSupervisor(s, ctx) || !ctx.peers.includes(node));
  if (!ctx.when('OR4', silent.length > 0, { silent })) return;
  s.mending = silent;
  for (const node of silent) ctx.spawn(node, ctx.params.workload.spawnUs);
}

export const worker = defineLayer({
  manualStatus: true,
  messages: WORKER_MESSAGES,
  sends: { Switch: API_SERVER_MESSAGES.Switch },
  initialState: (_env: NodeEnv<WithWorkloadParams<Params>>): WorkerState => ({
    stable: {},
    mine: false,
    round: 0,
    asked: [],
    mending: [],
  }),
  onStart,
  onLeads,
  onMessage: { Check: onCheck, CheckReply: onCheckReply, Order: forwardOrder },
  onTimer: { checkRound: onCheckRound, checkWait: onCheckTimeout },
});
