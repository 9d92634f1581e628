/**
 * The words of the ZooKeeper recipe as data: what servers and candidates keep, what they say, what they can
 * be told. Types only, so that checkers can read a state without knowing a handler.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
  PartState,
} from '../../../engine/protocol';
import type { AMONG_SERVERS, TO_CLIENTS, TO_SERVERS } from './messages';
import type { ClientRule, ServerRule } from '../presentation/rules';
import type { FleParams } from '../../zookeeper-fle/embedded';

// --------------------------------------------------------------------------------- the tree

/** A session: how long the service waits for its client. */
export interface Session {
  /** The transaction that opened it. */
  readonly session: number;
  readonly client: NodeId;
}

/** An election node: ephemeral and sequential, a child of /election. */
export interface Child {
  /** Its sequence number: what it is called by. */
  readonly node: number;
  /** The session that owns it: it goes with that. */
  readonly session: number;
  readonly owner: NodeId;
  /** Drawn by its owner before the create, so that it can be recognised. */
  readonly guid: number;
  /** The transaction that created it: rises with every node, so it can fence. */
  readonly czxid: number;
}

/** What the service keeps: the same on every server that has applied as many transactions. */
export interface Tree {
  /** How many transactions were applied. */
  readonly zxid: number;
  /** The sequence number of the next node. */
  readonly counter: number;
  readonly sessions: readonly Session[];
  /** In the order of their sequence numbers. */
  readonly nodes: readonly Child[];
}

/** Where an answer goes: the server that the client is connected to, and which connection it is. */
export interface Way {
  readonly via: NodeId;
  readonly conn: number;
}

/** One transaction, as it is sent to everybody. */
export type Txn =
  | ({ readonly op: 'open'; readonly client: NodeId } & Way)
  | ({ readonly op: 'create'; readonly session: number; readonly guid: number } & Way)
  | ({ readonly op: 'delete'; readonly session: number; readonly node: number } & Way)
  | { readonly op: 'close'; readonly session: number };

// ---------------------------------------------------------------------------------- servers

/** `serving`: the only server. The others are those of an ensemble, by the words of its election. */
export type ServerRole = 'serving' | 'looking' | 'joining' | 'following' | 'elected' | 'leading';

/** A client's connection, as its server knows it. */
export interface Conn {
  readonly client: NodeId;
  /** The client's own number for it. */
  readonly conn: number;
  /** Null: its session is being opened. */
  readonly session: number | null;
  /** A session that comes back is let in when so many transactions are applied; null: not known yet. */
  readonly upTo: number | null;
  /** The client has been told that it is connected. */
  readonly ready: boolean;
  /** Packets that came in, and that went out. */
  readonly inAt: number;
  readonly outAt: number;
}

/** A one-shot watch. It is the server's, and goes with the connection. */
export interface Watch {
  readonly node: number;
  readonly client: NodeId;
}

/** What the server that leads knows of a session. */
export interface Tracked {
  readonly session: number;
  /** The server and the connection that may speak for it; null: none yet. */
  readonly via: NodeId | null;
  readonly conn: number;
  /** On its own clock, a whole number of ticks after it began to lead. */
  readonly expireUs: Micros;
}

/** A write that a server has passed on: which packet of which connection asked for it. */
export interface Taken {
  readonly client: NodeId;
  readonly conn: number;
  readonly at: number;
}

/** What a server's disk holds of the tree. In an ensemble the log holds everything, and this is null. */
export interface ServerStable {
  tree: Tree | null;
}

/** All that a server keeps beside its part `fle`. Everything outside `stable` is lost in a crash. */
export interface ServerState extends PartState {
  stable: ServerStable;
  role: ServerRole;
  /** Whom it follows, itself if it leads or is alone. */
  leader: NodeId | null;
  epoch: number;
  tree: Tree;
  conns: readonly Conn[];
  watches: readonly Watch[];
  /** When it began to lead, on its own clock: ticks are counted from there. */
  bornUs: Micros;
  /** Leading: all sessions. */
  tracked: readonly Tracked[];
  /** Leading: sessions that it is closing. */
  closing: readonly number[];
  /** Leading: the last write that was passed on to it for each client. */
  taken: readonly Taken[];
  /** Following: sessions heard from that the leader has not been told of. */
  touched: readonly number[];
}

