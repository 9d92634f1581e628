/**
 * Properties of Consul servers: consistent databases (K1), no early session expiry (K2), the
 * lock-delay (K3) and increasing fencing tokens (K4).
 */
import type { LayerState, Micros, NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { emptyList } from '../../../lib/collections/persistentList';
import { defineProperty } from '../../../properties/defineProperty';
import { describeDeletion } from '../../../properties/describeFaults';
import {
  DURABLE_DISKS,
  describeDiskLoss,
  listAppliedCommands,
} from '../../../properties/raftStoreChecks';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import { findSentMessages, isStartOrRestart } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { Log, RaftState } from '../../raft/protocol/types';
import type { AcquireReply, Command, Params, ServerState, SessionReply } from '../protocol/types';
import { getServerTransition } from './stateAccessors';

export const consistentDatabases = defineProperty({
  id: 'K1',
  claim: 'Servers that have applied the same number of log entries hold the same data.',
  ...DURABLE_DISKS,
  source: 'consul agent/consul/fsm: one deterministic state machine',
  memory: () => ({ databases: createRewindableMap<number, string>() }),
  holds(step, { databases }) {
    const transition = getServerTransition(step);
    if (transition === null || transition.before.applied === transition.after.applied) return true;
    const { applied, database } = transition.after;
    if (applied === 0) return true;
    const text = JSON.stringify(database);
    const known = databases.get(applied);
    if (known === undefined) databases.set(applied, text);
    if (known === undefined || known === text) return true;
    return `${formatNode(transition.node)}’s database after ${applied} entries differs from the one previously seen at that point`;
  },
});

/**
 * Returns the local time at which a server decided what it does in this step. A disk write can delay the effects to a
 * later step, so `began` records when each server's last write began.
 */
function trackDecisionTime(began: RewindableMap<NodeId, Micros>, step: Step, node: NodeId): Micros {
  const now = step.world.node(node).clock.localUs;
  if (step.event.kind === 'written') return began.get(node) ?? now;
  if (step.effects.some((effect) => effect.do === 'persist')) began.set(node, now);
  return now;
}

const findSessionTimer = ({ timers }: ServerState, session: number) =>
  timers.find((one) => one.session === session);

export const noEarlyExpiry = defineProperty({
  id: 'K2',
  isInternal: true,
  claim: 'A session never expires before twice its TTL has elapsed on the server’s clock.',
  source: 'consul agent/consul/session_ttl.go: the timer is twice the TTL',
  memory: () => ({
    /** When each session's timer was last reset, keyed by server and session. */
    since: createRewindableMap<string, Micros>(),
    began: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { since, began }) {
    const transition = getServerTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const now = trackDecisionTime(began, step, node);
    const recordRenewal = (session: number): void => since.set(`${node} ${session}`, now);
    if (!before.ready && after.ready) {
      for (const { session } of after.timers) recordRenewal(session);
    }
    for (const { message } of findSentMessages<SessionReply>(step, 'SessionCreateReply'))
      recordRenewal(message.session);
    for (const { message } of findSentMessages<SessionReply>(step, 'SessionRenewReply')) {
      if (message.done) recordRenewal(message.session);
    }
    const { timer } = step.event;
    const firedKey = timer?.name === 'session' ? timer.key : null;
    for (const { session } of before.timers.filter(({ ending }) => !ending)) {
      // Skip the session unless this timer caused it to expire, meaning that its removal is in
      // the log or already applied.
      if (firedKey !== String(session) || findSessionTimer(after, session)?.ending === false)
        continue;
      const waitedUs = now - (since.get(`${node} ${session}`) ?? now);
      if (waitedUs >= 2 * (step.params as Params).ttlUs) continue;
      return `${formatNode(node)} invalidated session ${session} after only ${formatRoundedTime(waitedUs / 1000)}`;
    }
    return true;
  },
});

const getRaftLog = (states: readonly LayerState[] | null | undefined): Log =>
  (states?.[1] as RaftState | undefined)?.stable.log ?? emptyList();

/** True if this step removed the session that held the lock and left the lock free. */
function losesLock(step: Step, { before, after }: NodeTransition<ServerState>): boolean {
  const held = before.database.key?.session ?? null;
  if (held === null || (after.database.key?.session ?? null) !== null) return false;
  if (after.database.sessions.some(({ session }) => session === held)) return false;
  // One step can apply several entries, and a session that no longer has the lock causes no lock-delay.
  const commands = listAppliedCommands<Command>(step).filter((one) =>
    one.op === 'expire'
      ? one.sessions.includes(held)
      : one.op === 'delete' || ('session' in one && one.session === held),
  );
  const end = commands.findIndex(({ op }) => op === 'destroy' || op === 'expire');
  const last = commands[end - 1]?.op;
  return last !== 'release' && last !== 'delete';
}

export const lockDelay = defineProperty({
  id: 'K3',
  isInternal: true,
  claim:
    'After the lock holder’s session is invalidated, no candidate can acquire the lock until the lock-delay has passed.',
  source:
    'consul agent/consul/kvs_endpoint.go: the lock-delay is checked before the request is logged',
  memory: () => ({
    /** When each server learned that the lock holder's session had ended. */
    lostAt: createRewindableMap<NodeId, Micros>(),
    began: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { lostAt, began }) {
    const transition = getServerTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    const now = trackDecisionTime(began, step, node);
    if (isStartOrRestart(step)) lostAt.delete(node);
    const since = lostAt.get(node);
    if (losesLock(step, transition)) lostAt.set(node, now);
    else if ((after.database.key?.session ?? null) !== null) lostAt.delete(node);
    if (step.event.kind !== 'deliver' || step.message?.type !== 'Acquire') return true;
    if (getRaftLog(step.within?.after).length <= getRaftLog(step.within?.before).length)
      return true;
    const { lockDelayUs } = step.params as Params;
    if (since === undefined || now - since >= lockDelayUs) return true;
    return `${formatNode(node)} accepted an Acquire from ${formatNode(step.from)} only ${formatRoundedTime((now - since) / 1000)} into the lock-delay`;
  },
});

export const increasingTokens = defineProperty({
  id: 'K4',
  claim: 'Each new lock holder gets a higher fencing token than the previous holder.',
  assumes: 'No disk is wiped, and no operator deletes the key whose LockIndex is the token.',
  unless: (faultStats, world) =>
    describeDiskLoss(faultStats, world) ||
    ((world.params as Params).behavior === 'delete'
      ? ''
      : describeDeletion(faultStats, 'the key, so its LockIndex started again')),
  source: 'consul agent/consul/state/kvs.go: kvsLockTxn',
  memory: () => ({
    sessionOf: createRewindableMap<number, number>(),
    /** The newest fencing token, and the index at which its lock was acquired. */
    newest: createRewindableValue({ token: 0, lockedAt: 0 }),
  }),
  holds(step, { sessionOf, newest }) {
    const transition = getServerTransition(step);
    if (transition === null) return true;
    const isDelete = (step.params as Params).behavior === 'delete';
    for (const { to, message } of findSentMessages<AcquireReply>(step, 'AcquireReply')) {
      if (!message.done) continue;
      const { session, lockIndex, lockedAt } = message;
      const token = isDelete ? lockedAt : lockIndex;
      const first = sessionOf.get(token);
      if (first === undefined) sessionOf.set(token, session);
      const nodes = [transition.node, to];
      if (first !== undefined && first !== session) {
        const why = `token ${token} was issued to both session ${first} and session ${session}`;
        return { why, nodes };
      }
      if (lockedAt <= newest.now.lockedAt) continue;
      if (token <= newest.now.token)
        return { why: `token ${token} was issued after token ${newest.now.token}`, nodes };
      newest.now = { token, lockedAt };
    }
    return true;
  },
});
