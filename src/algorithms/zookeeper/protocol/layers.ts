/**
 * The protocol layers of servers and candidates, which map messages and timers to handlers. Start
 * reading here, then at `joinZooKeeperElection`.
 */
import type { ProtocolLayer } from '../../../engine/protocol';
import * as client from './clientSessionHandlers';
import { findConnection } from './serverConnections';
import * as ensemble from './ensembleCoordination';
import {
  SERVER_TO_SERVER_MESSAGES,
  SERVER_TO_CLIENT_MESSAGES,
  CLIENT_TO_SERVER_MESSAGES,
} from './messages';
import * as recipe from './electionRecipe';
import * as server from './serverRequestHandlers';
import { copyClientState, copyServerState, createClientState, createServerState } from './state';
import type {
  ZooKeeperClientState,
  ClientTimerName,
  ServerMessages,
  ZooKeeperServerState,
  ServerTimerName,
  ServerToClientMessages,
  ZooKeeperParams,
} from './types';

export const zooKeeperServerLayer: ProtocolLayer<
  ZooKeeperServerState,
  ServerMessages,
  ServerTimerName,
  ZooKeeperParams
> = {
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
  onStart: ensemble.onServerStart,
  onRestart: ensemble.onServerRestart,
  on: {
    Gone: server.onClientCrashed,
    Connect: server.onClientConnect,
    Create: server.onCreateZnode,
    GetChildren: server.onGetChildren,
    Exists: server.onZnodeExistsRequest,
    Delete: server.onDeleteZnode,
    Ping: server.onPing,
    Request: ensemble.onForwardedRequest,
    Revalidate: ensemble.onRevalidateSession,
    RevalidateReply: server.onRevalidateSessionReply,
    Touch: ensemble.onActiveSessionsReport,
  },
  timeouts: { tick: ensemble.onSessionExpiryTick, touch: ensemble.onReportActiveSessionsTimer },
  ups: { standing: ensemble.onEnsembleRoleChange, committed: ensemble.onTransactionsCommitted },
};

export const zooKeeperClientLayer: ProtocolLayer<
  ZooKeeperClientState,
  ServerToClientMessages,
  ClientTimerName,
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
  onStart: client.onClientStart,
  onRestart: client.onClientStart,
  on: {
    Gone: client.onServerCrashed,
    ConnectReply: client.onConnectReply,
    Closed: client.onConnectionClosed,
    CreateReply: recipe.onCreateZnodeReply,
    GetChildrenReply: recipe.onGetChildrenReply,
    ExistsReply: recipe.onZnodeExistsReply,
    DeleteReply: recipe.onDeleteZnodeReply,
    PingReply: client.onPingReply,
    NodeDeleted: recipe.onWatchedZnodeDeleted,
  },
  timeouts: {
    connectWait: client.onConnectTimeout,
    reconnect: client.onReconnectTimer,
    silence: client.onReadTimeout,
    expiry: client.onSessionTimeout,
    reply: client.onRequestTimeout,
    idle: client.onIdlePingTimer,
  },
  actions: {
    resign: (s, args, ctx) => {
      recipe.resignFromElection(s, args, ctx);
    },
  },
};
