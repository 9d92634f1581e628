/**
 * State, message and parameter types of the payments workload. Customers order, servers charge, the
 * bank moves the money and the database records paid invoices. Types only, so that checkers can
 * import them.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { ChunkedCounts } from '../../../lib/chunkedCounts';
import type { WithWorkloadParams } from '../../types';
import type {
  MESSAGES_TO_BANK,
  MESSAGES_TO_CUSTOMERS,
  MESSAGES_TO_DATABASE,
  MESSAGES_TO_SERVERS,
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

export type ServerMessages = MessagesOf<typeof MESSAGES_TO_SERVERS>;
export type BankMessages = MessagesOf<typeof MESSAGES_TO_BANK>;
export type DatabaseMessages = MessagesOf<typeof MESSAGES_TO_DATABASE>;
export type CustomerMessages = MessagesOf<typeof MESSAGES_TO_CUSTOMERS>;
export type CustomerOrderMessage = ServerMessages['Order'];
export type DatabaseLookupReply = ServerMessages['LookupReply'];
export type ChargeReply = ServerMessages['ChargeReply'];
export type MarkInvoicePaidReply = ServerMessages['MarkReply'];
export type ChargeRequest = BankMessages['Charge'];
export type DatabaseLookupRequest = DatabaseMessages['Lookup'];
export type MarkInvoicePaidRequest = DatabaseMessages['Mark'];
export type InvoicePaidNotice = CustomerMessages['Paid'];

export type PaymentMessages = ServerMessages & BankMessages & DatabaseMessages & CustomerMessages;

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

export type ServerTimerName = 'work' | 'patience';
export type CustomerTimerName = 'order';
type P = WithWorkloadParams<PaymentsParams>;

export type ServerHandlerContext = Context<PaymentMessages, ServerTimerName, P>;
export type ServerMessageContext = MessageContext<PaymentMessages, ServerTimerName, P>;
export type BankHandlerContext = MessageContext<PaymentMessages, string, P>;
export type CustomerHandlerContext = Context<PaymentMessages, CustomerTimerName, P>;
