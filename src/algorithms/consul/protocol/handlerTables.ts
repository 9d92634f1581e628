/**
 * The Consul protocol layers, which map each message and timer to its server or client handler.
 * Start reading here.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as client from './clientHandlers';
import { EMPTY_CONSUL_DATABASE } from './replicatedStateMachine';
import { CONSUL_REPLY_SCHEMAS, CONSUL_REQUEST_SCHEMAS } from './messages';
import * as server from './serverHandlers';
import type {
  ConsulClientContext,
  ConsulClientMessageContext,
  ConsulReplyMessages,
  ConsulClientState,
  ConsulClientTimerName,
  ConsulParams,
  ConsulRequestMessages,
  ConsulServerState,
  ConsulServerTimerName,
} from './types';

/** The server's store layer, which runs on top of the Raft layer. */
export const consulServerLayer: ProtocolLayer<
  ConsulServerState,
  ConsulRequestMessages,
  ConsulServerTimerName,
  ConsulParams
> = {
  messages: CONSUL_REQUEST_SCHEMAS,
  sends: CONSUL_REPLY_SCHEMAS,
  timers: ['session', 'block'],
  suspect: '',
  init: (env) => ({
    stable: { id: env.self },
    role: 'follower',
    leader: null,
    term: 0,
    applied: 0,
    appliedTerm: 0,
    ready: false,
    database: EMPTY_CONSUL_DATABASE,
    waiting: [],
    timers: [],
    blocked: [],
    freeAt: null,
  }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: server.createServerStartHandler('start'),
  onRestart: server.createServerStartHandler('restart'),
  on: {
    SessionCreate: server.onSessionCreate,
    SessionRenew: server.onSessionRenew,
    SessionDestroy: server.createReplicatedRequestHandler('destroy'),
    Acquire: server.onConsulAcquireLock,
    Release: server.createReplicatedRequestHandler('release'),
    Query: server.onBlockingQuery,
  },
  timeouts: { session: server.onSessionExpiryTimer, block: server.onBlockingQueryTimeout },
  ups: { role: server.onConsulRaftRoleChange, apply: server.onConsulApplyLogEntry },
};

type MessageHandler<M> = (
  s: ConsulClientState,
  message: M,
  ctx: ConsulClientMessageContext,
) => void;

/** Wraps a handler so that the client first checks whether its session has expired. */
function guardMessageHandler<M>(handle: MessageHandler<M>): MessageHandler<M> {
  return (s, message, ctx) => {
    if (!client.endSessionIfExpired(s, ctx)) handle(s, message, ctx);
  };
}

type TimerHandler = (s: ConsulClientState, ctx: ConsulClientContext) => void;

function guardTimerHandler(handle: TimerHandler): TimerHandler {
  return (s, ctx) => {
    if (!client.endSessionIfExpired(s, ctx)) handle(s, ctx);
  };
}

type ActionHandler = (s: ConsulClientState, args: Json, ctx: ConsulClientContext) => void;

function guardActionHandler(handle: ActionHandler): ActionHandler {
  return (s, args, ctx) => {
    if (client.endSessionIfExpired(s, ctx)) ctx.refuse('noSession');
    else handle(s, args, ctx);
  };
}

export const consulClientLayer: ProtocolLayer<
  ConsulClientState,
  ConsulReplyMessages,
  ConsulClientTimerName,
  ConsulParams
> = {
  messages: CONSUL_REPLY_SCHEMAS,
  sends: CONSUL_REQUEST_SCHEMAS,
  timers: ['answer', 'renew', 'sessionEnd', 'retry', 'connection'],
  suspect: 'retry',
  init: (env) => ({
    stable: { id: env.self },
    role: 'outside',
    store: null,
    number: 0,
    awaited: null,
    session: null,
    sessionEnd: null,
    renewal: null,
    lockIndex: null,
    token: null,
  }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: client.onConsulClientStart,
  onRestart: client.onConsulClientStart,
  on: {
    SessionCreateReply: guardMessageHandler(client.onSessionCreateReply),
    SessionRenewReply: guardMessageHandler(client.onSessionRenewReply),
    SessionDestroyReply: guardMessageHandler(client.onSessionDestroyReply),
    AcquireReply: guardMessageHandler(client.onAcquireLockReply),
    ReleaseReply: guardMessageHandler(client.onReleaseLockReply),
    QueryReply: guardMessageHandler(client.onLockQueryReply),
    NotLeader: guardMessageHandler(client.onNotLeaderReply),
    Closed: guardMessageHandler(client.onConnectionClosed),
  },
  timeouts: {
    answer: guardTimerHandler(client.onConsulRequestTimeout),
    renew: guardTimerHandler(client.onSessionRenewTimer),
    sessionEnd: guardTimerHandler(client.onSessionEndTimer),
    retry: guardTimerHandler(client.onLockRetryTimer),
    connection: guardTimerHandler(client.onConnectionTimeout),
  },
  connection: { closed: 'Closed', isOpen: client.hasPendingRequestTo },
  actions: {
    release: guardActionHandler(client.releaseConsulLock),
    destroy: guardActionHandler(client.destroySession),
  },
};
