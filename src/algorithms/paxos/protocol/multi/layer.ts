/**
 * The Multi-Paxos protocol layer, which maps each message and timer to its handler. Start reading
 * here.
 */
import type { Part } from '../../../../engine/protocol';
import type { MultiMessages, MultiParams, MultiState, MultiTimer } from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onAccepted, onHeartbeatDue, onHeartbeatReply, onRequest } from './leader';
import { onChosen, onHeartbeat } from './learner';
import { onNack, onPromise, onRetry, startsBy } from './proposer';
import { MULTI } from '../messages';
import { onSeat } from './initialState';
import { copyState, init } from './state';

export const multiPart: Part<MultiState, MultiMessages, MultiTimer, MultiParams> = {
  messages: MULTI,
  timers: ['retry', 'heartbeat'],
  suspect: 'retry',
  init,
  copyState,
  onStart: startsBy('MST1', 'start'),
  onRestart: startsBy('MST2', 'restart'),
  onSeat,
  on: {
    Prepare: onPrepare,
    Promise: onPromise,
    Accept: onAccept,
    Accepted: onAccepted,
    Nack: onNack,
    Chosen: onChosen,
    Heartbeat: onHeartbeat,
    HeartbeatReply: onHeartbeatReply,
  },
  timeouts: { retry: onRetry, heartbeat: onHeartbeatDue },
  onRequest,
};
