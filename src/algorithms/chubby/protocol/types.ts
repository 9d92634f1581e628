/**
 * Chubby's state, message and parameter types. Types only, so that checkers can read state without
 * importing handlers.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  LayerState,
} from '../../../engine/protocol';
import type {
  CHUBBY_INTER_REPLICA_MESSAGE_SCHEMAS,
  CHUBBY_CLIENT_REPLY_SCHEMAS,
  CHUBBY_CLIENT_REQUEST_SCHEMAS,
} from './messages';

/** An open session, as recorded in the database. */
export interface ChubbySessionRecord {
  readonly session: number;
  readonly client: NodeId;
}

/**
 * The replicated state: the epoch, the sessions, and one file with its lock. Identical on all
 * replicas with the same version.
 */
export interface ChubbyDatabase {
  /** Incremented by each new master. */
  readonly epoch: number;
  /** The highest session number issued so far. */
  readonly lastSession: number;
  readonly sessions: readonly ChubbySessionRecord[];
  /** The lock generation number, incremented each time the lock goes from free to held. */
  readonly generation: number;
  /** The session that holds the lock, or null if the lock is free. */
  readonly holder: number | null;
  /**
   * True if the holder's session expired without a release, so the lock-delay must pass before the
   * next grant.
   */
  readonly delayed: boolean;
  /** The name of the elected client, as stored in the lock file. */
  readonly primary: NodeId | null;
  readonly writtenBy: number;
}

/** The state that a replica keeps on disk. */
export interface DurableReplicaState {
  /** The highest ballot in which this replica has promised to support a node. */
  readonly promisedBallot: number;
  readonly acceptedMaster: NodeId | null;
  /** The ballot in which this replica's database was last written. */
  readonly acceptedBallot: number;
  readonly version: number;
  readonly database: ChubbyDatabase;
}

/** A `waiting` replica has restarted and may not vote yet. */
export type ChubbyReplicaRole = 'waiting' | 'replica' | 'candidate' | 'master';

/**
 * A new master's progress. `elected`: nothing is done yet. `epoch`: the new epoch is being
 * replicated. `keepalives`: only KeepAlives are accepted. `open`: all requests are served.
 */
export type MasterFailoverStage = 'elected' | 'epoch' | 'keepalives' | 'open';

export interface RecordedVote {
  readonly node: NodeId;
  readonly granted: boolean;
}

/** A lease renewal round that is still collecting acknowledgments. */
export interface LeaseRenewalRound {
  readonly round: number;
  readonly sentUs: Micros;
  readonly acks: readonly NodeId[];
}

/** The master's in-memory state for a session. It is never persisted. */
export interface SessionLease {
  readonly session: number;
  readonly client: NodeId;
  /** The master keeps the session until this time, by its own clock. */
  readonly endUs: Micros;
  /** The time at which the lease was last extended. */
  readonly fromUs: Micros;
  /** True once the client has acknowledged the failover. */
  readonly acknowledged: boolean;
  /**
   * The KeepAlive whose reply the master is delaying, and when the delay began. Null if there is
   * none.
   */
  readonly kept: { readonly number: number; readonly sinceUs: Micros } | null;
  /** Events not yet sent to the client. */
  readonly events: readonly string[];
}

/** A KeepAlive that arrived before the new epoch was committed. */
export interface DeferredKeepAlive {
  readonly client: NodeId;
  readonly session: number;
  readonly epoch: number;
  readonly number: number;
}

/** A reply to send once a majority has stored this database version. */
export interface ReplyAwaitingCommit {
  readonly version: number;
  readonly to: NodeId;
  readonly message:
    | ({ readonly type: 'OPENED' } & OpenSessionReply)
    | ({ readonly type: 'LOCK' } & LockReply)
    | ({ readonly type: 'CONTENTS_SET' } & SetContentsReply)
    | ({ readonly type: 'SESSION_EXPIRED' } & SessionExpiredReply);
}

/** The latest database version that a replica has acknowledged in this master's ballot. */
export interface ReplicaAckedVersion {
  readonly node: NodeId;
  readonly version: number;
}

/** A replica's state. Everything outside `stable` is lost in a crash. */
export interface ChubbyReplicaState extends LayerState {
  stable: { -readonly [K in keyof DurableReplicaState]: DurableReplicaState[K] };
  role: ChubbyReplicaRole;
  /** The master as far as this replica knows, or null if unknown. */
  master: NodeId | null;
  /**
   * Until this local time, the replica votes only for `promisedTo`. Null if there is no promise.
   */
  promiseUntil: Micros | null;
  promisedTo: NodeId | null;
  /** Until this local time, the replica does not vote at all. */
  waitUntil: Micros | null;
  /** The highest ballot that this replica has seen. */
  heard: number;
  /** The ballot in which this replica requested votes. Used only by a candidate or master. */
  ballot: number;
  sentUs: Micros;
  votes: readonly RecordedVote[];
  /** The newest database among the votes received. */
  newest: DurableReplicaState;
  /** The local time at which this replica's master lease ends. Used only by the master. */
  leaseEnd: Micros | null;
  round: number;
  rounds: readonly LeaseRenewalRound[];
  stage: MasterFailoverStage | null;
  synced: readonly ReplicaAckedVersion[];
  /** Replicas that have promised a higher ballot and therefore reject this master's writes. */
  beyond: readonly NodeId[];
  /** The latest database version that a majority has stored. */
  committed: number;
  answers: readonly ReplyAwaitingCommit[];
  leases: readonly SessionLease[];
  parked: readonly DeferredKeepAlive[];
  /** The end of the lock-delay by the master's clock, or null if no lock-delay is active. */
  freeAt: Micros | null;
}

