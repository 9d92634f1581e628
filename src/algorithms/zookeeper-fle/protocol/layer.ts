/**
 * The `fle` protocol layer: maps messages and timers to handlers, and starts and restarts a server.
 *
 * Servers communicate over TCP, so messages arrive in order and without duplicates regardless of
 * the scenario's link settings (`ordered`). A lost message models a broken connection: the receiver
 * either detects the gap or times out, and starts a new election.
 */
import type { ProtocolLayer } from '../../../engine/protocol';
import { onFinalize, onNotification, onResend } from './election';
import {
  onCommit,
  onConnectRetry,
  onLeaderInfo,
  onNewLeader,
  onProposal,
  onSyncLimit,
  onUpToDate,
} from './follower';
import { onAck, onAckEpoch, onFollowerInfo } from './leader';
import { isConnected, startElection, onNewConnection } from './startElection';
import { MESSAGE_SCHEMAS } from './messages';
import { onInitialState } from './initialState';
import { onClose, onInitLimit, onPing, onPingDue, onRequest } from './serving';
import { copyState, createInitialState } from './state';
import type { FleContext, FleMessages, FleParams, FleState, FleTimer } from './types';

function onStart(s: FleState, ctx: FleContext): void {
  ctx.rule('ST1');
  startElection(s, 'start', ctx);
}

/** `s.stable` has been restored from disk. All other fields have their initial values. */
function onRestart(s: FleState, ctx: FleContext): void {
  ctx.rule('RS1');
  startElection(s, 'restart', ctx);
}

/** Fast Leader Election, leader activation and a simple broadcast, as one protocol layer. */
export const fleLayer: ProtocolLayer<FleState, FleMessages, FleTimer, FleParams> = {
  messages: MESSAGE_SCHEMAS,
  timers: ['resend', 'finalize', 'connect', 'initLimit', 'syncLimit', 'ping'],
  suspect: 'syncLimit',
  ordered: true,
  init: createInitialState,
  copyState,
  onStart,
  onRestart,
  onInitialState,
  connection: { closed: 'CLOSE', isOpen: isConnected },
  refuse: ({ type }) => (type === 'FOLLOWERINFO' ? { type: 'CLOSE' } : null),
  onConnect: onNewConnection,
  on: {
    NOTIFICATION: onNotification,
    FOLLOWERINFO: onFollowerInfo,
    LEADERINFO: onLeaderInfo,
    ACKEPOCH: onAckEpoch,
    NEWLEADER: onNewLeader,
    ACK: onAck,
    UPTODATE: onUpToDate,
    PROPOSAL: onProposal,
    COMMIT: onCommit,
    PING: onPing,
    CLOSE: onClose,
  },
  timeouts: {
    resend: onResend,
    finalize: onFinalize,
    connect: onConnectRetry,
    initLimit: onInitLimit,
    syncLimit: onSyncLimit,
    ping: onPingDue,
  },
  onRequest,
};
