/**
 * The words of Chubby as data: what replicas and clients keep, what they say, what they can be told. Types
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
import type { AMONG_REPLICAS, TO_CLIENTS, TO_REPLICAS } from './messages';

// ------------------------------------------------------------------------------- the database

/** A session that the cell knows of. */
export interface Session {
  readonly session: number;
  readonly client: NodeId;
}

/**
 * What the cell keeps, the same on every replica that has the same version: the epoch, the sessions, and
 * one file with its lock.
 */
export interface Database {
  /** Counts the masters that took over. */
  readonly epoch: number;
  /** Number of the newest session ever opened. */
  readonly lastSession: number;
  readonly sessions: readonly Session[];
  /** The lock's generation number: raised each time it goes from free to held. */
  readonly generation: number;
  /** The session that holds the lock; null: nobody. */
  readonly holder: number | null;
  /** The holder was lost without letting go: nobody may have the lock before the lock-delay. */
  readonly delayed: boolean;
  /** The file's contents: the name of the primary, written under the sequencer of this generation. */
  readonly primary: NodeId | null;
  readonly writtenBy: number;
}

/** What a replica's disk holds. */
export interface Durable {
  /** The highest ballot it promised anything in, and to whom. */
  readonly promisedBallot: number;
  readonly acceptedMaster: NodeId | null;
  /** The ballot in which its database was written, and how many writes it holds. */
  readonly acceptedBallot: number;
  readonly version: number;
  readonly database: Database;
}

// ----------------------------------------------------------------------------------- replicas

/** `waiting`: it restarted and may not vote yet. */
export type ReplicaRole = 'waiting' | 'replica' | 'candidate' | 'master';

/**
 * How far a new master has come: `elected` nothing done yet, `epoch` its epoch is being written,
 * `keepalives` sessions may only renew, `open` everything is served.
 */
export type Stage = 'elected' | 'epoch' | 'keepalives' | 'open';

export interface Ballotted {
  readonly node: NodeId;
  readonly granted: boolean;
}

/** A round of renewal that is still being answered. */
export interface Round {
  readonly round: number;
  readonly sentUs: Micros;
  readonly acks: readonly NodeId[];
}

/** The master's side of a session: nothing of it is on disk. */
export interface Lease {
  readonly session: number;
  readonly client: NodeId;
  /** On the master's clock: until then it promises to keep the session. */
  readonly endUs: Micros;
  /** When that was last extended. */
  readonly fromUs: Micros;
  /** The client has said that it heard of the fail-over. */
  readonly acknowledged: boolean;
  /** Its KeepAlive that is held, and since when; null: none. */
  readonly kept: { readonly number: number; readonly sinceUs: Micros } | null;
  /** What it has not been told yet. */
  readonly events: readonly string[];
}

/** A KeepAlive that came before the epoch was written. */
export interface Parked {
  readonly client: NodeId;
  readonly session: number;
  readonly epoch: number;
  readonly number: number;
}

/** What is answered once a version of the database is written by a majority. */
export interface Answer {
  readonly version: number;
  readonly to: NodeId;
  readonly message:
    | ({ readonly type: 'OPENED' } & Opened)
    | ({ readonly type: 'LOCK' } & Lock)
    | ({ readonly type: 'CONTENTS_SET' } & ContentsSet)
    | ({ readonly type: 'SESSION_EXPIRED' } & SessionExpired);
}

/** How far a replica's database is known to be, in this master's ballot. */
export interface Synced {
  readonly node: NodeId;
  readonly version: number;
}

/** All that a replica keeps. Everything outside `stable` is lost in a crash. */
export interface ReplicaState extends PartState {
  stable: { -readonly [K in keyof Durable]: Durable[K] };
  role: ReplicaRole;
  /** The master it hears from; null: none that it knows of. */
  master: NodeId | null;
  /** Until then, on its own clock, it elects nobody but `promisedTo`; null: it promised nothing. */
  promiseUntil: Micros | null;
  promisedTo: NodeId | null;
  /** Until then, on its own clock, it votes for nobody at all. */
  waitUntil: Micros | null;
  /** The highest ballot it has heard of. */
  heard: number;
  /** Candidate and master: its own ballot, when it asked for it, and who answered. */
  ballot: number;
  sentUs: Micros;
  votes: readonly Ballotted[];
  /** The newest database among those of the votes. */
  newest: Durable;
  /** Master: the end of its lease on its own clock; rounds of renewal under way. */
  leaseEnd: Micros | null;
  round: number;
  rounds: readonly Round[];
  stage: Stage | null;
  synced: readonly Synced[];
  /** Replicas that have promised a higher ballot and take no writes of this master. */
  beyond: readonly NodeId[];
  /** The version that a majority has written. */
  committed: number;
  answers: readonly Answer[];
  leases: readonly Lease[];
  parked: readonly Parked[];
  /** On the master's clock: before that nobody may have the lock; null: there is no lock-delay. */
  freeAt: Micros | null;
}

