/**
 * The protocol layers of the candidates and the API server, which map messages and timers to
 * handlers. Start reading here, then continue with the candidate's handlers.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as electing from './candidate';
import { CANDIDATE_MESSAGES, SERVER_MESSAGES } from './messages';
import { API_SERVER_ID } from './params';
import * as server from './apiServer';
import type {
  CandidateContext,
  CandidateMessageContext,
  CandidateMessages,
  CandidateState,
  CandidateTimer,
  KubernetesParams,
  ServerMessages,
  ServerState,
} from './types';

type MessageHandler<M> = (s: CandidateState, message: M, ctx: CandidateMessageContext) => void;

/** Wraps a handler so that a leader checks its renew deadline first. */
function wrapMessageHandler<M>(handle: MessageHandler<M>): MessageHandler<M> {
  return (s, message, ctx) => {
    electing.stepDownIfOverdue(s, ctx);
    handle(s, message, ctx);
  };
}

type TimerHandler = (s: CandidateState, ctx: CandidateContext) => void;

function wrapTimerHandler(handle: TimerHandler): TimerHandler {
  return (s, ctx) => {
    electing.stepDownIfOverdue(s, ctx);
    handle(s, ctx);
  };
}

export const candidateLayer: ProtocolLayer<
  CandidateState,
  CandidateMessages,
  CandidateTimer,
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
  onStart: electing.onStart,
  onRestart: electing.onStart,
  on: {
    GetReply: wrapMessageHandler(electing.onGetReply),
    CreateReply: wrapMessageHandler(electing.onWriteReply),
    UpdateReply: wrapMessageHandler(electing.onWriteReply),
    Reset: wrapMessageHandler(electing.onReset),
  },
  timeouts: {
    retry: wrapTimerHandler(electing.onRetry),
    call: wrapTimerHandler(electing.onRequestTimeout),
    renewDeadline: wrapTimerHandler(electing.onRenewDeadline),
  },
  actions: {
    release: (s, args: Json, ctx) => {
      electing.stepDownIfOverdue(s, ctx);
      electing.releaseLease(s, args, ctx);
    },
  },
};

export const apiServerLayer: ProtocolLayer<ServerState, ServerMessages, never, KubernetesParams> = {
  messages: SERVER_MESSAGES,
  sends: CANDIDATE_MESSAGES,
  timers: [],
  suspect: '',
  refuse: ({ number }) => ({ type: 'Reset', number }),
  init: server.createServerState,
  copyState: server.copyServerState,
  onStart: server.onServerStart,
  onRestart: server.onServerStart,
  on: { Get: server.onGet, Create: server.onCreate, Update: server.onUpdate },
  timeouts: {},
};
