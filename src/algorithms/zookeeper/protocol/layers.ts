/**
 * The protocol layers of servers and candidates, which map messages and timers to handlers. Start
 * reading here, then at `volunteer`.
 */
import type { Part } from '../../../engine/protocol';
import * as client from './client';
import { connOf } from './connections';
import * as ensemble from './ensemble';
import { AMONG_SERVERS, TO_CLIENTS, TO_SERVERS } from './messages';
import * as recipe from './recipe';
import * as server from './server';
import { copyClient, copyServer, initClient, initServer } from './state';
import type {
  ClientState,
  ClientTimer,
  ServerMessages,
  ServerState,
  ServerTimer,
  ToClients,
  ZooKeeperParams,
} from './types';

export const serverPart: Part<ServerState, ServerMessages, ServerTimer, ZooKeeperParams> = {
  messages: { ...TO_SERVERS, ...AMONG_SERVERS },
  sends: TO_CLIENTS,
  timers: ['tick', 'touch'],
  suspect: 'tick',
  // Models TCP: messages arrive in order and without duplicates. A lost message shows up as a gap
  // in the sequence numbers.
  ordered: true,
  connection: { closed: 'Gone', isOpen: (s, client) => connOf(s, client) !== undefined },
  refuse: ({ type, conn }) => (type === 'Connect' ? { type: 'Closed', conn } : null),
  wallClock: ({ wallClock }) => wallClock,
  init: initServer,
  copyState: copyServer,
  onStart: ensemble.onStart,
  onRestart: ensemble.onRestart,
  on: {
    Gone: server.onGone,
    Connect: server.onConnect,
    Create: server.onCreate,
    GetChildren: server.onGetChildren,
    Exists: server.onExists,
    Delete: server.onDelete,
    Ping: server.onPing,
    Request: ensemble.onRequest,
    Revalidate: ensemble.onRevalidate,
    RevalidateReply: server.onRevalidateReply,
    Touch: ensemble.onTouch,
  },
  timeouts: { tick: ensemble.onTick, touch: ensemble.onTouchDue },
  ups: { standing: ensemble.onStanding, committed: ensemble.onCommitted },
};

export const clientPart: Part<ClientState, ToClients, ClientTimer, ZooKeeperParams> = {
  messages: TO_CLIENTS,
  sends: TO_SERVERS,
  timers: ['connectWait', 'reconnect', 'silence', 'expiry', 'reply', 'idle'],
  suspect: 'silence',
  ordered: true,
  connection: { closed: 'Gone', isOpen: (s, server) => s.link !== 'apart' && s.server === server },
  init: initClient,
  copyState: copyClient,
  onStart: client.onStart,
  onRestart: client.onStart,
  on: {
    Gone: client.onGone,
    ConnectReply: client.onConnectReply,
    Closed: client.onClosed,
    CreateReply: recipe.onCreateReply,
    GetChildrenReply: recipe.onChildren,
    ExistsReply: recipe.onExistsReply,
    DeleteReply: recipe.onDeleteReply,
    PingReply: client.onPingReply,
    NodeDeleted: recipe.onNodeDeleted,
  },
  timeouts: {
    connectWait: client.onConnectWait,
    reconnect: client.onReconnect,
    silence: client.onSilence,
    expiry: client.onExpiry,
    reply: client.onReplyLate,
    idle: client.onIdle,
  },
  actions: {
    resign: (s, args, ctx) => {
      recipe.resign(s, args, ctx);
    },
  },
};
