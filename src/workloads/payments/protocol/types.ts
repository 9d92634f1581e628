/** The node states and messages. Checkers can import them without depending on the handlers. */
import type { MessagesOf, NodeId } from '../../../engine/protocol';
import type { ChunkedCounts } from '../../../lib/collections/immutableCounterArray';
import type {
  BANK_MESSAGES,
  CUSTOMER_MESSAGES,
  DATABASE_MESSAGES,
  SERVER_MESSAGES,
} from './messages';

export type { Params } from './params';

export type Messages = MessagesOf<
  typeof SERVER_MESSAGES &
    typeof BANK_MESSAGES &
    typeof DATABASE_MESSAGES &
    typeof CUSTOMER_MESSAGES
>;

/** A service that can check fencing tokens to reject requests from a stale leader. */
export type Service = 'database' | 'bank';

/** A server's progress on one invoice: looking it up, processing it, charging it or marking it paid. */
export type JobStage = 'lookup' | 'work' | 'charge' | 'mark';

export interface Job {
  readonly invoice: number;
  readonly customer: NodeId;
  readonly stage: JobStage;
  readonly token: number | null;
}

/** A payment server's state. None of it survives a crash. */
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
    charges: ChunkedCounts;
  };
  /** The most recently rejected token, or null if there is none. */
  refused: number | null;
  refusals: number;
}

export interface DatabaseState {
  stable: {
    maxToken: number | null;
    /** A count per invoice. A count of 1 or more means that the invoice is marked paid. */
    paid: ChunkedCounts;
  };
  refused: number | null;
}

export interface CustomerState {
  stable: { made: number };
  /** The invoice awaiting confirmation, or null if all are paid. */
  open: number | null;
  paid: number;
}
