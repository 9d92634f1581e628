/**
 * The words of etcd as data: the replicated database, what replicas and clients keep, what they say. Types
 * only, so that checkers can read a state without knowing a handler.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  PartState,
} from '../../../engine/protocol';
import type { TO_CLIENTS, TO_STORE } from './messages';
import type { RaftParams } from '../../raft/protocol/types';
import type { EtcdRule } from '../presentation/rules';

// ------------------------------------------------------------------------------- the database

/** A key of the store. Those of the election stand under its prefix; the lease gives the rest of the name. */
export interface Key {
  readonly key: string;
  readonly value: string;
  /** The revision at which it was created: its place in the queue, and a leader's fencing token. */
  readonly createRev: number;
  readonly modRev: number;
  readonly version: number;
  readonly lease: number;
  readonly owner: NodeId;
}

/** A lease as every replica knows it. When it ends, only the primary lessor knows. */
export interface Lease {
  readonly lease: number;
  readonly ttlUs: Micros;
  readonly owner: NodeId;
}

/** What the log makes of the store: the same on every replica that has applied as much of it. */
export interface Database {
  /** Raised by every transaction that changes a key. */
  readonly revision: number;
  readonly lastLease: number;
  readonly leases: readonly Lease[];
  /** In the order in which they were created. */
  readonly keys: readonly Key[];
}

/** What goes through the log. Those with `from` are answered by the replica that was asked. */
export type Command =
  | { readonly op: 'grant'; readonly from: NodeId; readonly number: number; readonly ttlUs: Micros }
  | {
      readonly op: 'create';
      readonly from: NodeId;
      readonly number: number;
      readonly lease: number;
      readonly value: string;
    }
  | {
      readonly op: 'range';
      readonly from: NodeId;
      readonly number: number;
      readonly lease: number;
      readonly rev: number;
    }
  | {
      readonly op: 'proclaim' | 'resign';
      readonly from: NodeId;
      readonly number: number;
      readonly lease: number;
      readonly rev: number;
      readonly value: string;
    }
  | { readonly op: 'close'; readonly from: NodeId; readonly number: number; readonly lease: number }
  /** By the primary lessor: these leases have run out. */
  | { readonly op: 'expire'; readonly leases: readonly number[] };

// ----------------------------------------------------------------------------------- replicas

/** A request that waits until its command is applied. */
export interface Waiting {
  readonly from: NodeId;
  readonly number: number;
}

/** What the primary lessor knows of a lease, on its own clock. */
export interface Expiry {
  readonly lease: number;
  readonly fromUs: Micros;
  readonly endUs: Micros;
  /** It has run out, and its revocation is on its way through the log. */
  readonly revoking: boolean;
}

/** A keep-alive for a lease that has run out and is not yet revoked. */
export interface Parked {
  readonly from: NodeId;
  readonly lease: number;
}

export interface Watcher {
  readonly client: NodeId;
  readonly rev: number;
}

export type StoreRole = 'follower' | 'candidate' | 'leader';

/** What a replica keeps beside Raft: all of it is made anew from the log after a crash. */
export interface StoreState extends PartState {
  stable: { readonly id: NodeId };
  role: StoreRole;
  leader: NodeId | null;
  term: number;
  /** How many entries of the log its database holds. */
  applied: number;
  database: Database;
  /** Leader: requests whose commands are on their way through the log. */
  waiting: readonly Waiting[];
  /** Leader: the lessor is primary on it. Empty otherwise. */
  expiries: readonly Expiry[];
  parked: readonly Parked[];
  /** Clients that are told of each new leader of the election, and those that wait for a key. */
  observers: readonly NodeId[];
  watchers: readonly Watcher[];
}

// ------------------------------------------------------------------------------------ clients

/** `outside`: without a session. `campaigning`: not yet in the queue. `waiting`: behind somebody. */
export type ClientRole = 'outside' | 'campaigning' | 'waiting' | 'leader';

