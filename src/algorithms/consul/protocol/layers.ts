/**
 * The Consul protocol layers, which map each message and timer to its server or client handler.
 * Start reading here.
 */
import type { Json, Part } from '../../../engine/protocol';
import * as client from './client';
import { EMPTY } from './database';
import { TO_CLIENTS, TO_SERVERS } from './messages';
import * as server from './server';
import type {
  ClientContext,
  ClientMessageContext,
  ClientMessages,
  ClientState,
  ClientTimer,
  ConsulParams,
  ServerMessages,
  ServerState,
  ServerTimer,
} from './types';

/** The server's store layer, which runs on top of the Raft layer. */
export const serverPart: Part<ServerState, ServerMessages, ServerTimer, ConsulParams> = {
  messages: TO_SERVERS,
  sends: TO_CLIENTS,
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
    database: EMPTY,
    waiting: [],
    timers: [],
    blocked: [],
    freeAt: null,
  }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: server.onServerStart('start'),
  onRestart: server.onServerStart('restart'),
  on: {
    SessionCreate: server.onSessionCreate,
    SessionRenew: server.onSessionRenew,
    SessionDestroy: server.logged('destroy'),
    Acquire: server.onAcquire,
    Release: server.logged('release'),
    Query: server.onQuery,
  },
  timeouts: { session: server.onSession, block: server.onBlock },
  ups: { role: server.onRole, apply: server.onApply },
};

type OnMessage<M> = (s: ClientState, message: M, ctx: ClientMessageContext) => void;

/** Wraps a handler so that the client first checks whether its session has expired. */
function on<M>(handle: OnMessage<M>): OnMessage<M> {
  return (s, message, ctx) => {
    if (!client.stopIfOver(s, ctx)) handle(s, message, ctx);
  };
}

type OnTimer = (s: ClientState, ctx: ClientContext) => void;

function ring(handle: OnTimer): OnTimer {
  return (s, ctx) => {
    if (!client.stopIfOver(s, ctx)) handle(s, ctx);
  };
}

type Act = (s: ClientState, args: Json, ctx: ClientContext) => void;

function act(handle: Act): Act {
  return (s, args, ctx) => {
    if (client.stopIfOver(s, ctx)) ctx.refuse('noSession');
    else handle(s, args, ctx);
  };
}

export const clientPart: Part<ClientState, ClientMessages, ClientTimer, ConsulParams> = {
  messages: TO_CLIENTS,
  sends: TO_SERVERS,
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
  onStart: client.onClientStart,
  onRestart: client.onClientStart,
  on: {
    SessionCreateReply: on(client.onSessionCreateReply),
    SessionRenewReply: on(client.onSessionRenewReply),
    SessionDestroyReply: on(client.onSessionDestroyReply),
    AcquireReply: on(client.onAcquireReply),
    ReleaseReply: on(client.onReleaseReply),
    QueryReply: on(client.onQueryReply),
    NotLeader: on(client.onNotLeader),
    Closed: on(client.onClosed),
  },
  timeouts: {
    answer: ring(client.onAnswer),
    renew: ring(client.onRenew),
    sessionEnd: ring(client.onSessionEnd),
    retry: ring(client.onRetry),
    connection: ring(client.onConnection),
  },
  connection: { closed: 'Closed', isOpen: client.waitsFor },
  actions: { release: act(client.release), destroy: act(client.destroy) },
};
