/**
 * Worker and API server handlers. In each round a worker health-checks its API servers, and the
 * leader also checks the other workers. Nodes that do not reply in time are restarted. Only the
 * election detects a failed leader.
 */
import type {
  LeaderBeliefChange,
  NodeId,
  ProtocolLayer,
  WithWorkloadParams,
} from '../../../engine/protocol';
import type {
  ApiServerHandlerContext,
  MonitoredApiServerState,
  HealthCheckRequest,
  OrchestratorMessages,
  HealthCheckReply,
  ServeOrStopCommand,
  OrchestratorParams,
  OrchestratorWorkerContext,
  OrchestratorWorkerMessageContext,
  OrchestratorWorkerState,
  OrchestratorWorkerTimerName,
} from './types';

const MESSAGE_FIELDS = {
  Check: { round: 'int' },
  CheckReply: { round: 'int' },
  Order: { serve: 'bool' },
  Switch: { serve: 'bool' },
} as const;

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
function isSupervisor(s: OrchestratorWorkerState, ctx: OrchestratorWorkerContext): boolean {
  return ctx.params.workload.elect ? s.mine : ctx.all[0] === ctx.self;
}

function startHealthChecks(_s: OrchestratorWorkerState, ctx: OrchestratorWorkerContext): void {
  ctx.setTimer('checkRound', ctx.params.workload.pingEveryUs);
}

function onLeads(s: OrchestratorWorkerState, { mine }: LeaderBeliefChange): void {
  s.mine = mine;
}

function onCheckRound(s: OrchestratorWorkerState, ctx: OrchestratorWorkerContext): void {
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
function sendOrder(s: OrchestratorWorkerState, ctx: OrchestratorWorkerContext): void {
  const { wrong } = ctx.params.workload;
  if (!ctx.when('OR5', wrong !== null, { wrong })) return;
  const serve = ctx.all.indexOf(ctx.self) + 1 !== wrong;
  ctx.broadcast({ type: 'Order', serve });
  forwardOrder(s, { serve }, ctx);
}

function forwardOrder(
  _s: OrchestratorWorkerState,
  { serve }: ServeOrStopCommand,
  ctx: OrchestratorWorkerContext,
): void {
  const { workers } = ctx.params.workload;
  const apis = listAssignedApiServers(ctx.self, ctx.all, ctx.of('api'), workers);
  if (!ctx.when('OR6', apis.length > 0, { apis })) return;
  for (const node of apis) ctx.send(node, { type: 'Switch', serve });
}

function onCheck(
  _s: OrchestratorWorkerState,
  { round }: HealthCheckRequest,
  ctx: OrchestratorWorkerMessageContext,
): void {
  ctx.rule('OR3');
  ctx.reply({ type: 'CheckReply', round });
}

function onCheckReply(
  s: OrchestratorWorkerState,
  { round }: HealthCheckReply,
  ctx: OrchestratorWorkerMessageContext,
): void {
  s.mending = s.mending.filter((node) => node !== ctx.from);
  if (round !== s.round) return;
  s.asked = s.asked.filter((node) => node !== ctx.from);
}

/**
 * Restarts every node that has not replied. Restarting a node that is actually up has no effect.
 */
function onCheckTimeout(s: OrchestratorWorkerState, ctx: OrchestratorWorkerContext): void {
  const silent = s.asked.filter((node) => isSupervisor(s, ctx) || !ctx.peers.includes(node));
  if (!ctx.when('OR4', silent.length > 0, { silent })) return;
  s.mending = silent;
  for (const node of silent) ctx.spawn(node, ctx.params.workload.spawnUs);
}

export const orchestratorWorkerLayer: ProtocolLayer<
  OrchestratorWorkerState,
  Omit<OrchestratorMessages, 'Switch'>,
  OrchestratorWorkerTimerName,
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

function onApiCheck(
  s: MonitoredApiServerState,
  { round }: HealthCheckRequest,
  ctx: ApiServerHandlerContext,
): void {
  ctx.rule('OA1');
  s.checks += 1;
  ctx.reply({ type: 'CheckReply', round });
}

function onSwitch(
  s: MonitoredApiServerState,
  { serve }: ServeOrStopCommand,
  ctx: ApiServerHandlerContext,
): void {
  if (!ctx.when('OA2', s.serves !== serve, { serves: s.serves })) return;
  s.serves = serve;
  ctx.becomes(
    serve ? 'inService' : 'switchedOff',
    serve ? 'orchestrator.serves' : 'orchestrator.told',
  );
}

/** An API server answers health checks and can be ordered to stop or resume serving. */
export const monitoredApiServerLayer: ProtocolLayer<
  MonitoredApiServerState,
  Pick<OrchestratorMessages, 'Check' | 'Switch'>,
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
