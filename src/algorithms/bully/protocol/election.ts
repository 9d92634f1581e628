/**
 * Textbook Bully. A node sends ELECTION to all higher nodes. Any that is alive replies OK and takes over. If none
 * replies in time, the node assumes that they have crashed and announces itself with COORDINATOR.
 *
 * `ctx.when()`, `ctx.given()` and `ctx.rule()` tell the UI which rule of `presentation/rules.ts` applies. The first two
 * return their condition unchanged. `why` is the reason that the UI shows for a role change.
 */
import type { InitialState, NodeEnv, NodeId } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import {
  onPing,
  onPingDue,
  onPong,
  startPinging,
  stopPinging,
} from '../../shared/pingFailureDetector';
import { startTimeout, withInclusiveDeadline } from './inclusiveTimeout';
import { MESSAGES } from './messages';
import { getHigherNodes, getLowerNodes } from './ranks';
import type { Context, MessageContext, Messages, Params, State } from './types';

// The election.

/** Starts an election unless one is in progress. */
function startElection(state: State, why: string, ctx: Context): void {
  if (ctx.when('EL1', state.status !== 'normal', { status: state.status })) return;
  const higherNodes = getHigherNodes(ctx);
  if (ctx.when('EL3', higherNodes.length === 0, { higherNodes })) {
    winUnopposed(state, 'highest', ctx);
    return;
  }
  ctx.rule('EL2');
  countElection(state, ctx);
  stopTimers(state, ctx);
  state.status = 'electing';
  state.leader = null;
  ctx.becomes('electing', why);
  ctx.believes(null, null);
  for (const node of higherNodes) ctx.send(node, { type: 'ELECTION' });
  state.waitingSinceUs = ctx.now;
  startTimeout(state, 'okWait', ctx.params.okWaitUs, ctx);
}

/** A lower node asks whether this node is alive. */
function onElection(state: State, _message: object, ctx: MessageContext): void {
  const { leader, status, announcedUs } = state;
  const { incumbent } = ctx.params;
  if (ctx.when('ER2', leader === ctx.self && incumbent === 'coordinator', { leader, incumbent })) {
    ctx.reply({ type: 'COORDINATOR', leader: ctx.self });
    return;
  }
  const isLate = status === 'normal' && wasLeaderJustAnnounced(state, ctx);
  if (ctx.when('ER3', isLate, { status, announcedUs, nowUs: ctx.now })) {
    ctx.reply({ type: 'OK' });
    return;
  }
  ctx.rule('ER1');
  ctx.reply({ type: 'OK' });
  startElection(state, 'asked', ctx);
}

/**
 * True if a leader was announced within the last OK timeout. An ELECTION that arrives in this
 * window was sent before the announcement. Starting a new election for it would double the measured
 * startup message count with every added node.
 */
function wasLeaderJustAnnounced({ announcedUs }: State, ctx: Context): boolean {
  if (announcedUs === null) return false;
  // This is negative if the clock was set back.
  const sinceUs = ctx.now - announcedUs;
  return sinceUs >= 0 && sinceUs <= ctx.params.okWaitUs;
}

/** A higher node is alive and takes over the election, so this node waits for COORDINATOR. */
function onOk(state: State, _message: object, ctx: MessageContext): void {
  if (!ctx.when('OK1', state.status === 'electing', { status: state.status })) {
    ctx.rule('OK2');
    return;
  }
  ctx.cancelTimer('okWait');
  state.status = 'waiting';
  ctx.becomes('waiting', 'answered');
  state.waitingSinceUs = ctx.now;
  startTimeout(state, 'coordWait', ctx.params.coordinatorWaitUs, ctx);
}

/** No higher node replied, so this node assumes that they have all crashed. */
function onOkTimeout(state: State, ctx: Context): void {
  // The user can fire this timer manually, so the node may not be in an election.
  if (!ctx.when('WN1', state.status === 'electing', { status: state.status })) return;
  becomeLeader(state, 'silence', ctx);
}

/** Follows a higher node that has announced itself, and challenges a lower one. */
function onCoordinator(state: State, message: Messages['COORDINATOR'], ctx: MessageContext): void {
  const j = ctx.rank(message.leader);
  const i = ctx.rank(ctx.self);
  if (ctx.when('CO2', j < i, { j, i })) {
    startElection(state, 'lowerClaims', ctx);
    return;
  }
  ctx.rule('CO1');
  state.announcedUs = ctx.now;
  becomeFollower(state, message.leader, 'announced', ctx);
}

/** The node that replied OK announced no leader, so it is assumed to have crashed. */
function onCoordinatorTimeout(state: State, ctx: Context): void {
  if (!ctx.when('CW1', state.status === 'waiting', { status: state.status })) return;
  // Only a node that is not in an election starts one.
  state.status = 'normal';
  startElection(state, 'noAnnouncement', ctx);
}

// Role changes.

function becomeLeader(state: State, why: string, ctx: Context): void {
  stopTimers(state, ctx);
  state.status = 'normal';
  state.leader = ctx.self;
  state.announcedUs = ctx.now;
  ctx.becomes('leader', why);
  ctx.believes(ctx.self, ctx.rank(ctx.self));
  const recipients = ctx.params.announceTo === 'all' ? ctx.peers : getLowerNodes(ctx);
  for (const node of recipients) ctx.send(node, { type: 'COORDINATOR', leader: ctx.self });
}

