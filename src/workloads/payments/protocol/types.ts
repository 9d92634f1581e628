/**
 * State, message and parameter types of the payments workload. Customers order, servers charge, the
 * bank moves the money and the database records paid invoices. Types only, so that checkers can
 * import them.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { Counts } from '../../shared/counts';
import type { Over } from '../../types';
import type { TO_BANK, TO_CUSTOMERS, TO_DATABASE, TO_SERVERS } from './schemas';

/** The service that rejects requests from stale leaders. */
export type Fence = 'none' | 'database' | 'bank';

/** Resolved parameters, as handlers read them. */
export interface PaymentsParams {
  /** The kind of node that hosts the servers: the algorithm's candidates. */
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
  readonly fence: Fence;
  readonly idempotency: boolean;
}

// Messages

export type ToServers = MessagesOf<typeof TO_SERVERS>;
export type ToBank = MessagesOf<typeof TO_BANK>;
export type ToDatabase = MessagesOf<typeof TO_DATABASE>;
export type ToCustomers = MessagesOf<typeof TO_CUSTOMERS>;
export type Order = ToServers['Order'];
export type LookupReply = ToServers['LookupReply'];
export type ChargeReply = ToServers['ChargeReply'];
export type MarkReply = ToServers['MarkReply'];
export type Charge = ToBank['Charge'];
export type Lookup = ToDatabase['Lookup'];
export type Mark = ToDatabase['Mark'];
export type Paid = ToCustomers['Paid'];

export type PaymentMessages = ToServers & ToBank & ToDatabase & ToCustomers;

// State

/**
 * A server's progress on one invoice: looking it up, processing it, charging it or marking it paid.
 */
export type Stage = 'lookup' | 'work' | 'charge' | 'mark';

export interface Job {
  readonly invoice: number;
  readonly customer: NodeId;
  readonly stage: Stage;
  readonly token: number | null;
}

/** The workload's state on a candidate. None of it survives a crash. */
export interface ServerState {
  stable: object;
  mine: boolean;
  token: number | null;
  jobs: readonly Job[];
}

export interface BankState {
  stable: {
    /** The highest fencing token seen on a charge. */
    maxToken: number | null;
    /** The number of charges of each invoice, indexed by invoice number minus one. */
    charges: Counts;
  };
  /** The most recently rejected token, or null if there is none. */
  refused: number | null;
  refusals: number;
}

export interface DatabaseState {
  stable: {
    maxToken: number | null;
    /** At least 1 for each invoice that is marked paid. */
    paid: Counts;
  };
  refused: number | null;
}

export interface CustomerState {
  stable: { made: number };
  /** The invoice awaiting confirmation, or null if all are paid. */
  open: number | null;
  paid: number;
}

// Handler contexts

export type ServerTimer = 'work' | 'patience';
export type CustomerTimer = 'order';
type P = Over<PaymentsParams>;

export type ServerContext = Context<PaymentMessages, ServerTimer, P>;
export type ServerMessageContext = MessageContext<PaymentMessages, ServerTimer, P>;
export type BankContext = MessageContext<PaymentMessages, string, P>;
export type CustomerContext = Context<PaymentMessages, CustomerTimer, P>;