/** A request under way. */
export interface Awaited {
  readonly number: number;
  readonly sentUs: Micros;
  readonly what: 'grant' | 'create' | 'range' | 'proclaim' | 'resign' | 'close';
}

/** Who leads the election, as the store told it. */
export interface Observed {
  readonly rev: number;
  readonly owner: NodeId;
  readonly value: string;
}

/** All that a client keeps: a library inside a program, which forgets everything when it crashes. */
export interface ClientState extends PartState {
  stable: { readonly id: NodeId };
  role: ClientRole;
  /** The replica it is connected to. */
  store: NodeId | null;
  number: number;
  awaited: Awaited | null;
  lease: number | null;
  /** The session is over, and the program has not looked: nothing is renewed, all else goes on. */
  isDone: boolean;
  /** On its own clock: the library gives the lease up if no answer has come by then. */
  leaseEnd: Micros | null;
  leaseLengthUs: Micros;
  /** On its own clock: since then the library looks every second whether `leaseEnd` has passed. */
  looksFromUs: Micros | null;
  /** A keep-alive has not been answered. */
  isRenewing: boolean;
  /** The create revision of its own key; null: it has none. */
  rev: number | null;
  /** What its key says. */
  value: string;
  /** What it wants its key to say, or null: that is what it says. */
  wanted: string | null;
  /** The key for whose end it waits, and whose that is. */
  before: { readonly rev: number; readonly owner: NodeId } | null;
  observed: Observed | null;
}

// ----------------------------------------------------------------------------------- messages

export type StoreMessages = MessagesOf<typeof TO_STORE>;
export type LeaseKeepAlive = StoreMessages['LeaseKeepAlive'];
export type Watch = StoreMessages['Watch'];

export type ClientMessages = MessagesOf<typeof TO_CLIENTS>;
export type LeaseGrantReply = ClientMessages['LeaseGrantReply'];
export type LeaseKeepAliveReply = ClientMessages['LeaseKeepAliveReply'];
export type Numbered = ClientMessages['LeaseRevokeReply'];
export type CampaignReply = ClientMessages['CampaignReply'];
export type RangeReply = ClientMessages['RangeReply'];
export type GuardedReply = ClientMessages['ProclaimReply'];
export type Deleted = ClientMessages['Deleted'];
export type Leader = ClientMessages['Leader'];
export type Closed = ClientMessages['Closed'];
export type NotLeader = ClientMessages['NotLeader'];

export type EtcdMessages = StoreMessages & ClientMessages;

/** `expiry`: the primary lessor looks for leases that have run out. */
export type StoreTimer = 'expiry';

/** `answer`: how long it waits for one. `renew`: the next keep-alive. `leaseEnd`: it looks whether its lease is over. */
export type ClientTimer = 'answer' | 'renew' | 'leaseEnd';

// --------------------------------------------------------------------------------- parameters

/** Parameters as handlers read them, Raft's for the replicas among them: microseconds. */
export interface EtcdParams extends RaftParams {
  readonly ttlUs: Micros;
  readonly keepAliveUs: Micros;
  readonly replicas: number;
  /** The program watches `session.Done()`. */
  readonly careful: boolean;
  /** Who waited looks at its own key before it leads. */
  readonly checkKey: boolean;
  /** The leases of the store end by its wall clock. */
  readonly wallClock: boolean;
  /** Derived: the shortest lease that the store grants. */
  readonly ttlLeastUs: Micros;
  /** How often the primary lessor looks for leases that have run out. */
  readonly checkUs: Micros;
  /** How long a client waits for an answer before it asks another replica. */
  readonly answerUs: Micros;
}

export type StoreContext = Context<EtcdMessages, StoreTimer, EtcdParams, EtcdRule>;
export type StoreMessageContext = MessageContext<EtcdMessages, StoreTimer, EtcdParams, EtcdRule>;
export type ClientContext = Context<EtcdMessages, ClientTimer, EtcdParams, EtcdRule>;
export type ClientMessageContext = MessageContext<EtcdMessages, ClientTimer, EtcdParams, EtcdRule>;
