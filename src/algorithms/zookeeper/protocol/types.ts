/**
 * State, message and parameter types for the ZooKeeper recipe. This file has only types, so
 * property checkers can read states without importing handlers.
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
  ZOOKEEPER_INTER_SERVER_SCHEMAS,
  ZOOKEEPER_REPLY_SCHEMAS,
  ZOOKEEPER_REQUEST_SCHEMAS,
} from './messages';
import type { ZooKeeperClientRuleId, ZooKeeperServerRuleId } from '../presentation/rules';
import type { FleParams } from '../../zookeeper-fle/embedded';

/** An open client session. */
export interface ZooKeeperSessionRecord {
  /** The session ID, which is the zxid of the transaction that opened the session. */
  readonly session: number;
  readonly client: NodeId;
}

/** An ephemeral sequential znode under /election. */
export interface Znode {
  /** The sequence number, which also names the znode. */
  readonly node: number;
  /** The owning session. The znode is deleted when that session closes. */
  readonly session: number;
  readonly owner: NodeId;
  /**
   * A random ID that the owner picks before the create, so that it can recognize its znode later.
   */
  readonly guid: number;
  /**
   * The zxid that created the znode. It increases with every znode, so it serves as a fencing
   * token.
   */
  readonly czxid: number;
}

/**
 * ZooKeeper's replicated state. It is identical on all servers that have applied the same number of
 * transactions.
 */
export interface DataTree {
  /** The number of transactions applied. */
  readonly zxid: number;
  /** The sequence number of the next znode. */
  readonly counter: number;
  readonly sessions: readonly ZooKeeperSessionRecord[];
  /** The election znodes, sorted by sequence number. */
  readonly nodes: readonly Znode[];
}

/** The server and connection through which a client receives its reply. */
export interface ClientReplyRoute {
  readonly via: NodeId;
  readonly conn: number;
}

/** A write, as it is replicated to all servers. */
export type DataTreeTransaction =
  | ({ readonly op: 'open'; readonly client: NodeId } & ClientReplyRoute)
  | ({ readonly op: 'create'; readonly session: number; readonly guid: number } & ClientReplyRoute)
  | ({ readonly op: 'delete'; readonly session: number; readonly node: number } & ClientReplyRoute)
  | { readonly op: 'close'; readonly session: number };

/**
 * `serving` is the role of a standalone server. The others are the FLE roles of ensemble members.
 */
export type ZooKeeperServerRole =
  | 'serving'
  | 'looking'
  | 'joining'
  | 'following'
  | 'elected'
  | 'leading';

/** The server's record of a client connection. */
export interface ClientConnection {
  readonly client: NodeId;
  /** The connection ID, chosen by the client. */
  readonly conn: number;
  /** The client's session ID, or null while the session is being opened. */
  readonly session: number | null;
  /**
   * The number of transactions the server must apply before admitting a reconnecting client, or
   * null if not known yet.
   */
  readonly upTo: number | null;
  /** True once the server has sent ConnectReply. */
  readonly ready: boolean;
  /** The sequence number of the last packet received from the client. */
  readonly inAt: number;
  readonly outAt: number;
}

/** A one-time watch. It is local to one server and is removed with the client's connection. */
export interface ZnodeWatch {
  readonly node: number;
  readonly client: NodeId;
}

/** The ensemble leader's record of a session. */
export interface TrackedSession {
  readonly session: number;
  /** The server through which the session's client is connected, or null if there is none yet. */
  readonly via: NodeId | null;
  readonly conn: number;
  /**
   * When the session expires, on the ensemble leader's clock. It is rounded to the leader's
   * periodic expiry check (its tick).
   */
  readonly expireUs: Micros;
}

/** Identifies a forwarded write by its client, connection and packet number. */
export interface ForwardedWriteId {
  readonly client: NodeId;
  readonly conn: number;
  readonly at: number;
}

/**
 * A standalone server's on-disk tree. In an ensemble the FLE log holds all data, and `tree` is
 * null.
 */
export interface ZooKeeperPersistentState {
  tree: DataTree | null;
}

/** A server's state, excluding its `fle` layer. Everything outside `stable` is lost in a crash. */
export interface ZooKeeperServerState extends LayerState {
  stable: ZooKeeperPersistentState;
  role: ZooKeeperServerRole;
  /** The ensemble leader. This is the server's own ID if it leads or is standalone. */
  leader: NodeId | null;
  epoch: number;
  tree: DataTree;
  conns: readonly ClientConnection[];
  watches: readonly ZnodeWatch[];
  /**
   * The local time at which this server became the ensemble leader. Ticks are counted from this
   * time.
   */
  bornUs: Micros;
  /** All open sessions (ensemble leader only). */
  tracked: readonly TrackedSession[];
  /** Sessions that are being closed (ensemble leader only). */
  closing: readonly number[];
  /** The last forwarded write of each client, used to detect duplicates (ensemble leader only). */
  taken: readonly ForwardedWriteId[];
  /** Active sessions not yet reported to the ensemble leader (followers only). */
  touched: readonly number[];
}

/**
 * A candidate's role. `outside`: no session or no znode. `queued`: watching another znode.
 * `suspended`: a disconnected former leader. `apart`: disconnected while waiting in the queue.
 */
export type ZooKeeperClientRole = 'outside' | 'queued' | 'leader' | 'suspended' | 'apart';

