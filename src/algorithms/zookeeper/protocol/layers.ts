/**
 * The protocol layers of servers and candidates, which map messages and timers to handlers. Start
 * reading here, then at `volunteer`.
 */
import type { ProtocolLayer } from '../../../engine/protocol';
import * as client from './client';
import { findConnection } from './serverConnections';
import * as ensemble from './ensemble';
import {
  SERVER_TO_SERVER_MESSAGES,
  SERVER_TO_CLIENT_MESSAGES,
  CLIENT_TO_SERVER_MESSAGES,
} from './messages';
import * as recipe from './recipe';
import * as server from './server';
import { copyClientState, copyServerState, createClientState, createServerState } from './state';
import type {
  ClientState,
  ClientTimer,
  ServerMessages,
  ServerState,
  ServerTimer,
  ServerToClientMessages,
  ZooKeeperParams,
} from './types';

export const serverLayer: ProtocolLayer<ServerState, ServerMessages, ServerTimer, ZooKeeperParams> =
  {
    messages: { ...CLIENT_TO_SERVER_MESSAGES, ...SERVER_TO_SERVER_MESSAGES },
    sends: SERVER_TO_CLIENT_MESSAGES,
    timers: ['tick', 'touch'],
    suspect: 'tick',
    // Models TCP: messages arrive in order and without duplicates. A lost message shows up as a gap
    // in the sequence numbers.
    ordered: true,
    connection: { closed: 'Gone', isOpen: (s, client) => findConnection(s, client) !== undefined },
    refuse: ({ type, conn }) => (type === 'Connect' ? { type: 'Closed', conn } : null),
    wallClock: ({ wallClock }) => wallClock,
    init: createServerState,
    copyState: copyServerState,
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
      Request: ensemble.onForwardedRequest,
      Revalidate: ensemble.onRevalidate,
      RevalidateReply: server.onRevalidateReply,
      Touch: ensemble.onTouch,
    },
    timeouts: { tick: ensemble.onTick, touch: ensemble.onTouchDue },
    ups: { standing: ensemble.onRoleChange, committed: ensemble.onCommitted },
  };

export const clientLayer: ProtocolLayer<
  ClientState,
  ServerToClientMessages,
  ClientTimer,
  ZooKeeperParams
> = {
  messages: SERVER_TO_CLIENT_MESSAGES,
  sends: CLIENT_TO_SERVER_MESSAGES,
  timers: ['connectWait', 'reconnect', 'silence', 'expiry', 'reply', 'idle'],
  suspect: 'silence',
  ordered: true,
  connection: { closed: 'Gone', isOpen: (s, server) => s.link !== 'apart' && s.server === server },
  init: createClientState,
  copyState: copyClientState,
  onStart: client.onStart,
  onRestart: client.onStart,
  on: {
    Gone: client.onGone,
    ConnectReply: client.onConnectReply,
    Closed: client.onClosed,
    CreateReply: recipe.onCreateReply,
    GetChildrenReply: recipe.onGetChildrenReply,
    ExistsReply: recipe.onExistsReply,
    DeleteReply: recipe.onDeleteReply,
    PingReply: client.onPingReply,
    NodeDeleted: recipe.onNodeDeleted,
  },
  timeouts: {
    connectWait: client.onConnectTimeout,
    reconnect: client.onReconnect,
    silence: client.onReadTimeout,
    expiry: client.onSessionTimeout,
    reply: client.onRequestTimeout,
    idle: client.onIdle,
  },
  actions: {
    resign: (s, args, ctx) => {
      recipe.resign(s, args, ctx);
    },
  },
};
