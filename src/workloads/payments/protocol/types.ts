/**
 * State, message and parameter types of the payments workload. Customers order, servers charge, the
 * bank moves the money and the database records paid invoices. Types only, so that checkers can
 * import them.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  WithWorkloadParams,
} from '../../../engine/protocol';
import type { ChunkedCounts } from '../../../lib/immutableCounterArray';
import type {
  BANK_MESSAGE_SCHEMAS,
  CUSTOMER_MESSAGE_SCHEMAS,
  INVOICE_DATABASE_MESSAGE_SCHEMAS,
  PAYMENT_SERVER_MESSAGE_SCHEMAS,
} from './messages';

/** Selects which service, if any, checks fencing tokens to reject requests from a stale leader. */
export type FencingMode = 'none' | 'database' | 'bank';

/** Resolved parameters, as handlers read them. */
export interface PaymentsParams {
  /**
   * The kind of node that the payment servers run on, which is the kind that takes part in the
   * election.
   */
  readonly servers: string;
  readonly customers: number;
  readonly everyUs: Micros;
  readonly workUs: Micros;
  /**
   * The reply timeout: how long a server waits for the database or the bank before it drops the
   * job.
   */
  readonly patienceUs: Micros;
  readonly elect: boolean;
  readonly fence: FencingMode;
  readonly idempotency: boolean;
}

export type PaymentServerMessages = MessagesOf<typeof PAYMENT_SERVER_MESSAGE_SCHEMAS>;
export type BankMessages = MessagesOf<typeof BANK_MESSAGE_SCHEMAS>;
export type InvoiceDatabaseMessages = MessagesOf<typeof INVOICE_DATABASE_MESSAGE_SCHEMAS>;
export type CustomerMessages = MessagesOf<typeof CUSTOMER_MESSAGE_SCHEMAS>;
export type CustomerOrderMessage = PaymentServerMessages['Order'];
export type DatabaseLookupReply = PaymentServerMessages['LookupReply'];
export type ChargeReply = PaymentServerMessages['ChargeReply'];
export type MarkInvoicePaidReply = PaymentServerMessages['MarkReply'];
export type ChargeRequest = BankMessages['Charge'];
export type DatabaseLookupRequest = InvoiceDatabaseMessages['Lookup'];
export type MarkInvoicePaidRequest = InvoiceDatabaseMessages['Mark'];
export type InvoicePaidNotice = CustomerMessages['Paid'];

export type PaymentMessages = PaymentServerMessages &
  BankMessages &
  InvoiceDatabaseMessages &
  CustomerMessages;

/**
 * A server's progress on one invoice: looking it up, processing it, charging it or marking it paid.
 */
export type PaymentJobStage = 'lookup' | 'work' | 'charge' | 'mark';

export interface PaymentJob {
  readonly invoice: number;
  readonly customer: NodeId;
  readonly stage: PaymentJobStage;
  readonly token: number | null;
}

/** A payment server's state. None of it survives a crash. */
export interface PaymentServerState {
  stable: object;
  mine: boolean;
  token: number | null;
  jobs: readonly PaymentJob[];
}

export interface BankNodeState {
  stable: {
    /** The highest fencing token seen on a charge. */
    maxToken: number | null;
    /** The number of charges of each invoice, indexed by invoice number minus one. */
    charges: ChunkedCounts;
  };
  /** The most recently rejected token, or null if there is none. */
  refused: number | null;
  refusals: number;
}

export interface DatabaseNodeState {
  stable: {
    maxToken: number | null;
    /** A count per invoice. A count of 1 or more means that the invoice is marked paid. */
    paid: ChunkedCounts;
  };
  refused: number | null;
}

export interface CustomerNodeState {
  stable: { made: number };
  /** The invoice awaiting confirmation, or null if all are paid. */
  open: number | null;
  paid: number;
}

export type PaymentServerTimerName = 'work' | 'patience';
export type CustomerTimerName = 'order';
type P = WithWorkloadParams<PaymentsParams>;

export type PaymentServerContext = Context<PaymentMessages, PaymentServerTimerName, P>;
export type PaymentServerMessageContext = MessageContext<
  PaymentMessages,
  PaymentServerTimerName,
  P
>;
export type BankHandlerContext = MessageContext<PaymentMessages, string, P>;
export type CustomerHandlerContext = Context<PaymentMessages, CustomerTimerName, P>;
