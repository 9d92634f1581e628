/** The clients' layers, which map each message, timer and action to its handler. */
import type { NodeEnv, NodeId } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import * as election from './election';
import * as lease from './lease';
import { REPLIES, REQUESTS, SINGLE_KEY_REPLIES, SINGLE_KEY_REQUESTS } from './messages';
import { onRevokeReply } from './session';
import * as singleKey from './singleKey/election';
import * as read from './singleKey/read';
import type { ClientState, Params, SingleKeyClientState } from './types';

function createClientState(env: NodeEnv<Params>): ClientState {
  return {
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
  };
}

/** The connection and the lease, which both variants have. */
const common = {
  manualStatus: true,
  ordered: true,
  connection: { closed: 'Closed', isOpen: (s: ClientState, other: NodeId) => s.store === other },
  onStart: lease.onStart,
  onMessage: {
    LeaseGrantReply: lease.onGrantReply,
    LeaseKeepAliveReply: lease.onKeepAliveReply,
    LeaseRevokeReply: onRevokeReply,
    NotLeader: lease.onNotLeader,
    Closed: lease.onClosed,
  },
  onTimer: {
    answer: lease.onRequestTimeout,
    renew: lease.onKeepAliveTimer,
    leaseEnd: lease.onLeaseDeadlineCheck,
  },
  failureTimer: 'leaseEnd',
} as const;

export const client = defineLayer({
  ...common,
  messages: REPLIES,
  sends: REQUESTS,
  initialState: createClientState,
  onMessage: {
    ...common.onMessage,
    CampaignReply: election.onCampaignReply,
    RangeReply: election.onRangeReply,
    ProclaimReply: election.onProclaimReply,
    ResignReply: election.onResignReply,
    Deleted: election.onDeleted,
    Leader: election.onLeader,
  },
  actions: {
    resign: election.onResignAction,
    close: election.onCloseAction,
    campaign: election.onCampaignAction,
  },
});

export const singleKeyClient = defineLayer({
  ...common,
  messages: SINGLE_KEY_REPLIES,
  sends: SINGLE_KEY_REQUESTS,
  initialState: (env: NodeEnv<Params>): SingleKeyClientState => ({
    ...createClientState(env),
    read: null,
  }),
  onMessage: {
    ...common.onMessage,
    TxnReply: singleKey.onTxnReply,
    Deleted: singleKey.onDeleted,
    GetReply: read.onGetReply,
  },
  onTimer: { ...common.onTimer, read: read.onReadTimeout },
  actions: { resign: singleKey.onResignAction, read: read.onReadAction },
});
