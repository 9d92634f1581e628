/**
 * The Multi-Paxos protocol layer, which maps each message and timer to its handler. Start reading
 * here.
 */
import type { ProtocolLayer } from '../../../../engine/protocol';
import type { MultiMessages, MultiParams, MultiState, MultiTimer } from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onAccepted, onHeartbeatDue, onHeartbeatReply, onRequest } from './leader';
import { onChosen, onHeartbeat } from './learner';
import { onNack, onPromise, onRetry, createStartHandler } from './proposer';
import { MULTI_PAXOS_MESSAGE_SCHEMAS } from '../messages';
import { onInitialState } from './initialState';
import { copyState, init } from './state';

export const multiPaxosLayer: ProtocolLayer<MultiState, MultiMessages, MultiTimer, MultiParams> = {
  messages: MULTI_PAXOS_MESSAGE_SCHEMAS,
  timers: ['retry', 'heartbeat'],
  suspect: 'retry',
  init,
  copyState,
  onStart: createStartHandler('MST1', 'start'),
  onRestart: createStartHandler('MST2', 'restart'),
  onInitialState,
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