// ------------------------------------------------------------------------------- candidates

/**
 * `outside`: it has no session or no node. `queued`: it watches another node. `suspended`: it led, and is
 * not connected. `apart`: it was in the queue, and is not connected.
 */
export type ClientRole = 'outside' | 'queued' | 'leader' | 'suspended' | 'apart';

export type Link = 'apart' | 'connecting' | 'connected';

/** A question that is not answered yet. */
export type Asked = 'create' | 'list' | 'look' | 'exists' | 'delete';

/** The node that was first in the queue when it was last read. */
export interface First {
  readonly owner: NodeId;
  readonly czxid: number;
}

export interface ClientState extends PartState {
  stable: object;
  link: Link;
  /** Which server, by its place in the list, and by its name. */
  at: number;
  server: NodeId;
  conn: number;
  inAt: number;
  outAt: number;
  /** On its own clock: when it last heard a server. */
  heardUs: Micros;
  session: number | null;
  asked: readonly Asked[];
  /** What the node that it asked for is to be recognised by; null: it asked for none. */
  guid: number | null;
  /** Its node; null: none that it knows of. */
  node: number | null;
  czxid: number | null;
  /** It acts as leader. */
  leads: boolean;
  first: First | null;
  /** The node it means to watch, and the one it watches. */
  target: number | null;
  watching: number | null;
}

// --------------------------------------------------------------------------------- messages

export type ToServers = MessagesOf<typeof TO_SERVERS>;
export type ToClients = MessagesOf<typeof TO_CLIENTS>;
export type ServerMessages = ToServers & MessagesOf<typeof AMONG_SERVERS>;

/** A packet of a connection that says no more. */
export type Packet = ToServers['Ping'];
export type Connect = ToServers['Connect'];
export type Create = ToServers['Create'];
/** One node by its sequence number. */
export type OfNode = ToServers['Exists'];
export type ConnectReply = ToClients['ConnectReply'];
export type Closed = ToClients['Closed'];
export type CreateReply = ToClients['CreateReply'];
export type GetChildrenReply = ToClients['GetChildrenReply'];
export type ExistsReply = ToClients['ExistsReply'];
/** A child as a client is told of it. */
export type Listed = GetChildrenReply['children'][number];
export type Request = ServerMessages['Request'];
export type Revalidate = ServerMessages['Revalidate'];
export type RevalidateReply = ServerMessages['RevalidateReply'];
export type Touch = ServerMessages['Touch'];

/** All of them, as checkers look for them. */
export type ZooKeeperMessages = ServerMessages & ToClients;

export type ServerTimer = 'tick' | 'touch';
export type ClientTimer = 'connectWait' | 'reconnect' | 'silence' | 'expiry' | 'reply' | 'idle';

/** Parameters as handlers read them, with those of the embedded part: microseconds on the local clock. */
export interface ZooKeeperParams extends FleParams {
  readonly variant: 'successor' | 'herd';
  /** As the service grants it: between 2 and 20 ticks. */
  readonly sessionTimeoutUs: Micros;
  readonly tickUs: Micros;
  /** A leader that is disconnected stops acting as one. */
  readonly careful: boolean;
  /** Sessions expire by the wall clock. */
  readonly wallClock: boolean;
  readonly replicas: number;
  /** Silence after which a client gives its connection up: two thirds of the session timeout. */
  readonly silenceUs: Micros;
  /** Silence after which a client ends its session itself: four thirds. */
  readonly expiryUs: Micros;
  /** Idleness after which it pings: a third, and at most 10 s. */
  readonly idleUs: Micros;
  /** How long it waits for a server that it connects to. */
  readonly connectWaitUs: Micros;
  /** The longest pause before it tries the next one. */
  readonly reconnectUs: Micros;
}

type SentByServers = ServerMessages & ToClients;
export type ServerContext = Context<SentByServers, ServerTimer, ZooKeeperParams, ServerRule>;
export type ServerMessageContext = MessageContext<
  SentByServers,
  ServerTimer,
  ZooKeeperParams,
  ServerRule
>;
type SentByClients = ToServers & ToClients;
export type ClientContext = Context<SentByClients, ClientTimer, ZooKeeperParams, ClientRule>;
export type ClientMessageContext = MessageContext<
  SentByClients,
  ClientTimer,
  ZooKeeperParams,
  ClientRule
>;
