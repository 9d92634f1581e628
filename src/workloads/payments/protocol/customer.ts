/**
 * A customer has one open invoice at a time. It does not know the leader, so it sends the order to
 * every server and retries until one confirms payment. Invoice numbers are unique across customers.
 */
import type { Context, NodeEnv, WithWorkloadParams } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { CUSTOMER_MESSAGES, SERVER_MESSAGES } from './messages';
import type { CustomerState, Messages, Params } from './types';

type CustomerContext = Context<Messages, 'order', WithWorkloadParams<Params>>;

/** Invoice numbers start at 1 and are interleaved among the customers. `order` and `customerIndex` count from 0. */
function getInvoiceNumber(order: number, customerIndex: number, customers: number): number {
  return order * customers + customerIndex + 1;
}

function onStart(s: CustomerState, ctx: CustomerContext): void {
  ctx.becomes('shopping', 'payments.begins');
  const index = ctx.all.indexOf(ctx.self);
  const { everyUs } = ctx.params.workload;
  // Spread the customers' first purchases evenly over one purchase interval.
  ctx.setTimer('order', Math.floor((everyUs * (index + 1)) / ctx.all.length));
}

/**
 * Sends a purchase order for a new invoice, or resends the order for an invoice that is still
 * unpaid.
 */
function onOrderDue(s: CustomerState, ctx: CustomerContext): void {
  ctx.setTimer('order', ctx.params.workload.everyUs);
  if (ctx.when('PC1', s.open === null, { open: s.open })) {
    s.open = getInvoiceNumber(s.stable.made, ctx.all.indexOf(ctx.self), ctx.all.length);
    s.stable.made += 1;
    // Persist the counter, because a reused invoice number would be confused with an earlier
    // payment.
    ctx.persist();
  } else ctx.rule('PC2');
  const { servers } = ctx.params.workload;
  for (const server of ctx.of(servers)) ctx.send(server, { type: 'Order', invoice: s.open ?? 0 });
}

function onPaid(s: CustomerState, { invoice }: Messages['Paid'], ctx: CustomerContext): void {
  if (!ctx.when('PC3', s.open === invoice, { invoice, open: s.open })) return;
  s.open = null;
  s.paid += 1;
}

export const customer = defineLayer({
  manualStatus: true,
  history: ['paid'],
  messages: CUSTOMER_MESSAGES,
  sends: { Order: SERVER_MESSAGES.Order },
  initialState: (_env: NodeEnv<WithWorkloadParams<Params>>): CustomerState => ({
    stable: { made: 0 },
    open: null,
    paid: 0,
  }),
  onStart,
  onMessage: { Paid: onPaid },
  onTimer: { order: onOrderDue },
});
