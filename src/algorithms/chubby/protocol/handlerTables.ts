/**
 * Handler tables that map each message and timer to its handler, for replicas and for clients.
 * Start reading here, then the voting handlers.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as changing from './masterWriteHandlers';
import * as client from './clientHandlers';
import {
  CHUBBY_INTER_REPLICA_MESSAGE_SCHEMAS,
  CHUBBY_CLIENT_REPLY_SCHEMAS,
  CHUBBY_CLIENT_REQUEST_SCHEMAS,
} from './messages';
import * as renewing from './leaseRenewalAndReplication';
import { applyChubbyInitialMaster } from './applyInitialMaster';
import * as sessions from './masterSessionHandlers';
import {
  copyChubbyClientState,
  copyChubbyReplicaState,
  createChubbyClientState,
  createChubbyReplicaState,
} from './state';
import type {
  ChubbyParams,
  ChubbyClientMessages,
  ChubbyClientState,
  ChubbyClientTimerName,
  ChubbyReplicaContext,
  ChubbyReplicaMessageContext,
  ChubbyReplicaMessages,
  ChubbyReplicaState,
  ChubbyReplicaTimerName,
} from './types';
import * as voting from './masterElection';

/** Wraps a handler so that a master whose lease has expired steps down before the handler runs. */
function withLeaseCheck<A extends readonly unknown[]>(
  handle: (s: ChubbyReplicaState, ...rest: A) => void,
  ctxIndex: 0 | 1,
): (s: ChubbyReplicaState, ...rest: A) => void {
  return (s, ...rest) => {
    voting.stepDownIfLeaseExpired(s, rest[ctxIndex] as ChubbyReplicaContext);
    handle(s, ...rest);
  };
}

type OnMessage<M> = (s: ChubbyReplicaState, message: M, ctx: ChubbyReplicaMessageContext) => void;

const guardMessage = <M>(handle: OnMessage<M>): OnMessage<M> => withLeaseCheck(handle, 1);

type OnTimer = (s: ChubbyReplicaState, ctx: ChubbyReplicaContext, key: string) => void;

const guardTimer = (handle: OnTimer): OnTimer => withLeaseCheck(handle, 0);

export const chubbyReplicaLayer: ProtocolLayer<
  ChubbyReplicaState,
  ChubbyReplicaMessages,
  ChubbyReplicaTimerName,
  ChubbyParams
> = {
  messages: { ...CHUBBY_INTER_REPLICA_MESSAGE_SCHEMAS, ...CHUBBY_CLIENT_REQUEST_SCHEMAS },
  sends: CHUBBY_CLIENT_REPLY_SCHEMAS,
  timers: [
    'backoff',
    'promise',
    'wait',
    'lease',
    'renew',
    'takeOver',
    'hold',
    'session',
    'lockDelay',
  ],
  suspect: 'backoff',
  init: createChubbyReplicaState,
  copyState: copyChubbyReplicaState,
  onStart: voting.onChubbyReplicaStart,
  onRestart: voting.onChubbyReplicaRestart,
  onInitialState: applyChubbyInitialMaster,
  on: {
    VOTE_REQ: guardMessage(voting.onMasterVoteRequest),
    VOTE: guardMessage(voting.onMasterVoteReply),
    RENEW: guardMessage(renewing.onRenewLease),
    RENEW_ACK: guardMessage(renewing.onRenewLeaseAck),
    WRITE: guardMessage(renewing.onReplicatedWrite),
    WRITE_ACK: guardMessage(renewing.onReplicatedWriteAck),
    WHO_IS_MASTER: guardMessage(sessions.onWhoIsMaster),
    OPEN: guardMessage(changing.onOpenSession),
    KEEPALIVE: guardMessage(sessions.onKeepAlive),
    ACQUIRE: guardMessage(changing.onChubbyAcquireLock),
    SET_CONTENTS: guardMessage(changing.onSetFileContents),
    RELEASE: guardMessage(changing.onReleaseLock),
  },
  timeouts: {
    backoff: guardTimer(voting.onElectionBackoffTimeout),
    promise: guardTimer(voting.onLeasePromiseTimeout),
    wait: guardTimer(voting.onRestartWaitTimeout),
    lease: guardTimer(voting.onMasterLeaseTimeout),
    renew: guardTimer(renewing.onLeaseRenewalDue),
    takeOver: guardTimer(changing.onMasterTakeover),
    hold: guardTimer(sessions.onKeepAliveHoldTimeout),
    session: guardTimer(changing.onMasterSessionLeaseTimeout),
    lockDelay: guardTimer(changing.onLockDelayTimeout),
  },
};

export const chubbyClientLayer: ProtocolLayer<
  ChubbyClientState,
  ChubbyClientMessages,
  ChubbyClientTimerName,
  ChubbyParams
> = {
  messages: CHUBBY_CLIENT_REPLY_SCHEMAS,
  sends: CHUBBY_CLIENT_REQUEST_SCHEMAS,
  timers: ['seek', 'clientLease', 'grace'],
  suspect: 'seek',
  init: createChubbyClientState,
  copyState: copyChubbyClientState,
  onStart: client.onChubbyClientStart,
  onRestart: client.onChubbyClientStart,
  on: {
    MASTER: client.onMasterLookupReply,
    OPENED: client.onSessionOpened,
    KEEPALIVE_REPLY: client.onKeepAliveReply,
    WRONG_EPOCH: client.onWrongEpoch,
    SESSION_EXPIRED: client.onSessionExpired,
    LOCK: client.onChubbyLockReply,
    CONTENTS_SET: client.onSetContentsReply,
  },
  timeouts: {
    seek: client.onMasterLookupTimeout,
    clientLease: client.onClientLeaseTimeout,
    grace: client.onGracePeriodTimeout,
  },
  actions: {
    release: (s, args: Json, ctx) => {
      client.releaseChubbyLock(s, args, ctx);
    },
  },
};
