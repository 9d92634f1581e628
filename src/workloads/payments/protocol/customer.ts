/**
 * A customer has one open invoice at a time. It does not know the leader, so it sends the order to
 * every server and retries until one confirms payment. Invoice numbers are unique across customers.
 */
import type { ProtocolLayer, WithWorkloadParams } from '../../../engine/protocol';
import { CUSTOMER_MESSAGE_SCHEMAS, PAYMENT_SERVER_MESSAGE_SCHEMAS } from './messages';
import type {
  CustomerHandlerContext,
  CustomerNodeState,
  CustomerTimerName,
  InvoicePaidNotice,
  PaymentsParams,
  CustomerMessages,
} from './types';

/** Invoice numbers start at 1 and are interleaved among the customers. `order` and `customer` count from 0. */
export function getInvoiceNumber(order: number, customer: number, customers: number): number {
  return order * customers + customer + 1;
}

function startOrdering(s: CustomerNodeState, ctx: CustomerHandlerContext): void {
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
function onOrderDue(s: CustomerNodeState, ctx: CustomerHandlerContext): void {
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

function onPaid(
  s: CustomerNodeState,
  { invoice }: InvoicePaidNotice,
  ctx: CustomerHandlerContext,
): void {
  if (!ctx.when('PC3', s.open === invoice, { invoice, open: s.open })) return;
  s.open = null;
  s.paid += 1;
}

export const customerProtocolLayer: ProtocolLayer<
  CustomerNodeState,
  CustomerMessages,
  CustomerTimerName,
  WithWorkloadParams<PaymentsParams>
> = {
  plain: true,
  messages: CUSTOMER_MESSAGE_SCHEMAS,
  sends: { Order: PAYMENT_SERVER_MESSAGE_SCHEMAS.Order },
  timers: ['order'],
  suspect: '',
  init: () => ({ stable: { made: 0 }, open: null, paid: 0 }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: startOrdering,
  onRestart: startOrdering,
  on: { Paid: onPaid },
  timeouts: { order: onOrderDue },
};
