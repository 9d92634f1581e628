/**
 * Payments: state, messages and parameters, in words of the trade. Types only: properties import them.
 * Customers order, servers charge, the bank moves the money, the database remembers what is paid.
 */
import type { Context, MessageContext, MessagesOf, Micros, NodeId } from '../../../engine/protocol';
import type { Counts } from '../../shared/counts';
import type { Over } from '../../types';
import type { TO_BANK, TO_CUSTOMERS, TO_DATABASE, TO_SERVERS } from './schemas';

/** Who turns the requests of earlier leaders away. */
export type Fence = 'none' | 'database' | 'bank';

/** As handlers read them. */
export interface PaymentsParams {
  /** The kind of node that hosts the servers: the algorithm's candidates. */
  readonly servers: string;
  readonly customers: number;
  readonly everyUs: Micros;
  readonly workUs: Micros;
  /** How long a server waits for the database or the bank before it forgets the job. */
  readonly patienceUs: Micros;
  readonly elect: boolean;
  readonly fence: Fence;
  readonly idempotency: boolean;
}

// ---------------------------------------------------------------------------------- messages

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

// ------------------------------------------------------------------------------------- state

/** What a server is doing for one invoice: asking whether it is paid, at work, charging, marking it paid. */
export type Stage = 'lookup' | 'work' | 'charge' | 'mark';

export interface Job {
  readonly invoice: number;
  readonly customer: NodeId;
  readonly stage: Stage;
  readonly token: number | null;
}

/** The part of a candidate. Nothing of it survives a crash. */
export interface ServerState {
  stable: object;
  mine: boolean;
  token: number | null;
  jobs: readonly Job[];
}

export interface BankState {
  stable: {
    /** The highest token a charge came with. */
    maxToken: number | null;
    /** How often each invoice was charged, by its number less one. */
    charges: Counts;
  };
  /** The last token turned away; null: none. */
  refused: number | null;
  refusals: number;
}

export interface DatabaseState {
  stable: {
    maxToken: number | null;
    /** 1 or more where an invoice is marked paid. */
    paid: Counts;
  };
  refused: number | null;
}

export interface CustomerState {
  stable: { made: number };
  /** The invoice it waits for; null: all are paid. */
  open: number | null;
  paid: number;
}

// ----------------------------------------------------------------------------------- context

export type ServerTimer = 'work' | 'patience';
export type CustomerTimer = 'order';
type P = Over<PaymentsParams>;

export type ServerContext = Context<PaymentMessages, ServerTimer, P>;
export type ServerMessageContext = MessageContext<PaymentMessages, ServerTimer, P>;
export type BankContext = MessageContext<PaymentMessages, string, P>;
export type CustomerContext = Context<PaymentMessages, CustomerTimer, P>;
