/**
 * Client reads and when they can be served: Raft §8, thesis 6.4 (ReadIndex) and 6.4.1 (leases). The
 * `local` and `leader` modes reply immediately with no guarantee, to demonstrate stale reads.
 */
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { getConfirmedRound } from './lease';
import { getLastIndex, getTermAt } from './log';
import { broadcastHeartbeat } from './replication';
import type { Ctx, PendingRead, RaftState } from './types';

/** Handles a read that needs no log entry: on any server in `local` mode, otherwise on the leader. */
export function readWithoutLog(s: RaftState, key: string, ctx: Ctx): void {
  const { reads } = ctx.params;
  if (ctx.when('RD1', reads === 'local' || reads === 'leader', { reads })) {
    enqueueRead(s, key);
    return serveReads(s, s.reading, ctx);
  }
  const isLease = ctx.given('RD2', reads === 'lease', { reads });
  if (isLease && ctx.when('RD2', canReadFromLease(s, ctx.now))) {
    enqueueRead(s, key);
    return serveReads(s, s.reading.slice(-1), ctx);
  }
  ctx.rule('RD3', { key });
  broadcastHeartbeat(s, ctx);
  enqueueRead(s, key, { round: s.round });
  serveReadyReads(s, ctx); // A single server is its own majority.
}

/**
 * True if the leader may serve a read from its lease. The lease must be unexpired, leadership must
 * not be moving to another server, and the leader must know the commit index.
 */
function canReadFromLease(s: RaftState, now: number): boolean {
  const isTransferring = s.transferee !== null || s.handedOver;
  return now < s.leaseUntilUs && !isTransferring && knowsCommitIndex(s);
}

/**
 * A leader knows the commit index once an entry from its own term, or its whole log, is committed.
 */
export function knowsCommitIndex(s: RaftState): boolean {
  const { currentTerm, log } = s.stable;
  return s.commitIndex === getLastIndex(log) || getTermAt(log, s.commitIndex) === currentTerm;
}

/** Queues a read, which may have to wait for a heartbeat round or for its log entry. */
export function enqueueRead(s: RaftState, key: string, awaited?: Partial<PendingRead>): void {
  s.readsTaken += 1;
  s.reading = [...s.reading, { id: s.readsTaken, key, round: null, index: null, ...awaited }];
}

/** Serves the reads whose round a majority has acknowledged, or whose log entry has been applied. */
export function serveReadyReads(s: RaftState, ctx: Ctx): void {
  if (s.reading.length === 0) return;
  const confirmed = getConfirmedRound(s, ctx.self);
  const isKnown = knowsCommitIndex(s);
  const ready = s.reading.filter(({ round, index }) =>
    index === null ? round === null || (isKnown && confirmed >= round) : s.lastApplied >= index,
  );
  if (ctx.when('RD4', ready.length > 0, { ready: ready.length })) serveReads(s, ready, ctx);
}

function serveReads(s: RaftState, ready: readonly PendingRead[], ctx: Ctx): void {
  s.reading = s.reading.filter((read) => !ready.includes(read));
  s.answered = ready.map(({ id, key }) => {
    const value = getOwnProperty(s.machine, key) ?? null;
    ctx.note(`read served: ${key} ${value === null ? 'has no value' : `= ${value}`}`);
    return { id, key, value, index: s.lastApplied };
  });
}
