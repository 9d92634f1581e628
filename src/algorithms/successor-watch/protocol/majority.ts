/**
 * The variant `majority`: a node takes over with NEW_LEADER, ACK and COMMIT. Each ACK or confirmation is also a promise
 * to support no other candidate for one lease. The leader counts that lease from its request, so it ends first there.
 */
import type {
  Context,
  MessageContext,
  MessagesOf,
  Micros,
  NodeEnv,
  NodeId,
} from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { defineLayer } from '../../../sdk/defineLayer';
import { getMajoritySize } from '../../shared/quorum';
import { majorityMessages } from './messages';
import type { MajorityParams, MajorityState as State } from './types';
import {
  INITIAL_WATCH,
  answerCheck,
  checkAgain,
  isHigher,
  markOverdue,
  noteAlive,
  setRole,
  skipSuccessor,
  startWatching,
  watchNextHigher,
} from './watch';
import type { WatchTimer } from './watch';

type Timer = WatchTimer | 'retry' | 'promise' | 'confirm' | 'lease';
type Messages = MessagesOf<typeof majorityMessages>;
type Ctx = Context<Messages, Timer, MajorityParams>;
type MessageCtx = MessageContext<Messages, Timer, MajorityParams>;

const listGrants = ({ grantedUs }: State, { peers }: Ctx): Micros[] =>
  peers.flatMap((peer) => getOwnProperty(grantedUs, peer) ?? []);

/** Returns for how long the node's promise keeps it from supporting `candidate`. */
function getPromiseLeftUs({ stable, promisedUntilUs }: State, candidate: NodeId, ctx: Ctx): Micros {
  if (promisedUntilUs === null || stable.supports === candidate) return 0;
  return Math.max(0, promisedUntilUs - ctx.now);
}

/** Everything that the handler does afterward waits for the disk. */
function support(state: State, node: NodeId, epoch: number, ctx: Ctx): void {
  state.promisedUntilUs = node === ctx.self ? null : ctx.now + ctx.params.leaseUs;
  if (state.stable.epoch === epoch && state.stable.supports === node) return;
  state.stable.epoch = epoch;
  state.stable.supports = node;
  ctx.persist();
}

function setLeader(state: State, leader: NodeId | null, ctx: Ctx): void {
  state.leader = leader;
  ctx.believes(leader, state.stable.epoch);
}

/** Forgets the leader, and ends the node's own candidacy or leadership. */
function reset(state: State, role: 'follower' | 'candidate', why: string, ctx: Ctx): void {
  if (state.role !== 'follower')
    for (const timer of ['retry', 'promise', 'confirm', 'lease'] as const) ctx.cancelTimer(timer);
  Object.assign(state, { proposedUs: null, grantedUs: {}, refusedBy: [], leaseUntilUs: null });
  setRole(state, role, why, ctx);
  if (state.leader !== null) setLeader(state, null, ctx);
}

function propose(state: State, why: string, ctx: Ctx): void {
  reset(state, 'candidate', why, ctx);
  const leftUs = getPromiseLeftUs(state, ctx.self, ctx);
  if (ctx.when('NL1', leftUs > 0, { leftMs: leftUs / 1000 }))
    return ctx.setTimer('promise', leftUs);
  const epoch = Math.max(state.stable.epoch, state.seenEpoch) + 1;
  ctx.rule('NL2', { why, epoch });
  ctx.attempt(epoch);
  state.proposedUs = ctx.now;
  support(state, ctx.self, epoch, ctx);
  ctx.broadcast({ type: 'NEW_LEADER', epoch });
  ctx.setTimer('retry', ctx.params.replyWaitUs);
  if (ctx.peers.length === 0) commitIfMajority(state, ctx);
}

function commitIfMajority(state: State, ctx: Ctx): void {
  const acks = listGrants(state, ctx).length + 1;
  const needed = getMajoritySize(ctx.all.length);
  if (!ctx.when('CM2', acks >= needed, { acks, needed })) return;
  ctx.cancelTimer('retry');
  lead(state, 'majority', ctx);
  ctx.broadcast({ type: 'COMMIT', epoch: state.stable.epoch });
}

