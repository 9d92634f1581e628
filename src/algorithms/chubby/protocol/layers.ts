/**
 * Handler tables that map each message and timer to its handler, for replicas and for clients.
 * Start reading here, then the voting handlers.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as changing from './databaseUpdates';
import * as client from './client';
import { INTER_REPLICA_MESSAGES, MESSAGES_TO_CLIENTS, MESSAGES_TO_REPLICAS } from './messages';
import * as renewing from './renewalAndReplication';
import { onInitialState } from './initialState';
import * as sessions from './sessions';
import { copyClient, copyReplica, initClient, initReplica } from './state';
import type {
  ChubbyParams,
  ClientMessages,
  ClientState,
  ClientTimer,
  ReplicaContext,
  ReplicaMessageContext,
  ReplicaMessages,
  ReplicaState,
  ReplicaTimer,
} from './types';
import * as voting from './voting';

/** Wraps a handler so that a master whose lease has expired steps down before the handler runs. */
function withLeaseCheck<A extends readonly unknown[]>(
  handle: (s: ReplicaState, ...rest: A) => void,
  ctxIndex: 0 | 1,
): (s: ReplicaState, ...rest: A) => void {
  return (s, ...rest) => {
    voting.stepDownIfLeaseExpired(s, rest[ctxIndex] as ReplicaContext);
    handle(s, ...rest);
  };
}

type OnMessage<M> = (s: ReplicaState, message: M, ctx: ReplicaMessageContext) => void;

const guardMessage = <M>(handle: OnMessage<M>): OnMessage<M> => withLeaseCheck(handle, 1);

type OnTimer = (s: ReplicaState, ctx: ReplicaContext, key: string) => void;

const guardTimer = (handle: OnTimer): OnTimer => withLeaseCheck(handle, 0);

export const replicaLayer: ProtocolLayer<
  ReplicaState,
  ReplicaMessages,
  ReplicaTimer,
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
  init: initReplica,
  copyState: copyReplica,
  onStart: voting.onStart,
  onRestart: voting.onRestart,
  onInitialState,
  on: {
    VOTE_REQ: guardMessage(voting.onVoteReq),
    VOTE: guardMessage(voting.onVote),
    RENEW: guardMessage(renewing.onRenew),
    RENEW_ACK: guardMessage(renewing.onRenewAck),
    WRITE: guardMessage(renewing.onWrite),
    WRITE_ACK: guardMessage(renewing.onWriteAck),
    WHO_IS_MASTER: guardMessage(sessions.onWhoIsMaster),
    OPEN: guardMessage(changing.onOpen),
    KEEPALIVE: guardMessage(sessions.onKeepAlive),
    ACQUIRE: guardMessage(changing.onAcquire),
    SET_CONTENTS: guardMessage(changing.onSetContents),
    RELEASE: guardMessage(changing.onRelease),
  },
  timeouts: {
    backoff: guardTimer(voting.onBackoffTimeout),
    promise: guardTimer(voting.onPromiseTimeout),
    wait: guardTimer(voting.onRestartWaitTimeout),
    lease: guardTimer(voting.onLeaseTimeout),
    renew: guardTimer(renewing.onRenewDue),
    takeOver: guardTimer(changing.onTakeOver),
    hold: guardTimer(sessions.onHoldTimeout),
    session: guardTimer(changing.onSessionTimeout),
    lockDelay: guardTimer(changing.onLockDelayTimeout),
  },
};

export const clientLayer: ProtocolLayer<ClientState, ClientMessages, ClientTimer, ChubbyParams> = {
  messages: MESSAGES_TO_CLIENTS,
  sends: MESSAGES_TO_REPLICAS,
  timers: ['seek', 'clientLease', 'grace'],
  suspect: 'seek',
  init: initClient,
  copyState: copyClient,
  onStart: client.onClientStart,
  onRestart: client.onClientStart,
  on: {
    MASTER: client.onMaster,
    OPENED: client.onOpened,
    KEEPALIVE_REPLY: client.onKeepAliveReply,
    WRONG_EPOCH: client.onWrongEpoch,
    SESSION_EXPIRED: client.onSessionExpired,
    LOCK: client.onLock,
    CONTENTS_SET: client.onContentsSet,
  },
  timeouts: {
    seek: client.onLookupTimeout,
    clientLease: client.onClientLeaseTimeout,
    grace: client.onGraceTimeout,
  },
  actions: {
    release: (s, args: Json, ctx) => {
      client.releaseLock(s, args, ctx);
    },
  },
};
