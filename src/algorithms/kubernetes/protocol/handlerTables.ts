/**
 * The protocol layers of the candidates and the API server, which map messages and timers to
 * handlers. Start reading here, then continue with the candidate's handlers.
 */
import type { Json, ProtocolLayer } from '../../../engine/protocol';
import * as electing from './candidateHandlers';
import { KUBERNETES_REPLY_SCHEMAS, KUBERNETES_REQUEST_SCHEMAS } from './messages';
import { API_SERVER_ID } from './params';
import * as server from './apiServer';
import type {
  KubernetesCandidateContext,
  KubernetesCandidateMessageContext,
  KubernetesReplyMessages,
  KubernetesCandidateState,
  KubernetesCandidateTimerName,
  KubernetesParams,
  KubernetesRequestMessages,
  KubernetesApiServerState,
} from './types';

type MessageHandler<M> = (
  s: KubernetesCandidateState,
  message: M,
  ctx: KubernetesCandidateMessageContext,
) => void;

/** Wraps a handler so that a leader checks its renew deadline first. */
function wrapMessageHandler<M>(handle: MessageHandler<M>): MessageHandler<M> {
  return (s, message, ctx) => {
    electing.stepDownIfRenewalOverdue(s, ctx);
    handle(s, message, ctx);
  };
}

type TimerHandler = (s: KubernetesCandidateState, ctx: KubernetesCandidateContext) => void;

function wrapTimerHandler(handle: TimerHandler): TimerHandler {
  return (s, ctx) => {
    electing.stepDownIfRenewalOverdue(s, ctx);
    handle(s, ctx);
  };
}

export const kubernetesCandidateLayer: ProtocolLayer<
  KubernetesCandidateState,
  KubernetesReplyMessages,
  KubernetesCandidateTimerName,
  KubernetesParams
> = {
  messages: KUBERNETES_REPLY_SCHEMAS,
  sends: KUBERNETES_REQUEST_SCHEMAS,
  timers: ['retry', 'call', 'renewDeadline'],
  suspect: 'retry',
  connection: {
    closed: 'Reset',
    isOpen: (s, other) => other === API_SERVER_ID && s.pending !== null,
  },
  init: electing.createKubernetesCandidateState,
  copyState: electing.copyKubernetesCandidateState,
  onStart: electing.onKubernetesCandidateStart,
  onRestart: electing.onKubernetesCandidateStart,
  on: {
    GetReply: wrapMessageHandler(electing.onGetLeaseReply),
    CreateReply: wrapMessageHandler(electing.onLeaseWriteReply),
    UpdateReply: wrapMessageHandler(electing.onLeaseWriteReply),
    Reset: wrapMessageHandler(electing.onConnectionReset),
  },
  timeouts: {
    retry: wrapTimerHandler(electing.onLeaseRetryTimer),
    call: wrapTimerHandler(electing.onLeaseRequestTimeout),
    renewDeadline: wrapTimerHandler(electing.onRenewDeadline),
  },
  actions: {
    release: (s, args: Json, ctx) => {
      electing.stepDownIfRenewalOverdue(s, ctx);
      electing.releaseLease(s, args, ctx);
    },
  },
};

export const kubernetesApiServerLayer: ProtocolLayer<
  KubernetesApiServerState,
  KubernetesRequestMessages,
  never,
  KubernetesParams
> = {
  messages: KUBERNETES_REQUEST_SCHEMAS,
  sends: KUBERNETES_REPLY_SCHEMAS,
  timers: [],
  suspect: '',
  refuse: ({ number }) => ({ type: 'Reset', number }),
  init: server.createKubernetesApiServerState,
  copyState: server.copyKubernetesApiServerState,
  onStart: server.onKubernetesApiServerStart,
  onRestart: server.onKubernetesApiServerStart,
  on: { Get: server.onGetLease, Create: server.onCreateLease, Update: server.onUpdateLease },
  timeouts: {},
};