function becomeFollower(state: State, leader: NodeId, why: string, ctx: Context): void {
  stopTimers(state, ctx);
  state.status = 'normal';
  state.leader = leader;
  ctx.becomes('follower', why);
  ctx.believes(leader, ctx.rank(leader));
  startPinging(ctx);
}

/** Wins an election without sending ELECTION, because there is no higher node to ask. */
function winUnopposed(state: State, why: string, ctx: Context): void {
  countElection(state, ctx);
  becomeLeader(state, why, ctx);
}

/** Bully has no terms, so the UI shows this number instead. It is unique across nodes, and is never sent. */
function countElection(state: State, ctx: Context): void {
  ctx.attempt(state.bids * ctx.all.length + ctx.all.indexOf(ctx.self) + 1);
  state.bids += 1;
}

function stopTimers(state: State, ctx: Context): void {
  stopPinging(state, ctx);
  ctx.cancelTimer('okWait');
  ctx.cancelTimer('coordWait');
}

// Failure detection. It is not part of the algorithm, so followers use the shared ping-based detector.

/** Pings the leader. If the ping starts a new reply timeout, also records the timeout's deadline. */
function onPingTimer(state: State, ctx: Context): void {
  const wasWaiting = state.awaitingPong;
  onPingDue(state, ctx);
  if (wasWaiting || !state.awaitingPong) return;
  state.deadline = { timer: 'pingWait', localUs: ctx.now + ctx.params.pingWaitUs };
}

/** The node suspects its leader, because a PING timed out or the user fired the timeout manually. */
function onPingTimeout(state: State, ctx: Context): void {
  ctx.rule('SU1');
  const { leader } = state;
  const { shortcut } = ctx.params;
  const higherNodes = getHigherNodes(ctx);
  const isOnlyLeaderHigher = higherNodes.length === 1 && higherNodes[0] === leader;
  const canSkipElection =
    ctx.given('SU2', shortcut, { shortcut }) &&
    ctx.when('SU2', isOnlyLeaderHigher, { higherNodes, leader });
  if (canSkipElection) winUnopposed(state, 'onlyDeadAbove', ctx);
  else startElection(state, 'suspects', ctx);
}

// Startup.

function onStart(state: State, ctx: Context): void {
  const { waitsToStart, initiators, pingEveryUs, pingWaitUs } = ctx.params;
  if (waitsToStart) ctx.becomes('follower', 'waits');
  else if (ctx.when('ST4', !isInitiator(ctx), { initiators })) {
    ctx.becomes('follower', 'waits');
    // The initiator may be down or cut off.
    startTimeout(state, 'pingWait', pingEveryUs + pingWaitUs, ctx);
  } else onRestart(state, ctx);
}

/** With fewer than three nodes, the lowest stands in for the third-highest. */
function isInitiator(ctx: Context): boolean {
  const above = Math.min(2, ctx.peers.length);
  return ctx.params.initiators === 'all' || getHigherNodes(ctx).length === above;
}

/** No state survives a crash, so a restarted node holds an election like a new one. */
function onRestart(state: State, ctx: Context): void {
  const higherNodes = getHigherNodes(ctx);
  if (ctx.when('ST1', higherNodes.length === 0, { higherNodes })) {
    winUnopposed(state, 'highest', ctx);
    return;
  }
  ctx.rule('ST2');
  startElection(state, 'started', ctx);
}

/** If the scenario sets an initial leader, every node adopts it without sending any message. */
function onInitialState(state: State, { leader }: InitialState, ctx: Context): void {
  ctx.when('ST3', leader !== null);
  if (leader === null) onStart(state, ctx);
  else if (leader !== ctx.self) becomeFollower(state, leader, 'seated', ctx);
  else {
    state.leader = leader;
    ctx.becomes('leader', 'seated');
    ctx.believes(leader, ctx.rank(leader));
  }
}

function initialState({ self }: NodeEnv<Params>): State {
  return {
    stable: { id: self },
    status: 'normal',
    leader: null,
    awaitingPong: false,
    announcedUs: null,
    waitingSinceUs: 0,
    deadline: null,
    bids: 0,
  };
}

/** Optional. Listing the fields is faster than the default copy, which runs before every handler. */
function copyState(state: State): State {
  return {
    stable: { id: state.stable.id },
    status: state.status,
    leader: state.leader,
    awaitingPong: state.awaitingPong,
    announcedUs: state.announcedUs,
    waitingSinceUs: state.waitingSinceUs,
    deadline: state.deadline,
    bids: state.bids,
  };
}

export const layer = defineLayer({
  manualStatus: true,
  messages: MESSAGES,
  initialState,
  copyState,
  onStart,
  onRestart,
  onInitialState,
  onMessage: {
    ELECTION: onElection,
    OK: onOk,
    COORDINATOR: onCoordinator,
    PING: onPing,
    PONG: onPong,
  },
  onTimer: {
    ping: onPingTimer,
    pingWait: withInclusiveDeadline('DL1', 'pingWait', onPingTimeout),
    okWait: withInclusiveDeadline('DL1', 'okWait', onOkTimeout),
    coordWait: withInclusiveDeadline('DL1', 'coordWait', onCoordinatorTimeout),
  },
  failureTimer: 'pingWait',
});
