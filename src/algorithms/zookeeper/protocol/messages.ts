/**
 * Message schemas for candidates and servers. Fields are listed in the order in which they are
 * hashed.
 */
import type { ElectionMessages } from '../../../engine/protocol';
import { intOrNull } from '../../../lib/orNull';

/** The connection ID and a sequence number, counted separately in each direction as in TCP. */
const PACKET = { conn: 'int', at: 'int' } as const;
/** A packet that identifies a znode by its sequence number. */
const OF_NODE = { ...PACKET, node: 'int' } as const;

export const TO_SERVERS = {
  /** Sent by the host of a crashed process to close that process's connections. */
  Gone: {},
  Connect: { conn: 'int', session: intOrNull },
  Create: { ...PACKET, guid: 'int' },
  GetChildren: PACKET,
  Exists: OF_NODE,
  Delete: OF_NODE,
  Ping: PACKET,
} as const;

export const TO_CLIENTS = {
  Gone: {},
  /**
   * `session` is null if the requested session has expired. `timeout` is the session timeout in
   * milliseconds.
   */
  ConnectReply: { conn: 'int', session: intOrNull, timeout: 'int' },
  Closed: { conn: 'int' },
  CreateReply: { ...OF_NODE, czxid: 'int' },
  GetChildrenReply: {
    ...PACKET,
    children: { list: { node: 'int', owner: 'id', guid: 'int', czxid: 'int' } },
  },
  ExistsReply: { ...OF_NODE, exists: 'bool' },
  DeleteReply: OF_NODE,
  PingReply: PACKET,
  NodeDeleted: OF_NODE,
} as const;

export const AMONG_SERVERS = {
  /**
   * A client write forwarded to the ensemble leader. `at` is the client's packet number, or 0 when
   * opening a session. `number` is the GUID for a create or the znode for a delete.
   */
  Request: {
    epoch: 'int',
    op: 'text',
    client: 'id',
    conn: 'int',
    at: 'int',
    session: intOrNull,
    number: intOrNull,
  },
  Revalidate: { epoch: 'int', client: 'id', conn: 'int', session: 'int' },
  RevalidateReply: { client: 'id', conn: 'int', upTo: 'int' },
  Touch: { epoch: 'int', sessions: { list: 'int' } },
} as const;

/** The recipe's requests. A waiting candidate also sends `GetChildren` in place of a ping, which is not counted. */
export const ELECTION_MESSAGES: ElectionMessages<
  keyof typeof TO_SERVERS | keyof typeof TO_CLIENTS
> = {
  Create: 'always',
  CreateReply: 'always',
  GetChildren: (_message, { after }) =>
    (after as { asked?: readonly string[] } | null)?.asked?.at(-1) === 'list',
  GetChildrenReply: 'reply',
  Exists: 'always',
  ExistsReply: 'always',
  NodeDeleted: 'always',
};
