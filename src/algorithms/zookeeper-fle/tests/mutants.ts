/**
 * Mutants of ZooKeeper FLE. Each injects one plausible bug into the election, leader activation or
 * broadcast.
 */
import type { Context, MessageContext } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import {
  castLayerState,
  overrideHandlerContext,
  wrapHandlerContexts,
  wrapMessageHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';
import type { ReceivedVote, State, Votes } from '../protocol/types';

const createMutant = createMutantFactory('zookeeper-fle');

/** Reads a field from a message whose type is unknown to the handler wrapper. */
function getField(message: object, name: string): unknown {
  return (message as { readonly [name: string]: unknown })[name];
}

const skipsFinalizeWait = wrapHandlerContexts(['NOTIFICATION'], (ctx) =>
  overrideHandlerContext<Context>(ctx, {
    setTimer: (name, us, key) =>
      ctx.setTimer(name, name === 'finalize' ? Math.min(us, 1) : us, key),
  }),
);

/**
 * Injected bug: trusts the leader named in a vote, without waiting for that server to report that
 * it is LEADING.
 */
const noCheckLeader = wrapMessageHandler('NOTIFICATION', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  const leader = String(getField(m, 'leader'));
  const round = Number(getField(m, 'round'));
  if (
    s.state === 'LOOKING' &&
    getField(m, 'state') !== 'LOOKING' &&
    s.recvset[leader] === undefined
  ) {
    const peerEpoch = Number(getField(m, 'peerEpoch'));
    const forgedVote: ReceivedVote = { leader, zxid: 0, peerEpoch, round, state: 'LEADING' };
    s.recvset = { ...s.recvset, [leader]: forgedVote };
    s.outofelection = { ...s.outofelection, [leader]: forgedVote };
  }
  handle(s, m, ctx);
});

const keepsOldVotes = wrapMessageHandler('NOTIFICATION', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  const kept: Votes = s.recvset;
  const { round } = s;
  handle(s, m, ctx);
  if (s.state === 'LOOKING' && s.round > round) s.recvset = { ...kept, ...s.recvset };
});

/** Compares votes as if all zxids were equal, but records the zxid that was actually received. */
const ignoresZxid = wrapMessageHandler('NOTIFICATION', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  if (s.state !== 'LOOKING' || getField(m, 'state') !== 'LOOKING') {
    handle(s, m, ctx);
    return;
  }
  const zxid = Number(getField(m, 'zxid'));
  const { vote } = s;
  handle(s, { ...m, zxid: vote.zxid }, ctx);
  const kept = s.recvset[ctx.from];
  if (s.state !== 'LOOKING' || kept === undefined) return;
  s.recvset = { ...s.recvset, [ctx.from]: { ...kept, zxid } };
  if (s.vote.leader !== vote.leader) s.vote = { ...s.vote, zxid };
});

/** Acknowledges an already accepted epoch again, to any server that proposes it. */
const acknowledgesTwice = wrapMessageHandler('LEADERINFO', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  const { currentEpoch } = s.stable;
  handle(
    s,
    m,
    overrideHandlerContext<MessageContext>(ctx, {
      reply: (message) => {
        const isAck = message.type === 'ACKEPOCH';
        ctx.reply(isAck ? Object.assign({ ...message }, { currentEpoch }) : message);
      },
    }),
  );
});

const epochNotWritten = wrapMessageHandler('LEADERINFO', (handle) => (s, m, ctx) => {
  handle(s, m, overrideHandlerContext<MessageContext>(ctx, { persist: () => undefined }));
});

const servesBeforeSync = wrapMessageHandler('ACKEPOCH', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  handle(s, m, ctx);
  if (s.state !== 'LEADING' || s.zab !== 'SYNCHRONIZATION') return;
  s.zab = 'BROADCAST';
  ctx.becomes('leading', 'quorum');
  ctx.believes(ctx.self, s.epoch);
});

/** A follower appends the leader's entries without truncating its own log first. */
const neverTruncatesLog = wrapMessageHandler('NEWLEADER', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  const last = s.stable.log.chunks.at(-1)?.at(-1)?.zxid ?? 0;
  handle(s, { ...m, after: last }, ctx);
});

const ignoresLookingServers = wrapMessageHandler('NOTIFICATION', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  if (s.state === 'LOOKING') handle(s, m, ctx);
});

const commitsWithoutQuorum = wrapMessageHandler('ACK', (handle) => (state, m, ctx) => {
  const s = castLayerState<State>(state);
  handle(s, m, ctx);
  const zxid = Number(getField(m, 'zxid'));
  if (s.state === 'LEADING' && s.zab === 'BROADCAST') s.committed = Math.max(s.committed, zxid);
});

export const mutants: readonly Mutant[] = [
  createMutant(
    'finalize-wait-too-short',
    'A server waits only one microsecond for better votes.',
    ['F7'],
    skipsFinalizeWait,
  ),
  createMutant(
    'leader-not-confirmed',
    'A server joins a leader without confirmation from that leader.',
    ['F6'],
    noCheckLeader,
  ),
  createMutant(
    'keeps-old-votes',
    'A server keeps the votes from its old round after moving to a newer one.',
    ['F5'],
    keepsOldVotes,
  ),
  createMutant(
    'ignores-zxid',
    'A server ignores the zxid when comparing votes.',
    ['F5'],
    ignoresZxid,
  ),
  createMutant(
    'epoch-acknowledged-twice',
    'A server acknowledges an epoch to a second leader.',
    ['F1', 'F3'],
    acknowledgesTwice,
  ),
  createMutant(
    'epoch-not-durable',
    'A server acknowledges an epoch without writing it to disk.',
    ['F1', 'F2', 'F3'],
    epochNotWritten,
  ),
  createMutant(
    'serves-before-sync',
    'An elected server starts serving before a quorum has synchronized with its log.',
    ['F4'],
    servesBeforeSync,
  ),
  createMutant(
    'log-not-truncated',
    'A follower keeps transactions that its new leader does not have.',
    ['F9', 'F10'],
    neverTruncatesLog,
  ),
  createMutant(
    'no-reply-to-looking',
    'A FOLLOWING or LEADING server does not reply to LOOKING servers.',
    ['F12', 'liveness'],
    ignoresLookingServers,
  ),
  createMutant(
    'commits-without-quorum',
    'A leader commits a transaction that only one server has stored.',
    ['F8', 'F11'],
    commitsWithoutQuorum,
  ),
];