function lead(state: State, why: string, ctx: Ctx): void {
  state.proposedUs ??= ctx.now;
  const elapsedUs = ctx.now - state.proposedUs;
  setRole(state, 'leader', why, ctx);
  setLeader(state, ctx.self, ctx);
  extendLease(state, ctx);
  if (ctx.peers.length > 0)
    ctx.setTimer('confirm', Math.max(0, ctx.params.confirmEveryUs - elapsedUs));
}

/** The lease runs from the latest request that a majority has granted. The leader itself is part of that majority. */
function extendLease(state: State, ctx: Ctx): void {
  const sinceUs = listGrants(state, ctx).sort((a, b) => b - a)[getMajoritySize(ctx.all.length) - 2];
  if (sinceUs === undefined || sinceUs + ctx.params.leaseUs === state.leaseUntilUs) return;
  state.leaseUntilUs = sinceUs + ctx.params.leaseUs;
  ctx.setTimer('lease', Math.max(0, state.leaseUntilUs - ctx.now));
}

function stepDown(state: State, why: string, ctx: Ctx): void {
  if (state.watches === null) propose(state, why, ctx);
  else reset(state, 'follower', why, ctx);
}

function yieldToHigher(state: State, ctx: Ctx): void {
  if (ctx.when('NL3', state.role !== 'follower', { role: state.role }))
    reset(state, 'follower', 'higherAlive', ctx);
}

/** Begins to handle NEW_LEADER, COMMIT or CONFIRM. Returns false if the sender is too low to lead this node. */
function admitSender(state: State, epoch: number, ctx: MessageCtx): boolean {
  state.seenEpoch = Math.max(state.seenEpoch, epoch);
  if (ctx.when('AK1', !isHigher(ctx.from, ctx), { j: ctx.rank(ctx.from), i: ctx.rank(ctx.self) }))
    return false;
  noteAlive(state, ctx);
  yieldToHigher(state, ctx);
  return true;
}

function refuse({ stable }: State, epoch: number, ctx: MessageCtx): void {
  ctx.reply({ type: 'NACK', epoch, latest: stable.epoch });
}

/** Handles COMMIT or CONFIRM, either of which proves that the sender has won its epoch. Returns true if it is accepted. */
function follow(state: State, epoch: number, ctx: MessageCtx): boolean {
  const latest = state.stable.epoch;
  if (!admitSender(state, epoch, ctx) || ctx.when('CM3', epoch < latest, { epoch, latest })) {
    refuse(state, epoch, ctx);
    return false;
  }
  ctx.rule('CM4');
  support(state, ctx.from, epoch, ctx);
  if (state.leader !== ctx.from || epoch > latest) setLeader(state, ctx.from, ctx);
  return true;
}

function start(state: State, ctx: Ctx): void {
  // The time of the last promise is not on disk, so it is taken to be now.
  const { supports, epoch } = state.stable;
  if (supports !== null) support(state, supports, epoch, ctx);
  if (startWatching(state, ctx)) propose(state, 'highest', ctx);
}

const proposeAgain =
  (why: string) =>
  (state: State, ctx: Ctx): void => {
    if (state.role === 'candidate') propose(state, why, ctx);
  };

