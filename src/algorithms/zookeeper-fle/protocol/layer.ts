/**
 * The `fle` protocol layer: maps messages and timers to handlers, and starts and restarts a server.
 *
 * Servers communicate over TCP, so messages arrive in order and without duplicates regardless of
 * the scenario's link settings (`ordered`). A lost message models a broken connection: the receiver
 * either detects the gap or times out, and starts a new election.
 */
import type { Part } from '../../../engine/protocol';
import { onFinalize, onNotification, onResend } from './election';
import {
  onCommit,
  onConnect,
  onLeaderInfo,
  onNewLeader,
  onProposal,
  onSyncLimit,
  onUpToDate,
} from './following';
import { onAck, onAckEpoch, onFollowerInfo } from './leading';
import { isConnected, look, onNewConnection } from './looking';
import { MESSAGES } from './messages';
import { onSeat } from './initialState';
import { onClose, onInitLimit, onPing, onPingDue, onRequest } from './serving';
import { copyState, init } from './state';
import type { FleContext, FleMessages, FleParams, FleState, FleTimer } from './types';

function onStart(s: FleState, ctx: FleContext): void {
  ctx.rule('ST1');
  look(s, 'start', ctx);
}

/** `s.stable` has been restored from disk. All other fields have their initial values. */
function onRestart(s: FleState, ctx: FleContext): void {
  ctx.rule('RS1');
  look(s, 'restart', ctx);
}

/** Fast Leader Election, leader activation and a simple broadcast, as one protocol layer. */
export const fle: Part<FleState, FleMessages, FleTimer, FleParams> = {
  messages: MESSAGES,
  timers: ['resend', 'finalize', 'connect', 'initLimit', 'syncLimit', 'ping'],
  suspect: 'syncLimit',
  ordered: true,
  init,
  copyState,
  onStart,
  onRestart,
  onSeat,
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
    connect: onConnect,
    initLimit: onInitLimit,
    syncLimit: onSyncLimit,
    ping: onPingDue,
  },
  onRequest,
};
