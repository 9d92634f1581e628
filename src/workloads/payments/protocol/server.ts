/**
 * A payment server accepts an order if it believes it is the leader, or if elections are off. It
 * looks up the invoice, processes it, charges it and marks it paid. Leadership is checked only when
 * the order is accepted, not again before the charge; that gap is the point of the workload
 * (Kleppmann 2016).
 */
import type {
  Context,
  LeaderBeliefChange,
  MessageContext,
  NodeEnv,
  WithWorkloadParams,
} from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { recordConditionForRules } from '../../../sdk/ruleConditionHelpers';
import { BANK_MESSAGES, CUSTOMER_MESSAGES, DATABASE_MESSAGES, SERVER_MESSAGES } from './messages';
import type { Job, JobStage, Messages, Params, ServerState } from './types';

type Timer = 'work' | 'patience';
type ServerContext = Context<Messages, Timer, WithWorkloadParams<Params>>;
type ServerMessageContext = MessageContext<Messages, Timer, WithWorkloadParams<Params>>;

/**
 * Returns the payment job for this invoice if it is at the given stage. Also records the result, so
 * that the UI can show why each of `rules` did or did not apply.
 */
function findJob(
  s: ServerState,
  invoice: number,
  stage: JobStage,
  rules: readonly string[],
  ctx: ServerContext,
): Job | undefined {
  const job = s.jobs.find((one) => one.invoice === invoice);
  return recordConditionForRules(ctx, rules, job?.stage === stage, { stage: job?.stage ?? null })
    ? job
    : undefined;
}

/** Moves a job to a stage that awaits a reply, and starts the reply timeout. */
function advanceJob(s: ServerState, job: Job, stage: JobStage, ctx: ServerContext): void {
  s.jobs = s.jobs.map((one) => (one === job ? { ...job, stage } : one));
  ctx.setTimer('patience', ctx.params.workload.patienceUs, String(job.invoice));
}

function removeJob(s: ServerState, invoice: number, ctx: ServerContext): void {
  s.jobs = s.jobs.filter((job) => job.invoice !== invoice);
  ctx.cancelTimer('patience', String(invoice));
}

function onLeads(s: ServerState, { mine, token }: LeaderBeliefChange): void {
  s.mine = mine;
  s.token = mine ? token : null;
}

function onOrder(s: ServerState, { invoice }: Messages['Order'], ctx: ServerMessageContext): void {
  const { elect } = ctx.params.workload;
  if (!ctx.given('PY1', !elect || s.mine, { elect, mine: s.mine, token: s.token })) return;
  const running = s.jobs.find((job) => job.invoice === invoice);
  if (!ctx.when('PY1', running === undefined, running && { stage: running.stage })) return;
  const job: Job = { invoice, customer: ctx.from, stage: 'lookup', token: s.token };
  s.jobs = [...s.jobs, job];
  ctx.setTimer('patience', ctx.params.workload.patienceUs, String(invoice));
  for (const database of ctx.of('database')) ctx.send(database, { type: 'Lookup', invoice });
}

function onLookupReply(s: ServerState, m: Messages['LookupReply'], ctx: ServerContext): void {
  const job = findJob(s, m.invoice, 'lookup', ['PY2'], ctx);
  if (job === undefined) return;
  if (ctx.when('PY2', m.paid)) {
    removeJob(s, m.invoice, ctx);
    ctx.send(job.customer, { type: 'Paid', invoice: m.invoice });
    return;
  }
  ctx.rule('PY3');
  s.jobs = s.jobs.map((one) => (one === job ? { ...job, stage: 'work' } : one));
  ctx.cancelTimer('patience', String(m.invoice));
  ctx.setTimer('work', ctx.params.workload.workUs, String(m.invoice));
}

/** Processing is complete, so the server sends the charge without rechecking its leadership. */
function onWorkDone(s: ServerState, ctx: ServerContext, key: string): void {
  const job = findJob(s, Number(key), 'work', ['PY4'], ctx);
  if (job === undefined) return;
  ctx.rule('PY4');
  advanceJob(s, job, 'charge', ctx);
  const { invoice, token } = job;
  const { idempotency } = ctx.params.workload;
  for (const bank of ctx.of('bank')) {
    ctx.send(bank, { type: 'Charge', invoice, token, key: idempotency ? invoice : null });
  }
}

function onChargeReply(s: ServerState, m: Messages['ChargeReply'], ctx: ServerContext): void {
  const job = findJob(s, m.invoice, 'charge', ['PY5', 'PY6'], ctx);
  if (job === undefined) return;
  if (ctx.when('PY6', !m.done)) removeJob(s, m.invoice, ctx);
  if (!ctx.when('PY5', m.done)) return;
  advanceJob(s, job, 'mark', ctx);
  const { invoice, token } = job;
  for (const database of ctx.of('database')) ctx.send(database, { type: 'Mark', invoice, token });
}

function onMarkReply(s: ServerState, m: Messages['MarkReply'], ctx: ServerContext): void {
  const job = findJob(s, m.invoice, 'mark', ['PY6', 'PY7'], ctx);
  if (job === undefined) return;
  removeJob(s, m.invoice, ctx);
  ctx.when('PY6', !m.done);
  if (!ctx.when('PY7', m.done)) return;
  ctx.send(job.customer, { type: 'Paid', invoice: m.invoice });
}

/**
 * No reply arrived, so the outcome is unknown. The server drops the job, and the customer will
 * retry.
 */
function onReplyTimeout(s: ServerState, ctx: ServerContext, key: string): void {
  ctx.rule('PY8');
  s.jobs = s.jobs.filter((job) => job.invoice !== Number(key));
}

export const server = defineLayer({
  manualStatus: true,
  messages: SERVER_MESSAGES,
  sends: { ...BANK_MESSAGES, ...DATABASE_MESSAGES, ...CUSTOMER_MESSAGES },
  initialState: (_env: NodeEnv<WithWorkloadParams<Params>>): ServerState => ({
    stable: {},
    mine: false,
    token: null,
    jobs: [],
  }),
  onLeads,
  onMessage: {
    Order: onOrder,
    LookupReply: onLookupReply,
    ChargeReply: onChargeReply,
    MarkReply: onMarkReply,
  },
  onTimer: { work: onWorkDone, patience: onReplyTimeout },
});
