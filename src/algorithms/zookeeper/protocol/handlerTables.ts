/**
 * The protocol layers of servers and candidates, which map messages and timers to handlers. Start
 * reading here, then at `joinZooKeeperElection`.
 */
import type { ProtocolLayer } from '../../../engine/protocol';
import * as client from './clientSessionHandlers';
import { findClientConnection } from './serverConnections';
import * as ensemble from './ensembleCoordination';
import {
  ZOOKEEPER_INTER_SERVER_SCHEMAS,
  ZOOKEEPER_REPLY_SCHEMAS,
  ZOOKEEPER_REQUEST_SCHEMAS,
} from './messages';
import * as recipe from './electionRecipe';
import * as server from './serverRequestHandlers';
import {
  copyZooKeeperClientState,
  copyZooKeeperServerState,
  createZooKeeperClientState,
  createZooKeeperServerState,
} from './state';
import type {
  ZooKeeperClientState,
  ZooKeeperClientTimerName,
  ZooKeeperServerMessages,
  ZooKeeperServerState,
  ZooKeeperServerTimerName,
  ServerToClientMessages,
  ZooKeeperParams,
} from './types';

export const zooKeeperServerLayer: ProtocolLayer<
  ZooKeeperServerState,
  ZooKeeperServerMessages,
  ZooKeeperServerTimerName,
  ZooKeeperParams
> = {
  messages: { ...ZOOKEEPER_REQUEST_SCHEMAS, ...ZOOKEEPER_INTER_SERVER_SCHEMAS },
  sends: ZOOKEEPER_REPLY_SCHEMAS,
  timers: ['tick', 'touch'],
  suspect: 'tick',
  // Models TCP: messages arrive in order and without duplicates. A lost message shows up as a gap
  // in the sequence numbers.
  ordered: true,
  connection: {
    closed: 'Gone',
    isOpen: (s, client) => findClientConnection(s, client) !== undefined,
  },
  refuse: ({ type, conn }) => (type === 'Connect' ? { type: 'Closed', conn } : null),
  wallClock: ({ wallClock }) => wallClock,
  init: createZooKeeperServerState,
  copyState: copyZooKeeperServerState,
  onStart: ensemble.onZooKeeperServerStart,
  onRestart: ensemble.onZooKeeperServerRestart,
  on: {
    Gone: server.onClientCrashed,
    Connect: server.onClientConnect,
    Create: server.onCreateZnode,
    GetChildren: server.onGetChildren,
    Exists: server.onZnodeExistsRequest,
    Delete: server.onDeleteZnode,
    Ping: server.onClientPing,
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
  ZooKeeperClientTimerName,
  ZooKeeperParams
> = {
  messages: ZOOKEEPER_REPLY_SCHEMAS,
  sends: ZOOKEEPER_REQUEST_SCHEMAS,
  timers: ['connectWait', 'reconnect', 'silence', 'expiry', 'reply', 'idle'],
  suspect: 'silence',
  ordered: true,
  connection: { closed: 'Gone', isOpen: (s, server) => s.link !== 'apart' && s.server === server },
  init: createZooKeeperClientState,
  copyState: copyZooKeeperClientState,
  onStart: client.onZooKeeperClientStart,
  onRestart: client.onZooKeeperClientStart,
  on: {
    Gone: client.onServerCrashed,
    ConnectReply: client.onConnectReply,
    Closed: client.onZooKeeperConnectionClosed,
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
    expiry: client.onClientSessionTimeout,
    reply: client.onZooKeeperRequestTimeout,
    idle: client.onIdlePingTimer,
  },
  actions: {
    resign: (s, args, ctx) => {
      recipe.resignFromElection(s, args, ctx);
    },
  },
};