export const majorityLayer = defineLayer({
  messages: majorityMessages,
  manualStatus: true,
  safetyTimers: ['reply', 'overdue', 'retry', 'promise', 'lease'],
  initialState: (_env: NodeEnv<MajorityParams>): State => ({
    stable: { epoch: 0, supports: null },
    ...INITIAL_WATCH,
    seenEpoch: 0,
    promisedUntilUs: null,
    proposedUs: null,
    grantedUs: {},
    refusedBy: [],
    leaseUntilUs: null,
  }),
  onStart: start,
  onInitialState(state, { leader }, ctx) {
    if (leader === null) return start(state, ctx);
    if (ctx.rank(leader) < ctx.rank(ctx.self)) {
      support(state, leader, 1, ctx);
      return start(state, ctx);
    }
    state.stable.epoch = 1;
    ctx.rule('ST3', { leader });
    watchNextHigher(state, ctx.params.checksAtOnce, ctx);
    if (leader === ctx.self) {
      state.grantedUs = Object.fromEntries(ctx.peers.map((peer) => [peer, ctx.now]));
      lead(state, 'seated', ctx);
    } else {
      ctx.becomes('follower', 'seated');
      setLeader(state, leader, ctx);
    }
    // Last, so that the initial roles do not wait for the disk.
    support(state, leader, 1, ctx);
  },
  onMessage: {
    PING: answerCheck,
    ALIVE(state, _message, ctx) {
      if (noteAlive(state, ctx) && state.role === 'candidate') yieldToHigher(state, ctx);
    },
    NEW_LEADER(state, { epoch }, ctx) {
      const latest = state.stable.epoch;
      const leftUs = getPromiseLeftUs(state, ctx.from, ctx);
      if (
        !admitSender(state, epoch, ctx) ||
        ctx.when('AK2', epoch <= latest, { epoch, latest }) ||
        ctx.when('AK3', leftUs > 0, { leftMs: leftUs / 1000 })
      )
        return refuse(state, epoch, ctx);
      ctx.rule('AK4');
      support(state, ctx.from, epoch, ctx);
      setLeader(state, null, ctx);
      ctx.reply({ type: 'ACK', epoch });
    },
    ACK(state, { epoch }, ctx) {
      const { proposedUs, stable, role } = state;
      const isOpen =
        role === 'candidate' &&
        proposedUs !== null &&
        epoch === stable.epoch &&
        ctx.now < proposedUs + ctx.params.leaseUs;
      if (!ctx.when('CM1', isOpen, { role, epoch, latest: stable.epoch }) || proposedUs === null)
        return ctx.rule('CM5');
      state.grantedUs = { ...state.grantedUs, [ctx.from]: proposedUs };
      commitIfMajority(state, ctx);
    },
    NACK(state, { epoch, latest }, ctx) {
      const { role, stable, refusedBy } = state;
      ctx.rule('NK1', { epoch, latest });
      state.seenEpoch = Math.max(state.seenEpoch, latest);
      if (role === 'candidate' && epoch === stable.epoch && !refusedBy.includes(ctx.from))
        state.refusedBy = [...refusedBy, ctx.from];
      if (
        ctx.given('NK2', role === 'leader', { role }) &&
        ctx.when('NK2', latest > stable.epoch, { latest, own: stable.epoch })
      )
        stepDown(state, 'laterEpoch', ctx);
    },
    COMMIT(state, { epoch }, ctx) {
      follow(state, epoch, ctx);
    },
    CONFIRM(state, { epoch, ageUs }, ctx) {
      if (follow(state, epoch, ctx)) ctx.reply({ type: 'CONFIRMED', epoch, ageUs });
    },
    CONFIRMED(state, { epoch, ageUs }, ctx) {
      const sentUs = (state.proposedUs ?? 0) + ageUs;
      const { role, stable, grantedUs } = state;
      if (
        !ctx.when('LS2', role === 'leader' && epoch === stable.epoch, {
          role,
          epoch,
          latest: stable.epoch,
        })
      )
        return;
      state.grantedUs = {
        ...grantedUs,
        [ctx.from]: Math.max(sentUs, getOwnProperty(grantedUs, ctx.from) ?? sentUs),
      };
      extendLease(state, ctx);
    },
  },
  onTimer: {
    reply(state, ctx) {
      const why = skipSuccessor(state, ctx);
      if (why !== null && state.role !== 'leader') propose(state, why, ctx);
    },
    overdue: markOverdue,
    check: checkAgain,
    retry: proposeAgain('retry'),
    promise: proposeAgain('promiseOver'),
    confirm({ role, proposedUs, stable: { epoch } }, ctx) {
      if (!ctx.when('LS1', role === 'leader', { role })) return;
      ctx.broadcast({ type: 'CONFIRM', epoch, ageUs: ctx.now - (proposedUs ?? 0) });
      ctx.setTimer('confirm', ctx.params.confirmEveryUs);
    },
    lease(state, ctx) {
      if (ctx.when('LS3', state.role === 'leader', { role: state.role }))
        stepDown(state, 'unconfirmed', ctx);
    },
  },
});
