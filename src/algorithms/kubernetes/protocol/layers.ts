/**
 * The protocol layers of the candidates and the API server, which map messages and timers to
 * handlers. Start reading here, then continue with the candidate's handlers.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as electing from './candidateHandlers';
import { CANDIDATE_MESSAGES, SERVER_MESSAGES } from './messages';
import { API_SERVER_ID } from './params';
import * as server from './apiServer';
import type {
  CandidateHandlerContext,
  CandidateMessageContext,
  CandidateMessages,
  CandidateState,
  CandidateTimerName,
  KubernetesParams,
  ServerMessages,
  ApiServerState,
} from './types';

type MessageHandler<M> = (s: CandidateState, message: M, ctx: CandidateMessageContext) => void;

/** Wraps a handler so that a leader checks its renew deadline first. */
function wrapMessageHandler<M>(handle: MessageHandler<M>): MessageHandler<M> {
  return (s, message, ctx) => {
    electing.stepDownIfRenewalOverdue(s, ctx);
    handle(s, message, ctx);
  };
}

type TimerHandler = (s: CandidateState, ctx: CandidateHandlerContext) => void;

function wrapTimerHandler(handle: TimerHandler): TimerHandler {
  return (s, ctx) => {
    electing.stepDownIfRenewalOverdue(s, ctx);
    handle(s, ctx);
  };
}

export const candidateLayer: ProtocolLayer<
  CandidateState,
  CandidateMessages,
  CandidateTimerName,
  KubernetesParams
> = {
  messages: CANDIDATE_MESSAGES,
  sends: SERVER_MESSAGES,
  timers: ['retry', 'call', 'renewDeadline'],
  suspect: 'retry',
  connection: {
    closed: 'Reset',
    isOpen: (s, other) => other === API_SERVER_ID && s.pending !== null,
  },
  init: electing.createCandidateState,
  copyState: electing.copyCandidateState,
  onStart: electing.onCandidateStart,
  onRestart: electing.onCandidateStart,
  on: {
    GetReply: wrapMessageHandler(electing.onGetLeaseReply),
    CreateReply: wrapMessageHandler(electing.onLeaseWriteReply),
    UpdateReply: wrapMessageHandler(electing.onLeaseWriteReply),
    Reset: wrapMessageHandler(electing.onConnectionReset),
  },
  timeouts: {
    retry: wrapTimerHandler(electing.onRetryTimer),
    call: wrapTimerHandler(electing.onRequestTimeout),
    renewDeadline: wrapTimerHandler(electing.onRenewDeadline),
  },
  actions: {
    release: (s, args: Json, ctx) => {
      electing.stepDownIfRenewalOverdue(s, ctx);
      electing.releaseLease(s, args, ctx);
    },
  },
};

export const apiServerLayer: ProtocolLayer<
  ApiServerState,
  ServerMessages,
  never,
  KubernetesParams
> = {
  messages: SERVER_MESSAGES,
  sends: CANDIDATE_MESSAGES,
  timers: [],
  suspect: '',
  refuse: ({ number }) => ({ type: 'Reset', number }),
  init: server.createServerState,
  copyState: server.copyServerState,
  onStart: server.onServerStart,
  onRestart: server.onServerStart,
  on: { Get: server.onGetLease, Create: server.onCreateLease, Update: server.onUpdateLease },
  timeouts: {},
};
