/**
 * The PaxosLease protocol layer, which maps each message and timer to its handler. Start here, then
 * read the proposer.
 */
import type { Part } from '../../../../engine/protocol';
import {
  onAcceptedEnd,
  onHintEnd,
  onLearn,
  onPrepare,
  onPropose,
  onRelease,
  onSilenceEnd,
} from './acceptor';
import {
  onExtend,
  onLeaseEnd,
  onNack,
  onPrepareReply,
  onProposeReply,
  onRetry,
  release,
} from './proposer';
import { onRestart, onSeat, onStart } from './starting';
import { LEASE } from './messages';
import { copyState, init } from './state';
import type { LeaseMessages, LeaseParams, LeaseState, LeaseTimer } from './types';

export const leasePart: Part<LeaseState, LeaseMessages, LeaseTimer, LeaseParams> = {
  messages: LEASE,
  timers: ['retry', 'extend', 'lease', 'accepted', 'silence', 'hint'],
  suspect: 'retry',
  init,
  copyState,
  onStart,
  onRestart,
  onSeat,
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
    lease: onLeaseEnd,
    accepted: onAcceptedEnd,
    silence: onSilenceEnd,
    hint: onHintEnd,
  },
  actions: { release: (s, _args, ctx) => release(s, ctx) },
};
