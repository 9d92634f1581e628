/**
 * The protocol layers of the candidates and the API server, which map messages and timers to
 * handlers. Start reading here, then continue with the candidate's handlers.
 */
import type { Json, Part } from '../../../engine/protocol';
import * as electing from './electing';
import { TO_CANDIDATES, TO_SERVER } from './messages';
import { SERVER } from './params';
import * as server from './server';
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

type OnMessage<M> = (s: CandidateState, message: M, ctx: CandidateMessageContext) => void;

/** Wraps a handler so that a leader checks its renew deadline first. */
function on<M>(handle: OnMessage<M>): OnMessage<M> {
  return (s, message, ctx) => {
    electing.stopIfOverdue(s, ctx);
    handle(s, message, ctx);
  };
}

type OnTimer = (s: CandidateState, ctx: CandidateContext) => void;

function ring(handle: OnTimer): OnTimer {
  return (s, ctx) => {
    electing.stopIfOverdue(s, ctx);
    handle(s, ctx);
  };
}

export const candidatePart: Part<
  CandidateState,
  CandidateMessages,
  CandidateTimer,
  KubernetesParams
> = {
  messages: TO_CANDIDATES,
  sends: TO_SERVER,
  timers: ['retry', 'call', 'renewDeadline'],
  suspect: 'retry',
  connection: { closed: 'Reset', isOpen: (s, other) => other === SERVER && s.pending !== null },
  init: electing.initCandidate,
  copyState: electing.copyCandidate,
  onStart: electing.onStart,
  onRestart: electing.onStart,
  on: {
    GetReply: on(electing.onGetReply),
    CreateReply: on(electing.onWritten),
    UpdateReply: on(electing.onWritten),
    Reset: on(electing.onReset),
  },
  timeouts: {
    retry: ring(electing.onRetry),
    call: ring(electing.onCall),
    renewDeadline: ring(electing.onRenewDeadline),
  },
  actions: {
    release: (s, args: Json, ctx) => {
      electing.stopIfOverdue(s, ctx);
      electing.release(s, args, ctx);
    },
  },
};

export const serverPart: Part<ServerState, ServerMessages, never, KubernetesParams> = {
  messages: TO_SERVER,
  sends: TO_CANDIDATES,
  timers: [],
  suspect: '',
  refuse: ({ number }) => ({ type: 'Reset', number }),
  init: server.initServer,
  copyState: server.copyServer,
  onStart: server.onServerStart,
  onRestart: server.onServerStart,
  on: { Get: server.onGet, Create: server.onCreate, Update: server.onUpdate },
  timeouts: {},
};
