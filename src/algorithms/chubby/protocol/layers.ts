/**
 * Handler tables that map each message and timer to its handler, for replicas and for clients.
 * Start reading here, then the voting handlers.
 */
import type { Json, Part } from '../../../engine/protocol';
import * as changing from './changing';
import * as client from './client';
import { AMONG_REPLICAS, TO_CLIENTS, TO_REPLICAS } from './messages';
import * as renewing from './renewing';
import { onSeat } from './initialState';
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
function timely<A extends readonly unknown[]>(
  handle: (s: ReplicaState, ...rest: A) => void,
  ctxAt: 0 | 1,
): (s: ReplicaState, ...rest: A) => void {
  return (s, ...rest) => {
    voting.stopIfLeaseOver(s, rest[ctxAt] as ReplicaContext);
    handle(s, ...rest);
  };
}

type OnMessage<M> = (s: ReplicaState, message: M, ctx: ReplicaMessageContext) => void;

const on = <M>(handle: OnMessage<M>): OnMessage<M> => timely(handle, 1);

type OnTimer = (s: ReplicaState, ctx: ReplicaContext, key: string) => void;

const ring = (handle: OnTimer): OnTimer => timely(handle, 0);

export const replicaPart: Part<ReplicaState, ReplicaMessages, ReplicaTimer, ChubbyParams> = {
  messages: { ...AMONG_REPLICAS, ...TO_REPLICAS },
  sends: TO_CLIENTS,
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
  onSeat,
  on: {
    VOTE_REQ: on(voting.onVoteReq),
    VOTE: on(voting.onVote),
    RENEW: on(renewing.onRenew),
    RENEW_ACK: on(renewing.onRenewAck),
    WRITE: on(renewing.onWrite),
    WRITE_ACK: on(renewing.onWriteAck),
    WHO_IS_MASTER: on(sessions.onWhoIsMaster),
    OPEN: on(changing.onOpen),
    KEEPALIVE: on(sessions.onKeepAlive),
    ACQUIRE: on(changing.onAcquire),
    SET_CONTENTS: on(changing.onSetContents),
    RELEASE: on(changing.onRelease),
  },
  timeouts: {
    backoff: ring(voting.onBackoff),
    promise: ring(voting.onPromiseOver),
    wait: ring(voting.onWaitOver),
    lease: ring(voting.onLease),
    renew: ring(renewing.onRenewDue),
    takeOver: ring(changing.onTakeOver),
    hold: ring(sessions.onHoldOver),
    session: ring(changing.onSessionOver),
    lockDelay: ring(changing.onLockDelayOver),
  },
};

export const clientPart: Part<ClientState, ClientMessages, ClientTimer, ChubbyParams> = {
  messages: TO_CLIENTS,
  sends: TO_REPLICAS,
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
    seek: client.onSeek,
    clientLease: client.onClientLease,
    grace: client.onGrace,
  },
  actions: {
    release: (s, args: Json, ctx) => {
      client.release(s, args, ctx);
    },
  },
};
