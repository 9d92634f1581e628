/**
 * The PaxosLease protocol layer, which maps each message and timer to its handler. Start here, then
 * read the proposer.
 */
import type { ProtocolLayer } from '../../../../engine/protocol';
import {
  onAcceptedProposalExpired,
  onHintExpired,
  onLearn,
  onPrepare,
  onPropose,
  onRelease,
  onRestartWaitExpired,
} from './acceptor';
import {
  onExtend,
  onLeaseExpired,
  onNack,
  onPrepareReply,
  onProposeReply,
  onRetry,
  releaseLease,
} from './proposer';
import { onRestart, onInitialState, onStart } from './startup';
import { LEASE_MESSAGE_SCHEMAS } from './messages';
import { copyState, init } from './state';
import type { LeaseMessages, LeaseParams, LeaseState, LeaseTimer } from './types';

export const leaseLayer: ProtocolLayer<LeaseState, LeaseMessages, LeaseTimer, LeaseParams> = {
  messages: LEASE_MESSAGE_SCHEMAS,
  timers: ['retry', 'extend', 'lease', 'accepted', 'silence', 'hint'],
  suspect: 'retry',
  init,
  copyState,
  onStart,
  onRestart,
  onInitialState,
  on: {
    Prepare: onPrepare,
    PrepareReply: onPrepareReply,
    Propose: onPropose,
    ProposeReply: onProposeReply,
    Nack: onNack,
    Release: onRelease,
    Learn: onLearn,
  },
  timeouts: {
    retry: onRetry,
    extend: onExtend,
    lease: onLeaseExpired,
    accepted: onAcceptedProposalExpired,
    silence: onRestartWaitExpired,
    hint: onHintExpired,
  },
  actions: { release: (s, _args, ctx) => releaseLease(s, ctx) },
};