// ------------------------------------------------------------------------------------ clients

/** `outside`: it has no session yet. `jeopardy`: its lease is over by its own clock. */
export type ClientStatus = 'outside' | 'safe' | 'jeopardy' | 'expired';

/** A request under way; its lease is counted from before the sending. */
export interface Awaited {
  readonly number: number;
  readonly sentUs: Micros;
}

/** All that a client keeps: a library inside a program, which forgets everything when it crashes. */
export interface ClientState extends PartState {
  stable: { readonly id: NodeId };
  status: ClientStatus;
  session: number | null;
  epoch: number;
  /** The replica it takes for the master, and how many it has asked. */
  master: NodeId | null;
  asked: number;
  seeking: boolean;
  /** How often it has asked for a session in vain. */
  tries: number;
  /** Redirects since a master last answered; the back-off grows with them. */
  redirects: number;
  /** Of its last OPEN or KEEPALIVE. WHO_IS_MASTER repeats it, so that replies to an earlier search do not match. */
  number: number;
  awaited: Awaited | null;
  /** On its own clock: until then it may trust its session; until then it waits in jeopardy. */
  leaseEnd: Micros | null;
  graceEnd: Micros | null;
  /** The generation of the lock it holds: its sequencer; null: it holds none. */
  holds: number | null;
  /** It has just let go of the lock: it leaves the next chance to others. */
  resting: boolean;
  /** Who is the primary, from its cache; null: not known. */
  primary: NodeId | null;
  /** Events it has been told and not yet acknowledged. */
  acks: readonly string[];
}

// ----------------------------------------------------------------------------------- messages

export type ReplicaMessages = MessagesOf<typeof AMONG_REPLICAS & typeof TO_REPLICAS>;
export type VoteReq = ReplicaMessages['VOTE_REQ'];
export type Vote = ReplicaMessages['VOTE'];
export type Renew = ReplicaMessages['RENEW'];
export type RenewAck = ReplicaMessages['RENEW_ACK'];
export type Write = ReplicaMessages['WRITE'];
export type WriteAck = ReplicaMessages['WRITE_ACK'];
export type WhoIsMaster = ReplicaMessages['WHO_IS_MASTER'];
export type Open = ReplicaMessages['OPEN'];
export type KeepAlive = ReplicaMessages['KEEPALIVE'];
export type Call = ReplicaMessages['ACQUIRE'];
export type Sequenced = ReplicaMessages['RELEASE'];

export type ClientMessages = MessagesOf<typeof TO_CLIENTS>;
export type Located = ClientMessages['MASTER'];
export type Opened = ClientMessages['OPENED'];
export type KeepAliveReply = ClientMessages['KEEPALIVE_REPLY'];
export type WrongEpoch = ClientMessages['WRONG_EPOCH'];
export type SessionExpired = ClientMessages['SESSION_EXPIRED'];
export type Lock = ClientMessages['LOCK'];
export type ContentsSet = ClientMessages['CONTENTS_SET'];

export type ChubbyMessages = ReplicaMessages & ClientMessages;

/** `backoff` is the suspicion: it ends in an election. */
export type ReplicaTimer =
  | 'backoff'
  | 'promise'
  | 'wait'
  | 'lease'
  | 'renew'
  | 'takeOver'
  | 'hold'
  | 'session'
  | 'lockDelay';

/** `seek`: it looks for the master. */
export type ClientTimer = 'seek' | 'clientLease' | 'grace';

// --------------------------------------------------------------------------------- parameters

/** Parameters as handlers read them: microseconds on the local clock. */
export interface ChubbyParams {
  /** What replicas promise a master. */
  readonly leaseUs: Micros;
  readonly renewEveryUs: Micros;
  readonly backoffUs: readonly [Micros, Micros];
  /** By so many parts per million a holder counts a lease shorter than it was given. */
  readonly marginPpm: number;
  readonly clients: number;
  readonly sessionLeaseUs: Micros;
  readonly graceUs: Micros;
  readonly lockDelayUs: Micros;
  /** Derived: how long a KeepAlive is held at most, counted from the last extension. */
  readonly holdUs: Micros;
  /** Derived: how long a client waits for an answer before it asks the next replica. */
  readonly retryUs: Micros;
}

export type ReplicaContext = Context<ChubbyMessages, ReplicaTimer, ChubbyParams>;
export type ReplicaMessageContext = MessageContext<ChubbyMessages, ReplicaTimer, ChubbyParams>;
export type ClientContext = Context<ChubbyMessages, ClientTimer, ChubbyParams>;
export type ClientMessageContext = MessageContext<ChubbyMessages, ClientTimer, ChubbyParams>;
