/**
 * Maps each PaxosLease message and timer to its handler. Start reading here, then continue with the
 * proposer.
 */
import type { ProtocolLayer } from '../../../../engine/protocol';
import {
  onAcceptedProposalExpired,
  onLeaseholderHintExpired,
  onLearnLeaseholder,
  onPrepare,
  onPropose,
  onLeaseReleased,
  onRestartWaitExpired,
} from './acceptor';
import {
  onExtendLeaseTimer,
  onLeaseExpired,
  onNack,
  onPrepareReply,
  onProposeReply,
  onRetryTimer,
  releaseLease,
} from './proposer';
import { onLeaseNodeRestart, applyLeaseInitialState, onLeaseNodeStart } from './startup';
import { LEASE_MESSAGE_SCHEMAS } from './messages';
import { copyLeaseNodeState, createLeaseNodeState } from './state';
import type { LeaseMessages, LeaseParams, PaxosLeaseNodeState, PaxosLeaseTimerName } from './types';

export const leaseLayer: ProtocolLayer<
  PaxosLeaseNodeState,
  LeaseMessages,
  PaxosLeaseTimerName,
  LeaseParams
> = {
  messages: LEASE_MESSAGE_SCHEMAS,
  timers: ['retry', 'extend', 'lease', 'accepted', 'silence', 'hint'],
  suspect: 'retry',
  init: createLeaseNodeState,
  copyState: copyLeaseNodeState,
  onStart: onLeaseNodeStart,
  onRestart: onLeaseNodeRestart,
  onInitialState: applyLeaseInitialState,
  on: {
    Prepare: onPrepare,
    PrepareReply: onPrepareReply,
    Propose: onPropose,
    ProposeReply: onProposeReply,
    Nack: onNack,
    Release: onLeaseReleased,
    Learn: onLearnLeaseholder,
  },
  timeouts: {
    retry: onRetryTimer,
    extend: onExtendLeaseTimer,
    lease: onLeaseExpired,
    accepted: onAcceptedProposalExpired,
    silence: onRestartWaitExpired,
    hint: onLeaseholderHintExpired,
  },
  actions: { release: (s, _args, ctx) => releaseLease(s, ctx) },
};
