/**
 * The etcd protocol layers, which map each message and timer to its server or client handler. Start
 * reading here.
 */
import type { Json, Part } from '../../../engine/protocol';
import * as client from './client';
import { EMPTY } from './database';
import * as election from './election';
import { TO_CLIENTS, TO_STORE } from './messages';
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
export const storePart: Part<StoreState, StoreMessages, StoreTimer, EtcdParams> = {
  messages: TO_STORE,
  sends: TO_CLIENTS,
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
    database: EMPTY,
    waiting: [],
    expiries: [],
    parked: [],
    observers: [],
    watchers: [],
  }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: store.onStoreStart('start'),
  onRestart: store.onStoreStart('restart'),
  on: {
    LeaseGrant: store.logged('grant'),
    LeaseKeepAlive: store.onLeaseKeepAlive,
    LeaseRevoke: store.logged('close'),
    Campaign: store.logged('create'),
    Range: store.logged('range'),
    Proclaim: store.logged('proclaim'),
    Resign: store.logged('resign'),
    Watch: store.onWatch,
  },
  timeouts: { expiry: store.onExpiry },
  ups: { role: store.onRole, apply: store.onApply },
};

export const clientPart: Part<ClientState, ClientMessages, ClientTimer, EtcdParams> = {
  messages: TO_CLIENTS,
  sends: TO_STORE,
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
    answer: client.onAnswer,
    renew: client.onRenew,
    leaseEnd: client.onLeaseEnd,
  },
  actions: {
    resign: (s, args: Json, ctx) => election.onResign(s, args, ctx),
    close: (s, args: Json, ctx) => election.onClose(s, args, ctx),
    campaign: (s, args: Json, ctx) => election.onCampaign(s, args, ctx),
  },
};
