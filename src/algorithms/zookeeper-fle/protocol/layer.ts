/**
 * The `fle` protocol layer: maps messages and timers to handlers, and starts and restarts a server.
 *
 * Servers communicate over TCP, so messages arrive in order and without duplicates regardless of
 * the scenario's link settings (`ordered`). A lost message models a broken connection: the receiver
 * either detects the gap or times out, and starts a new election.
 */
import type { NodeEnv } from '../../../engine/protocol';
import { emptyList } from '../../../lib/collections/persistentList';
import { defineLayer } from '../../../sdk/defineLayer';
import { createQuorumLeaderFinder } from '../../shared/quorum';
import { onFinalizeTimer, onNotification, onResendTimer } from './election';
import {
  onCommit,
  onConnectTimer,
  onLeaderInfo,
  onNewLeader,
  onProposal,
  onSyncLimitTimeout,
  onUpToDate,
} from './follower';
import { applyInitialState, checkInitialEpochs } from './initialState';
import { onAck, onAckEpoch, onFollowerInfo } from './leaderActivation';
import { MESSAGES } from './messages';
import { onClose, onInitLimitTimeout, onPing, onPingTimer, onRequest } from './normalOperation';
import { isConnectedTo, onConnect, startElection } from './startElection';
import type { Context, Params, State } from './types';

/** Returns the state of a server that has never run: epoch 0, round 0 and an empty log. */
function initialState({ self }: NodeEnv<Params>): State {
  return {
    stable: { acceptedEpoch: 0, currentEpoch: 0, log: emptyList() },
    state: 'LOOKING',
    zab: 'ELECTION',
    round: 0,
    vote: { leader: self, zxid: 0, peerEpoch: 0 },
    recvset: {},
    outofelection: {},
    finalizing: false,
    notTimeoutUs: 0,
    tries: 0,
    synced: false,
    epoch: 0,
    learners: {},
    pings: 0,
    committed: 0,
  };
}

function onStart(s: State, ctx: Context): void {
  ctx.rule('ST1');
  startElection(s, 'start', ctx);
}

/** `s.stable` has been restored from disk. All other fields have their initial values. */
function onRestart(s: State, ctx: Context): void {
  ctx.rule('RS1');
  startElection(s, 'restart', ctx);
}

/** Fast Leader Election, leader activation and a simple broadcast, as one protocol layer. */
export const layer = defineLayer({
  manualStatus: true,
  messages: MESSAGES,
  ordered: true,
  initialState,
  onStart,
  onRestart,
  onInitialState: applyInitialState,
  checkInitialTerms: checkInitialEpochs,
  connection: { closed: 'CLOSE', isOpen: isConnectedTo },
  refuse: ({ type }) => (type === 'FOLLOWERINFO' ? { type: 'CLOSE' } : null),
  onConnect,
  onMessage: {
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
  // The user can fire a timer in any state, so each handler first checks that it applies.
  onTimer: {
    resend: onResendTimer,
    finalize: onFinalizeTimer,
    connect: onConnectTimer,
    initLimit: onInitLimitTimeout,
    syncLimit: onSyncLimitTimeout,
    ping: onPingTimer,
  },
  failureTimer: 'syncLimit',
  onRequest,
});

/** Finds the active leader that can still commit, and its epoch. */
export const findEffectiveLeader = createQuorumLeaderFinder({
  leads: (state) => {
    const { state: serverState, zab, epoch } = state as State;
    return serverState === 'LEADING' && zab === 'BROADCAST' ? epoch : null;
  },
  agreedTo: (state) => (state as State).stable.acceptedEpoch,
});