export type ConnectionStatus = 'apart' | 'connecting' | 'connected';

/**
 * The kind of a request that awaits a reply. `list` reads the queue, and `look` only polls it for
 * the leader.
 */
export type PendingRequestKind = 'create' | 'list' | 'look' | 'exists' | 'delete';

/** The znode that was first in the queue when the candidate last read it. */
export interface ElectionQueueHead {
  readonly owner: NodeId;
  readonly czxid: number;
}

export interface ZooKeeperClientState extends LayerState {
  stable: object;
  link: ConnectionStatus;
  /** The index of the client's current server in the list of servers. */
  at: number;
  server: NodeId;
  conn: number;
  inAt: number;
  outAt: number;
  /** The local time of the last message from a server. */
  heardUs: Micros;
  session: number | null;
  asked: readonly PendingRequestKind[];
  /** The GUID that identifies this candidate's znode, or null if it has not requested one. */
  guid: number | null;
  /** The sequence number of this candidate's znode, or null if it knows of none. */
  node: number | null;
  czxid: number | null;
  /** True while this candidate acts as leader. */
  leads: boolean;
  first: ElectionQueueHead | null;
  /** The znode that this candidate has asked the server to watch. */
  target: number | null;
  watching: number | null;
}

export type ClientToServerMessages = MessagesOf<typeof ZOOKEEPER_REQUEST_SCHEMAS>;
export type ServerToClientMessages = MessagesOf<typeof ZOOKEEPER_REPLY_SCHEMAS>;
export type ZooKeeperServerMessages = ClientToServerMessages &
  MessagesOf<typeof ZOOKEEPER_INTER_SERVER_SCHEMAS>;

/** A packet with only a connection ID and a sequence number. */
export type SequencedPacket = ClientToServerMessages['Ping'];
export type ConnectRequest = ClientToServerMessages['Connect'];
export type CreateZnodeRequest = ClientToServerMessages['Create'];
/** A packet that identifies a znode by its sequence number. */
export type ZnodePacket = ClientToServerMessages['Exists'];
export type ConnectReply = ServerToClientMessages['ConnectReply'];
export type ConnectionClosedMessage = ServerToClientMessages['Closed'];
export type CreateZnodeReply = ServerToClientMessages['CreateReply'];
export type GetChildrenReply = ServerToClientMessages['GetChildrenReply'];
export type ZnodeExistsReply = ServerToClientMessages['ExistsReply'];
/** A znode as listed in GetChildrenReply. */
export type ListedZnode = GetChildrenReply['children'][number];
export type ForwardedRequest = ZooKeeperServerMessages['Request'];
export type RevalidateSessionRequest = ZooKeeperServerMessages['Revalidate'];
export type RevalidateSessionReply = ZooKeeperServerMessages['RevalidateReply'];
export type ActiveSessionsReport = ZooKeeperServerMessages['Touch'];

/** All message types, for use by the property checkers. */
export type ZooKeeperMessages = ZooKeeperServerMessages & ServerToClientMessages;

export type ZooKeeperServerTimerName = 'tick' | 'touch';
export type ZooKeeperClientTimerName =
  | 'connectWait'
  | 'reconnect'
  | 'silence'
  | 'expiry'
  | 'reply'
  | 'idle';

/**
 * Resolved parameters, including those of the embedded FLE layer. Durations are in microseconds on
 * the local clock.
 */
export interface ZooKeeperParams extends FleParams {
  readonly variant: 'successor' | 'herd';
  /** The negotiated session timeout, between 2 and 20 ticks. */
  readonly sessionTimeoutUs: Micros;
  readonly tickUs: Micros;
  /** If true, a leader steps down as soon as it is disconnected. */
  readonly careful: boolean;
  /** If true, session expiry uses the wall clock instead of a monotonic clock. */
  readonly wallClock: boolean;
  readonly replicas: number;
  /** The read timeout after which a client disconnects: two thirds of the session timeout. */
  readonly silenceUs: Micros;
  /**
   * A client treats its session as expired after hearing from no server for this long, which is 4/3
   * of the session timeout.
   */
  readonly expiryUs: Micros;
  /**
   * The idle time after which a client pings: one third of the session timeout, and at most 10 s.
   */
  readonly idleUs: Micros;
  /** The timeout for one connection attempt. */
  readonly connectWaitUs: Micros;
  /** The maximum delay before a client tries the next server. */
  readonly reconnectUs: Micros;
}

type SentByServers = ZooKeeperServerMessages & ServerToClientMessages;
export type ZooKeeperServerContext = Context<
  SentByServers,
  ZooKeeperServerTimerName,
  ZooKeeperParams,
  ZooKeeperServerRuleId
>;
export type ZooKeeperServerMessageContext = MessageContext<
  SentByServers,
  ZooKeeperServerTimerName,
  ZooKeeperParams,
  ZooKeeperServerRuleId
>;
type SentByClients = ClientToServerMessages & ServerToClientMessages;
export type ZooKeeperClientContext = Context<
  SentByClients,
  ZooKeeperClientTimerName,
  ZooKeeperParams,
  ZooKeeperClientRuleId
>;
export type ZooKeeperClientMessageContext = MessageContext<
  SentByClients,
  ZooKeeperClientTimerName,
  ZooKeeperParams,
  ZooKeeperClientRuleId
>;
