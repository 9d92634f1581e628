/**
 * The original Bully algorithm (H. Garcia-Molina, "Elections in a Distributed Computing System", 1982): how a node
 * starts, and which handler runs for each call, reply and timer. Continue reading at `election.ts`.
 */
import type { InitialState, NodeEnv } from '../../../../engine/protocol';
import { defineLayer } from '../../../../sdk/defineLayer';
import { withInclusiveDeadline } from '../inclusiveTimeout';
import { onAreYouNormal, onAreYouThere, onHalt, onNewCoordinator, onReady } from './callee';
import { pickFirstCallId } from './caller';
import { onHaltReply, onNewCoordinatorReply, onReadyReply, startElection } from './election';
import {
  onAreYouNormalReply,
  onAreYouThereReply,
  onCallTimeout,
  onCheckTimer,
  onElectionTimeout,
  onPingTimeout,
  onSilence,
} from './failureDetection';
import { startIdleTimer } from './idle';
import { MESSAGES } from './messages';
import type { Context, Params, State } from './types';

function onStart(state: State, ctx: Context): void {
  if (ctx.params.waitsToStart) ctx.becomes('follower', 'waits');
  else onRestart(state, ctx);
}

/** The paper's Recovery procedure. No state survives a crash, so a new node runs it too. */
function onRestart(state: State, ctx: Context): void {
  ctx.rule('RC1');
  pickFirstCallId(state, ctx);
  startElection(state, 'recovered', ctx);
}

/** If the scenario sets an initial coordinator, every node starts in the NORMAL state without sending any message. */
function onInitialState(state: State, { leader }: InitialState, ctx: Context): void {
  ctx.when('RC2', leader !== null);
  if (leader === null) {
    onStart(state, ctx);
    return;
  }
  pickFirstCallId(state, ctx);
  state.s = 'NORMAL';
  state.c = leader;
  state.h = leader;
  state.d = ctx.all;
  ctx.becomes(leader === ctx.self ? 'leader' : 'follower', 'seated');
  ctx.believes(leader, ctx.rank(leader));
  startIdleTimer(state, ctx);
}

function initialState({ self }: NodeEnv<Params>): State {
  return {
    stable: { id: self },
    s: 'ELECTION',
    c: null,
    h: null,
    d: [],
    up: [],
    stage: null,
    calling: [],
    call: 0,
    deadline: null,
    bids: 0,
  };
}

/** Optional. Listing the fields is faster than the default copy, which runs before every handler. */
function copyState(state: State): State {
  return {
    stable: { id: state.stable.id },
    s: state.s,
    c: state.c,
    h: state.h,
    d: state.d,
    up: state.up,
    stage: state.stage,
    calling: state.calling,
    call: state.call,
    deadline: state.deadline,
    bids: state.bids,
  };
}

export const layer = defineLayer({
  manualStatus: true,
  messages: MESSAGES,
  // The paper assumes that messages between two nodes are neither duplicated nor reordered.
  ordered: true,
  initialState,
  copyState,
  onStart,
  onRestart,
  onInitialState,
  onMessage: {
    AreYouThere: onAreYouThere,
    AreYouThereReply: onAreYouThereReply,
    AreYouNormal: onAreYouNormal,
    AreYouNormalReply: onAreYouNormalReply,
    Halt: onHalt,
    HaltReply: onHaltReply,
    NewCoordinator: onNewCoordinator,
    NewCoordinatorReply: onNewCoordinatorReply,
    Ready: onReady,
    ReadyReply: onReadyReply,
  },
  onTimer: {
    callWait: withInclusiveDeadline('DL2', 'callWait', onCallTimeout),
    pingWait: withInclusiveDeadline('DL2', 'pingWait', onPingTimeout),
    silence: withInclusiveDeadline('DL2', 'silence', onSilence),
    coordWait: withInclusiveDeadline('DL2', 'coordWait', onElectionTimeout),
    check: onCheckTimer,
  },
  failureTimer: 'pingWait',
});
