/** Maps each Multi-Paxos message and timer to its handler. Start reading here. */
import type { ProtocolLayer } from '../../../../engine/protocol';
import type {
  MultiPaxosMessages,
  MultiPaxosParams,
  MultiPaxosNodeState,
  MultiPaxosTimerName,
} from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onAccepted, onHeartbeatDue, onHeartbeatReply, onClientRequest } from './leader';
import { onValueChosen, onHeartbeat } from './learner';
import {
  onNack,
  onPromiseMessage,
  onElectionTimeout,
  createNodeStartHandler,
} from './leaderElection';
import { MULTI_PAXOS_MESSAGE_SCHEMAS } from '../messages';
import { applyMultiPaxosInitialState, checkInitialBallots } from './applyInitialLogsAndLeader';
import { copyMultiPaxosState, createMultiPaxosState } from './state';

export const multiPaxosLayer: ProtocolLayer<
  MultiPaxosNodeState,
  MultiPaxosMessages,
  MultiPaxosTimerName,
  MultiPaxosParams
> = {
  messages: MULTI_PAXOS_MESSAGE_SCHEMAS,
  timers: ['retry', 'heartbeat'],
  suspect: 'retry',
  init: createMultiPaxosState,
  copyState: copyMultiPaxosState,
  onStart: createNodeStartHandler('MST1', 'start'),
  onRestart: createNodeStartHandler('MST2', 'restart'),
  onInitialState: applyMultiPaxosInitialState,
  checkInitialTerms: checkInitialBallots,
  on: {
    Prepare: onPrepare,
    Promise: onPromiseMessage,
    Accept: onAccept,
    Accepted: onAccepted,
    Nack: onNack,
    Chosen: onValueChosen,
    Heartbeat: onHeartbeat,
    HeartbeatReply: onHeartbeatReply,
  },
  timeouts: { retry: onElectionTimeout, heartbeat: onHeartbeatDue },
  onRequest: onClientRequest,
};
