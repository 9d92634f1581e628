/**
 * The etcd protocol layers, which map each message and timer to its server or client handler. Start
 * reading here.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as client from './clientConnectionAndLease';
import { EMPTY_ETCD_DATABASE } from './replicatedStateMachine';
import * as election from './election';
import { ETCD_REPLY_SCHEMAS, ETCD_REQUEST_SCHEMAS } from './messages';
import * as store from './serverHandlers';
import type {
  EtcdClientMessages,
  EtcdClientState,
  EtcdClientTimerName,
  EtcdParams,
  EtcdServerMessages,
  EtcdServerState,
  EtcdServerTimerName,
} from './types';

/**
 * The server's store layer, which runs on top of the Raft layer. Client messages arrive in order,
 * as on a gRPC stream.
 */
export const etcdServerLayer: ProtocolLayer<
  EtcdServerState,
  EtcdServerMessages,
  EtcdServerTimerName,
  EtcdParams
> = {
  messages: ETCD_REQUEST_SCHEMAS,
  sends: ETCD_REPLY_SCHEMAS,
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
    database: EMPTY_ETCD_DATABASE,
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
    LeaseGrant: store.createReplicatedRequestHandler('grant'),
    LeaseKeepAlive: store.onLeaseKeepAlive,
    LeaseRevoke: store.createReplicatedRequestHandler('close'),
    Campaign: store.createReplicatedRequestHandler('create'),
    Range: store.createReplicatedRequestHandler('range'),
    Proclaim: store.createReplicatedRequestHandler('proclaim'),
    Resign: store.createReplicatedRequestHandler('resign'),
    Watch: store.onWatchRequest,
  },
  timeouts: { expiry: store.onLeaseExpiryCheck },
  ups: { role: store.onEtcdRaftRoleChange, apply: store.onEtcdApplyLogEntry },
};

export const etcdClientLayer: ProtocolLayer<
  EtcdClientState,
  EtcdClientMessages,
  EtcdClientTimerName,
  EtcdParams
> = {
  messages: ETCD_REPLY_SCHEMAS,
  sends: ETCD_REQUEST_SCHEMAS,
  timers: ['answer', 'renew', 'leaseEnd'],
  suspect: 'leaseEnd',
  ordered: true,
  connection: { closed: 'Closed', isOpen: (s: EtcdClientState, other) => s.store === other },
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
  onStart: client.onEtcdClientStart,
  onRestart: client.onEtcdClientStart,
  on: {
    LeaseGrantReply: client.onLeaseGrantReply,
    LeaseKeepAliveReply: client.onLeaseKeepAliveReply,
    LeaseRevokeReply: election.onLeaseRevokeReply,
    CampaignReply: election.onCampaignReply,
    RangeReply: election.onRangeReply,
    ProclaimReply: election.onProclaimReply,
    ResignReply: election.onResignReply,
    Deleted: election.onWatchedKeyDeleted,
    Leader: election.onLeaderNotification,
    NotLeader: client.onEtcdNotLeaderReply,
    Closed: client.onEtcdConnectionClosed,
  },
  timeouts: {
    answer: client.onEtcdRequestTimeout,
    renew: client.onKeepAliveTimer,
    leaseEnd: client.onLeaseDeadlineCheck,
  },
  actions: {
    resign: (s, args: Json, ctx) => election.onResignAction(s, args, ctx),
    close: (s, args: Json, ctx) => election.onCloseSession(s, args, ctx),
    campaign: (s, args: Json, ctx) => election.onCampaignAction(s, args, ctx),
  },
};
