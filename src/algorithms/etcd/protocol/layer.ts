/** The client's layer, which maps each message, timer and action to its handler. */
import type { NodeEnv } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import * as election from './election';
import * as lease from './lease';
import { REPLIES, REQUESTS } from './messages';
import type { ClientState, Params } from './types';

export const client = defineLayer({
  manualStatus: true,
  messages: REPLIES,
  sends: REQUESTS,
  ordered: true,
  connection: { closed: 'Closed', isOpen: (s, other) => s.store === other },
  initialState: (env: NodeEnv<Params>): ClientState => ({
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
  onStart: lease.onStart,
  onMessage: {
    LeaseGrantReply: lease.onGrantReply,
    LeaseKeepAliveReply: lease.onKeepAliveReply,
    LeaseRevokeReply: election.onRevokeReply,
    CampaignReply: election.onCampaignReply,
    RangeReply: election.onRangeReply,
    ProclaimReply: election.onProclaimReply,
    ResignReply: election.onResignReply,
    Deleted: election.onDeleted,
    Leader: election.onLeader,
    NotLeader: lease.onNotLeader,
    Closed: lease.onClosed,
  },
  onTimer: {
    answer: lease.onRequestTimeout,
    renew: lease.onKeepAliveTimer,
    leaseEnd: lease.onLeaseDeadlineCheck,
  },
  failureTimer: 'leaseEnd',
  actions: {
    resign: election.onResignAction,
    close: election.onCloseAction,
    campaign: election.onCampaignAction,
  },
});
