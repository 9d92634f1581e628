/** What candidates and servers say: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { intOrNull } from '../../../lib/orNull';

/** A packet of a connection, numbered in each direction, as TCP does. */
const PACKET = { conn: 'int', at: 'int' } as const;
/** One node by its sequence number. */
const OF_NODE = { ...PACKET, node: 'int' } as const;

/** What candidates ask and servers handle. */
export const TO_SERVERS = {
  /** The sender's process has ended, and with it every connection: its machine says so. */
  Gone: {},
  Connect: { conn: 'int', session: intOrNull },
  Create: { ...PACKET, guid: 'int' },
  GetChildren: PACKET,
  Exists: OF_NODE,
  Delete: OF_NODE,
  Ping: PACKET,
} as const;

/** What servers answer and candidates handle. */
export const TO_CLIENTS = {
  Gone: {},
  /** `session` null: the one it asked for has expired. `timeout`: that of the session, ms. */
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

/** What servers say among themselves. */
export const AMONG_SERVERS = {
  /**
   * What a server passes on to its leader for a client: its packet `at` (0: it asks for a session). `number`: the
   * guid of a create, the node of a delete.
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
