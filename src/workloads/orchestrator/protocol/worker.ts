/**
 * Worker and API server handlers. In each round a worker health-checks its API servers, and the
 * leader also checks the other workers. Nodes that do not reply in time are restarted. Only the
 * election detects a failed leader.
 */
import type { LeaderBeliefChange, NodeId, ProtocolLayer } from '../../../engine/protocol';
import type { WithWorkloadParams } from '../../types';
import type {
  ApiContext,
  ApiState,
  Check,
  CheckMessages,
  CheckReply,
  Order,
  OrchestratorParams,
  WorkerContext,
  WorkerMessageContext,
  WorkerState,
  WorkerTimer,
} from './types';

const MESSAGE_FIELDS = {
  Check: { round: 'int' },
  CheckReply: { round: 'int' },
  Order: { serve: 'bool' },
  Switch: { serve: 'bool' },
} as const;

/** Returns the API servers that a worker monitors. Servers are assigned round-robin. */
export function listAssignedApis(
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

function startHealthChecks(_s: WorkerState, ctx: WorkerContext): void {
  ctx.setTimer('checkRound', ctx.params.workload.pingEveryUs);
}

function onLeads(s: WorkerState, { mine }: LeaderBeliefChange): void {
  s.mine = mine;
}

function onCheckRound(s: WorkerState, ctx: WorkerContext): void {
  const { workers, pingEveryUs, pingWaitUs } = ctx.params.workload;
  const apis = listAssignedApis(ctx.self, ctx.all, ctx.of('api'), workers);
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
 * The leader orders all workers to keep serving. A faulty leader orders them to stop, and they do
 * not validate the order.
 */
function sendOrder(s: WorkerState, ctx: WorkerContext): void {
  const { wrong } = ctx.params.workload;
  if (!ctx.when('OR5', wrong !== null, { wrong })) return;
  const serve = ctx.all.indexOf(ctx.self) + 1 !== wrong;
  ctx.broadcast({ type: 'Order', serve });
  forwardOrder(s, { serve }, ctx);
}

function forwardOrder(_s: WorkerState, { serve }: Order, ctx: WorkerContext): void {
  const { workers } = ctx.params.workload;
  const apis = listAssignedApis(ctx.self, ctx.all, ctx.of('api'), workers);
  if (!ctx.when('OR6', apis.length > 0, { apis })) return;
  for (const node of apis) ctx.send(node, { type: 'Switch', serve });
}

function onCheck(_s: WorkerState, { round }: Check, ctx: WorkerMessageContext): void {
  ctx.rule('OR3');
  ctx.reply({ type: 'CheckReply', round });
}

function onCheckReply(s: WorkerState, { round }: CheckReply, ctx: WorkerMessageContext): void {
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

export const workerLayer: ProtocolLayer<
  WorkerState,
  Omit<CheckMessages, 'Switch'>,
  WorkerTimer,
  WithWorkloadParams<OrchestratorParams>
> = {
  plain: true,
  messages: {
    Check: MESSAGE_FIELDS.Check,
    CheckReply: MESSAGE_FIELDS.CheckReply,
    Order: MESSAGE_FIELDS.Order,
  },
  timers: ['checkRound', 'checkWait'],
  suspect: '',
  init: () => ({ stable: {}, mine: false, round: 0, asked: [], mending: [] }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: startHealthChecks,
  onRestart: startHealthChecks,
  onLeads,
  on: { Check: onCheck, CheckReply: onCheckReply, Order: forwardOrder },
  sends: { Switch: MESSAGE_FIELDS.Switch },
  timeouts: { checkRound: onCheckRound, checkWait: onCheckTimeout },
};

function onApiCheck(s: ApiState, { round }: Check, ctx: ApiContext): void {
  ctx.rule('OA1');
  s.checks += 1;
  ctx.reply({ type: 'CheckReply', round });
}

function onSwitch(s: ApiState, { serve }: Order, ctx: ApiContext): void {
  if (!ctx.when('OA2', s.serves !== serve, { serves: s.serves })) return;
  s.serves = serve;
  ctx.becomes(
    serve ? 'inService' : 'switchedOff',
    serve ? 'orchestrator.serves' : 'orchestrator.told',
  );
}

/** An API server answers health checks and can be ordered to stop or resume serving. */
export const apiServerLayer: ProtocolLayer<
  ApiState,
  Pick<CheckMessages, 'Check' | 'Switch'>,
  never,
  WithWorkloadParams<OrchestratorParams>
> = {
  plain: true,
  messages: { Check: MESSAGE_FIELDS.Check, Switch: MESSAGE_FIELDS.Switch },
  sends: { CheckReply: MESSAGE_FIELDS.CheckReply },
  timers: [],
  suspect: '',
  init: () => ({ stable: {}, checks: 0, serves: true }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: (_, ctx) => ctx.becomes('inService', 'orchestrator.serves'),
  onRestart: (_, ctx) => ctx.becomes('inService', 'orchestrator.serves'),
  on: { Check: onApiCheck, Switch: onSwitch },
  timeouts: {},
};