/**
 * The state of a client's session. `outside` means that it has no session yet, and `jeopardy` means
 * that the session lease has expired by the client's clock.
 */
export type ClientSessionStatus = 'outside' | 'safe' | 'jeopardy' | 'expired';

/** A request awaiting its reply. The resulting lease is measured from `sentUs`. */
export interface PendingSessionRequest {
  readonly number: number;
  readonly sentUs: Micros;
}

/**
 * A client's state. The client is a library inside an application, so it loses its session in a
 * crash.
 */
export interface ChubbyClientState extends LayerState {
  stable: { readonly id: NodeId };
  status: ClientSessionStatus;
  session: number | null;
  epoch: number;
  /** The replica that the client believes is the master, or null if it knows of none. */
  master: NodeId | null;
  asked: number;
  seeking: boolean;
  /** The number of unanswered OPEN requests. */
  tries: number;
  /**
   * The number of redirects received since a master last answered. The retry delay grows with this
   * count.
   */
  redirects: number;
  /**
   * The number of the last OPEN or KEEPALIVE request. Master lookups carry this number too, so that
   * the client can ignore replies to earlier lookups.
   */
  number: number;
  awaited: PendingSessionRequest | null;
  /** The local time at which the client's session lease ends. */
  leaseEnd: Micros | null;
  graceEnd: Micros | null;
  /**
   * The generation of the lock that the client holds (its sequencer), or null if it holds no lock.
   */
  holds: number | null;
  /**
   * True just after the client released the lock. The client then skips one attempt to acquire it,
   * so that other clients get a chance.
   */
  resting: boolean;
  /** The cached name of the primary, or null if unknown. */
  primary: NodeId | null;
  /** Events received but not yet acknowledged. */
  acks: readonly string[];
}

export type ChubbyReplicaMessages = MessagesOf<
  typeof CHUBBY_INTER_REPLICA_MESSAGE_SCHEMAS & typeof CHUBBY_CLIENT_REQUEST_SCHEMAS
>;
export type VoteRequestMessage = ChubbyReplicaMessages['VOTE_REQ'];
export type VoteMessage = ChubbyReplicaMessages['VOTE'];
export type RenewLeaseMessage = ChubbyReplicaMessages['RENEW'];
export type RenewLeaseAck = ChubbyReplicaMessages['RENEW_ACK'];
export type ReplicaWriteRequest = ChubbyReplicaMessages['WRITE'];
export type WriteAck = ChubbyReplicaMessages['WRITE_ACK'];
export type WhoIsMasterRequest = ChubbyReplicaMessages['WHO_IS_MASTER'];
export type OpenSessionRequest = ChubbyReplicaMessages['OPEN'];
export type KeepAliveRequest = ChubbyReplicaMessages['KEEPALIVE'];
export type AcquireLockRequest = ChubbyReplicaMessages['ACQUIRE'];
export type CallWithLockSequencer = ChubbyReplicaMessages['RELEASE'];

export type ChubbyClientMessages = MessagesOf<typeof CHUBBY_CLIENT_REPLY_SCHEMAS>;
export type MasterLookupReply = ChubbyClientMessages['MASTER'];
export type OpenSessionReply = ChubbyClientMessages['OPENED'];
export type KeepAliveReply = ChubbyClientMessages['KEEPALIVE_REPLY'];
export type WrongEpochReply = ChubbyClientMessages['WRONG_EPOCH'];
export type SessionExpiredReply = ChubbyClientMessages['SESSION_EXPIRED'];
export type LockReply = ChubbyClientMessages['LOCK'];
export type SetContentsReply = ChubbyClientMessages['CONTENTS_SET'];

export type ChubbyMessages = ChubbyReplicaMessages & ChubbyClientMessages;

/**
 * Names of a replica's timers. `backoff` is the election timeout: the replica requests votes when
 * it fires.
 */
export type ChubbyReplicaTimerName =
  | 'backoff'
  | 'promise'
  | 'wait'
  | 'lease'
  | 'renew'
  | 'takeOver'
  | 'hold'
  | 'session'
  | 'lockDelay';

/** Names of a client's timers. `seek` is the timeout for finding the master. */
export type ChubbyClientTimerName = 'seek' | 'clientLease' | 'grace';

/** Resolved parameters, as handlers read them. Durations are microseconds on the local clock. */
export interface ChubbyParams {
  /** The length of the master lease that replicas promise. */
  readonly leaseUs: Micros;
  readonly renewEveryUs: Micros;
  readonly backoffUs: readonly [Micros, Micros];
  /**
   * A lease holder shortens its lease by this fraction to allow for clock drift, in parts per
   * million.
   */
  readonly marginPpm: number;
  readonly clients: number;
  readonly sessionLeaseUs: Micros;
  readonly graceUs: Micros;
  readonly lockDelayUs: Micros;
  /**
   * The longest time that the master delays a KeepAlive reply, counted from the last lease
   * extension.
   */
  readonly holdUs: Micros;
  /** How long a client waits for a reply before it tries the next replica. */
  readonly retryUs: Micros;
}

export type ChubbyReplicaContext = Context<ChubbyMessages, ChubbyReplicaTimerName, ChubbyParams>;
export type ChubbyReplicaMessageContext = MessageContext<
  ChubbyMessages,
  ChubbyReplicaTimerName,
  ChubbyParams
>;
export type ChubbyClientContext = Context<ChubbyMessages, ChubbyClientTimerName, ChubbyParams>;
export type ChubbyClientMessageContext = MessageContext<
  ChubbyMessages,
  ChubbyClientTimerName,
  ChubbyParams
>;
