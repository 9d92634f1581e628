/**
 * The words of Consul's sessions and locks as data: the replicated database, what servers and clients keep,
 * what they say. Types only, so that checkers can read a state without knowing a handler.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  PartState,
} from '../../../engine/protocol';
import type { TO_CLIENTS, TO_SERVERS } from './messages';
import type { RaftParams } from '../../raft/protocol/types';
import type { ConsulRule } from '../presentation/rules';

// ------------------------------------------------------------------------------- the database

/** What becomes of a lock whose session ends: its key is kept, or deleted with it. */
export type Behavior = 'release' | 'delete';

/** A session as every server knows it. When it ends, only the leading server knows. */
export interface Session {
  readonly session: number;
  readonly client: NodeId;
  readonly ttlUs: Micros;
  readonly behavior: Behavior;
}

/** The key of the lock. */
export interface LockKey {
  /** The session that holds it; null: it is free. */
  readonly session: number | null;
  readonly holder: NodeId | null;
  /** Raised each time it goes from free to held. */
  readonly lockIndex: number;
  /** The index at which it was last locked. */
  readonly lockedAt: number;
  readonly createIndex: number;
}

/** What the log makes of the store: the same on every server that has applied as much of it. */
export interface Database {
  /** Raised by every command that changes something. */
  readonly index: number;
  readonly lastSession: number;
  readonly sessions: readonly Session[];
  /** Null: there is no such key. */
  readonly key: LockKey | null;
  /** The index at which the key last changed, or was deleted. */
  readonly modifyIndex: number;
}

/** What goes through the log. Those with `from` are answered by the server that was asked. */
export type Command =
  | {
      readonly op: 'create';
      readonly from: NodeId;
      readonly number: number;
      readonly ttlUs: Micros;
      readonly behavior: Behavior;
    }
  | {
      readonly op: 'acquire' | 'release' | 'destroy';
      readonly from: NodeId;
      readonly number: number;
      readonly session: number;
    }
  /** By the leading server: these sessions were not renewed in time. */
  | { readonly op: 'expire'; readonly sessions: readonly number[] };

// ------------------------------------------------------------------------------------ servers

/** A request that waits until its command is applied. */
export interface Waiting {
  readonly from: NodeId;
  readonly number: number;
}

/** The leading server's timer of a session, on its own clock. Nothing of it is in the log. */
export interface SessionTimer {
  readonly session: number;
  readonly fromUs: Micros;
  readonly endUs: Micros;
  /** It has run out, and its end is on its way through the log. */
  readonly ending: boolean;
}

/** A blocking query: answered when the key changes, or when its time is up. */
export interface Blocked {
  readonly client: NodeId;
  readonly number: number;
  readonly index: number;
  readonly untilUs: Micros;
}

export type ServerRole = 'follower' | 'candidate' | 'leader';

/** What a server keeps beside Raft: all of it is made anew from the log after a crash. */
export interface ServerState extends PartState {
  stable: { readonly id: NodeId };
  role: ServerRole;
  leader: NodeId | null;
  term: number;
  /** How many entries of the log its database holds, and the term of the last one. */
  applied: number;
  appliedTerm: number;
  /** Leader: its database holds all that was committed before its term, so that it may answer. */
  ready: boolean;
  database: Database;
  /** Leader: requests whose commands are on their way through the log. */
  waiting: readonly Waiting[];
  /** Leader: when each session ends unless it is renewed. Empty otherwise. */
  timers: readonly SessionTimer[];
  blocked: readonly Blocked[];
  /** On its own clock: before that it lets nobody have the lock; null: there is no lock-delay. */
  freeAt: Micros | null;
}

// ------------------------------------------------------------------------------------ clients

/** `outside`: without a session. `standby`: it has one, and not the lock. */
export type ClientRole = 'outside' | 'standby' | 'leader';

/**
 * A request under way. `why`: a query after it was refused the lock or has let go of it, so that it does not ask
 * for it at once. `index`: of a query, from which on a change is of interest; 0: at once.
 */
export interface Awaited {
  readonly number: number;
  readonly sentUs: Micros;
  readonly what: 'create' | 'acquire' | 'query' | 'why' | 'release' | 'destroy';
  readonly index: number;
}

/** All that a client keeps: a library inside a program, which forgets everything when it crashes. */
export interface ClientState extends PartState {
  stable: { readonly id: NodeId };
  role: ClientRole;
  /** The server it is connected to. */
  store: NodeId | null;
  number: number;
  awaited: Awaited | null;
  session: number | null;
  /**
   * On its own clock: until then it may trust its session, counted from before the sending. Null with a session:
   * the library has given up renewing it, and the client leads on.
   */
  sessionEnd: Micros | null;
  /** The renewal that has not been answered; null: none. */
  renewal: { readonly number: number; readonly sentUs: Micros } | null;
  /** The LockIndex under which it holds the lock, and what goes as a token with all it does. */
  lockIndex: number | null;
  token: number | null;
}

// ----------------------------------------------------------------------------------- messages

export type ServerMessages = MessagesOf<typeof TO_SERVERS>;
export type SessionCreate = ServerMessages['SessionCreate'];
export type OfSession = ServerMessages['Acquire'];
export type Query = ServerMessages['Query'];
/** Whatever is answered. */
export type Numbered = Pick<Query, 'number'>;

export type ClientMessages = MessagesOf<typeof TO_CLIENTS>;
export type SessionReply = ClientMessages['SessionRenewReply'];
export type AcquireReply = ClientMessages['AcquireReply'];
export type QueryReply = ClientMessages['QueryReply'];
export type NotLeader = ClientMessages['NotLeader'];

export type ConsulMessages = ServerMessages & ClientMessages;

/** `session`: one runs out. `block`: a query has waited long enough. Both with a key. */
export type ServerTimer = 'session' | 'block';

/**
 * `answer`: it waits for one. `renew`: the next renewal. `retry`: it looks for the lock again. `connection`: a
 * leader has heard nothing for so long that TCP gives up.
 */
export type ClientTimer = 'answer' | 'renew' | 'sessionEnd' | 'retry' | 'connection';

// --------------------------------------------------------------------------------- parameters

/** Parameters as handlers read them, Raft's for the servers among them: microseconds. */
export interface ConsulParams extends RaftParams {
  readonly ttlUs: Micros;
  readonly lockDelayUs: Micros;
  readonly behavior: Behavior;
  readonly replicas: number;
  /** A leader stops when its session may be over; otherwise only when its query ends. */
  readonly careful: boolean;
  /** When a client that was refused looks for the lock again. */
  readonly retryUs: Micros;
  /** Derived: how long a blocking query waits at most. */
  readonly waitUs: Micros;
  /** Derived: how long TCP keeps a connection on which an answer is overdue. */
  readonly tcpUs: Micros;
  /** Derived: how long a client waits for an answer before it asks another server. */
  readonly answerUs: Micros;
}

export type ServerContext = Context<ConsulMessages, ServerTimer, ConsulParams, ConsulRule>;
export type ServerMessageContext = MessageContext<
  ConsulMessages,
  ServerTimer,
  ConsulParams,
  ConsulRule
>;
export type ClientContext = Context<ConsulMessages, ClientTimer, ConsulParams, ConsulRule>;
export type ClientMessageContext = MessageContext<
  ConsulMessages,
  ClientTimer,
  ConsulParams,
  ConsulRule
>;
