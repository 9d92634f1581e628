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
  onZabCommit,
  onLeaderConnectRetry,
  onLeaderInfo,
  onNewLeaderMessage,
  onZabProposal,
  onSyncLimitTimeout,
  onUpToDateMessage,
} from './follower';
import { onZabAck, onAckEpoch, onFollowerInfo } from './leaderActivation';
import {
  hasLeaderFollowerConnection,
  startFleElection,
  resendVoteOnNewConnection,
} from './startElection';
import { FLE_MESSAGE_SCHEMAS } from './messages';
import { applyFleInitialState, checkInitialEpochs } from './applyInitialLogsAndLeader';
import {
  onFleConnectionClosed,
  onInitLimitTimeout,
  onFlePing,
  onLeaderPingTimer,
  onFleClientRequest,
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
  startFleElection(s, 'start', ctx);
}

/** `s.stable` has been restored from disk. All other fields have their initial values. */
function onRestart(s: FleServerState, ctx: FleHandlerContext): void {
  ctx.rule('RS1');
  startFleElection(s, 'restart', ctx);
}

/** Fast Leader Election, leader activation and a simple broadcast, as one protocol layer. */
export const fleLayer: ProtocolLayer<FleServerState, FleMessages, FleTimerName, FleParams> = {
  messages: FLE_MESSAGE_SCHEMAS,
  timers: ['resend', 'finalize', 'connect', 'initLimit', 'syncLimit', 'ping'],
  suspect: 'syncLimit',
  ordered: true,
  init: createFleState,
  copyState: copyFleState,
  onStart,
  onRestart,
  onInitialState: applyFleInitialState,
  checkInitialTerms: checkInitialEpochs,
  connection: { closed: 'CLOSE', isOpen: hasLeaderFollowerConnection },
  refuse: ({ type }) => (type === 'FOLLOWERINFO' ? { type: 'CLOSE' } : null),
  onConnect: resendVoteOnNewConnection,
  on: {
    NOTIFICATION: onVoteNotification,
    FOLLOWERINFO: onFollowerInfo,
    LEADERINFO: onLeaderInfo,
    ACKEPOCH: onAckEpoch,
    NEWLEADER: onNewLeaderMessage,
    ACK: onZabAck,
    UPTODATE: onUpToDateMessage,
    PROPOSAL: onZabProposal,
    COMMIT: onZabCommit,
    PING: onFlePing,
    CLOSE: onFleConnectionClosed,
  },
  timeouts: {
    resend: onResendVoteTimer,
    finalize: onFinalizeElectionTimer,
    connect: onLeaderConnectRetry,
    initLimit: onInitLimitTimeout,
    syncLimit: onSyncLimitTimeout,
    ping: onLeaderPingTimer,
  },
  onRequest: onFleClientRequest,
};
