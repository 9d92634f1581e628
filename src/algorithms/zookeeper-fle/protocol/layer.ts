/**
 * The `fle` protocol layer: maps messages and timers to handlers, and starts and restarts a server.
 *
 * Servers communicate over TCP, so messages arrive in order and without duplicates regardless of
 * the scenario's link settings (`ordered`). A lost message models a broken connection: the receiver
 * either detects the gap or times out, and starts a new election.
 */
import type { ProtocolLayer } from '../../../engine/protocol';
import { onFinalizeElectionTimer, onVoteNotification, onResendVoteTimer } from './election';
import {
  onCommit,
  onConnectRetry,
  onLeaderInfo,
  onNewLeaderMessage,
  onProposal,
  onSyncLimitTimeout,
  onUpToDateMessage,
} from './follower';
import { onAck, onAckEpoch, onFollowerInfo } from './leaderActivation';
import { hasLeaderFollowerConnection, startElection, onNewConnection } from './startElection';
import { MESSAGE_SCHEMAS } from './messages';
import { onInitialState } from './initialState';
import {
  onConnectionClosed,
  onInitLimitTimeout,
  onPing,
  onPingDue,
  onClientRequest,
} from './requestAndPingHandlers';
import { copyFleState, createFleState } from './state';
import type {
  FleHandlerContext,
  FleMessages,
  FleParams,
  FleServerState,
  FleTimerName,
} from './types';

function onStart(s: FleServerState, ctx: FleHandlerContext): void {
  ctx.rule('ST1');
  startElection(s, 'start', ctx);
}

/** `s.stable` has been restored from disk. All other fields have their initial values. */
function onRestart(s: FleServerState, ctx: FleHandlerContext): void {
  ctx.rule('RS1');
  startElection(s, 'restart', ctx);
}

/** Fast Leader Election, leader activation and a simple broadcast, as one protocol layer. */
export const fleLayer: ProtocolLayer<FleServerState, FleMessages, FleTimerName, FleParams> = {
  messages: MESSAGE_SCHEMAS,
  timers: ['resend', 'finalize', 'connect', 'initLimit', 'syncLimit', 'ping'],
  suspect: 'syncLimit',
  ordered: true,
  init: createFleState,
  copyState: copyFleState,
  onStart,
  onRestart,
  onInitialState,
  connection: { closed: 'CLOSE', isOpen: hasLeaderFollowerConnection },
  refuse: ({ type }) => (type === 'FOLLOWERINFO' ? { type: 'CLOSE' } : null),
  onConnect: onNewConnection,
  on: {
    NOTIFICATION: onVoteNotification,
    FOLLOWERINFO: onFollowerInfo,
    LEADERINFO: onLeaderInfo,
    ACKEPOCH: onAckEpoch,
    NEWLEADER: onNewLeaderMessage,
    ACK: onAck,
    UPTODATE: onUpToDateMessage,
    PROPOSAL: onProposal,
    COMMIT: onCommit,
    PING: onPing,
    CLOSE: onConnectionClosed,
  },
  timeouts: {
    resend: onResendVoteTimer,
    finalize: onFinalizeElectionTimer,
    connect: onConnectRetry,
    initLimit: onInitLimitTimeout,
    syncLimit: onSyncLimitTimeout,
    ping: onPingDue,
  },
  onRequest: onClientRequest,
};
