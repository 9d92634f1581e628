/**
 * The etcd protocol layers, which map each message and timer to its server or client handler. Start
 * reading here.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as client from './client';
import { EMPTY_DATABASE } from './database';
import * as election from './election';
import { CLIENT_MESSAGE_SCHEMAS, SERVER_MESSAGE_SCHEMAS } from './messages';
import * as store from './store';
import type {
  ClientMessages,
  ClientState,
  ClientTimer,
  EtcdParams,
  StoreMessages,
  StoreState,
  StoreTimer,
} from './types';

/**
 * The server's store layer, which runs on top of the Raft layer. Client messages arrive in order,
 * as on a gRPC stream.
 */
export const etcdServerLayer: ProtocolLayer<StoreState, StoreMessages, StoreTimer, EtcdParams> = {
  messages: SERVER_MESSAGE_SCHEMAS,
  sends: CLIENT_MESSAGE_SCHEMAS,
  timers: ['expiry'],
  suspect: '',
  ordered: true,
  wallClock: ({ wallClock }) => wallClock,
  init: (env) => ({
    stable: { id: env.self },
    role: 'follower',
    leader: null,
    term: 0,
    applied: 0,
    database: EMPTY_DATABASE,
    waiting: [],
    expiries: [],
    parked: [],
    observers: [],
    watchers: [],
  }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: store.createServerStartHandler('start'),
  onRestart: store.createServerStartHandler('restart'),
  on: {
    LeaseGrant: store.createLoggedRequestHandler('grant'),
    LeaseKeepAlive: store.onLeaseKeepAlive,
    LeaseRevoke: store.createLoggedRequestHandler('close'),
    Campaign: store.createLoggedRequestHandler('create'),
    Range: store.createLoggedRequestHandler('range'),
    Proclaim: store.createLoggedRequestHandler('proclaim'),
    Resign: store.createLoggedRequestHandler('resign'),
    Watch: store.onWatch,
  },
  timeouts: { expiry: store.onLeaseExpiryCheck },
  ups: { role: store.onRaftRoleChange, apply: store.onApply },
};

export const etcdClientLayer: ProtocolLayer<ClientState, ClientMessages, ClientTimer, EtcdParams> =
  {
    messages: CLIENT_MESSAGE_SCHEMAS,
    sends: SERVER_MESSAGE_SCHEMAS,
    timers: ['answer', 'renew', 'leaseEnd'],
    suspect: 'leaseEnd',
    ordered: true,
    connection: { closed: 'Closed', isOpen: (s: ClientState, other) => s.store === other },
    init: (env) => ({
      stable: { id: env.self },
      role: 'outside',
      store: null,
      number: 0,
      awaited: null,
      lease: null,
      isDone: false,
      leaseEnd: null,
      leaseLengthUs: 0,
      looksFromUs: null,
      isRenewing: false,
      rev: null,
      value: '',
      wanted: null,
      before: null,
      observed: null,
    }),
    copyState: (s) => ({ ...s, stable: { ...s.stable } }),
    onStart: client.onClientStart,
    onRestart: client.onClientStart,
    on: {
      LeaseGrantReply: client.onLeaseGrantReply,
      LeaseKeepAliveReply: client.onLeaseKeepAliveReply,
      LeaseRevokeReply: election.onLeaseRevokeReply,
      CampaignReply: election.onCampaignReply,
      RangeReply: election.onRangeReply,
      ProclaimReply: election.onProclaimReply,
      ResignReply: election.onResignReply,
      Deleted: election.onDeleted,
      Leader: election.onLeader,
      NotLeader: client.onNotLeader,
      Closed: client.onClosed,
    },
    timeouts: {
      answer: client.onRequestTimeout,
      renew: client.onKeepAliveTimer,
      leaseEnd: client.onLeaseDeadlineCheck,
    },
    actions: {
      resign: (s, args: Json, ctx) => election.onResign(s, args, ctx),
      close: (s, args: Json, ctx) => election.onClose(s, args, ctx),
      campaign: (s, args: Json, ctx) => election.onCampaign(s, args, ctx),
    },
  };
