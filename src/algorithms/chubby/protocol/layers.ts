/**
 * Handler tables that map each message and timer to its handler, for replicas and for clients.
 * Start reading here, then the voting handlers.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as changing from './databaseUpdates';
import * as client from './clientHandlers';
import { INTER_REPLICA_MESSAGES, MESSAGES_TO_CLIENTS, MESSAGES_TO_REPLICAS } from './messages';
import * as renewing from './leaseRenewalAndReplication';
import { onInitialState } from './initialState';
import * as sessions from './masterSessionHandlers';
import { copyClientState, copyReplicaState, createClientState, createReplicaState } from './state';
import type {
  ChubbyParams,
  ClientMessages,
  ChubbyClientState,
  ClientTimerName,
  ReplicaHandlerContext,
  ReplicaMessageContext,
  ReplicaMessages,
  ChubbyReplicaState,
  ReplicaTimerName,
} from './types';
import * as voting from './masterElection';

/** Wraps a handler so that a master whose lease has expired steps down before the handler runs. */
function withLeaseCheck<A extends readonly unknown[]>(
  handle: (s: ChubbyReplicaState, ...rest: A) => void,
  ctxIndex: 0 | 1,
): (s: ChubbyReplicaState, ...rest: A) => void {
  return (s, ...rest) => {
    voting.stepDownIfLeaseExpired(s, rest[ctxIndex] as ReplicaHandlerContext);
    handle(s, ...rest);
  };
}

type OnMessage<M> = (s: ChubbyReplicaState, message: M, ctx: ReplicaMessageContext) => void;

const guardMessage = <M>(handle: OnMessage<M>): OnMessage<M> => withLeaseCheck(handle, 1);

type OnTimer = (s: ChubbyReplicaState, ctx: ReplicaHandlerContext, key: string) => void;

const guardTimer = (handle: OnTimer): OnTimer => withLeaseCheck(handle, 0);

export const replicaLayer: ProtocolLayer<
  ChubbyReplicaState,
  ReplicaMessages,
  ReplicaTimerName,
  ChubbyParams
> = {
  messages: { ...INTER_REPLICA_MESSAGES, ...MESSAGES_TO_REPLICAS },
  sends: MESSAGES_TO_CLIENTS,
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
  init: createReplicaState,
  copyState: copyReplicaState,
  onStart: voting.onReplicaStart,
  onRestart: voting.onReplicaRestart,
  onInitialState,
  on: {
    VOTE_REQ: guardMessage(voting.onVoteRequest),
    VOTE: guardMessage(voting.onVote),
    RENEW: guardMessage(renewing.onRenewLease),
    RENEW_ACK: guardMessage(renewing.onRenewLeaseAck),
    WRITE: guardMessage(renewing.onReplicatedWrite),
    WRITE_ACK: guardMessage(renewing.onWriteAck),
    WHO_IS_MASTER: guardMessage(sessions.onWhoIsMaster),
    OPEN: guardMessage(changing.onOpenSession),
    KEEPALIVE: guardMessage(sessions.onKeepAlive),
    ACQUIRE: guardMessage(changing.onAcquireLock),
    SET_CONTENTS: guardMessage(changing.onSetFileContents),
    RELEASE: guardMessage(changing.onReleaseLock),
  },
  timeouts: {
    backoff: guardTimer(voting.onElectionBackoffTimeout),
    promise: guardTimer(voting.onPromiseTimeout),
    wait: guardTimer(voting.onRestartWaitTimeout),
    lease: guardTimer(voting.onLeaseTimeout),
    renew: guardTimer(renewing.onLeaseRenewalDue),
    takeOver: guardTimer(changing.onMasterTakeover),
    hold: guardTimer(sessions.onKeepAliveHoldTimeout),
    session: guardTimer(changing.onSessionTimeout),
    lockDelay: guardTimer(changing.onLockDelayTimeout),
  },
};

export const clientLayer: ProtocolLayer<
  ChubbyClientState,
  ClientMessages,
  ClientTimerName,
  ChubbyParams
> = {
  messages: MESSAGES_TO_CLIENTS,
  sends: MESSAGES_TO_REPLICAS,
  timers: ['seek', 'clientLease', 'grace'],
  suspect: 'seek',
  init: createClientState,
  copyState: copyClientState,
  onStart: client.onClientStart,
  onRestart: client.onClientStart,
  on: {
    MASTER: client.onMasterLookupReply,
    OPENED: client.onSessionOpened,
    KEEPALIVE_REPLY: client.onKeepAliveReply,
    WRONG_EPOCH: client.onWrongEpoch,
    SESSION_EXPIRED: client.onSessionExpired,
    LOCK: client.onLockReply,
    CONTENTS_SET: client.onSetContentsReply,
  },
  timeouts: {
    seek: client.onMasterLookupTimeout,
    clientLease: client.onClientLeaseTimeout,
    grace: client.onGracePeriodTimeout,
  },
  actions: {
    release: (s, args: Json, ctx) => {
      client.releaseLock(s, args, ctx);
    },
  },
};
