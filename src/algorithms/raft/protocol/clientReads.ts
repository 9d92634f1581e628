/**
 * Client reads and when they can be served: Raft §8, thesis 6.4 (ReadIndex) and 6.4.1 (leases). The
 * `local` and `leader` modes reply immediately with no guarantee, to demonstrate stale reads.
 */
import { getConfirmedHeartbeatRound } from './checkQuorumAndLease';
import { getLastLogIndex, getLogTermAt } from './log';
import { getStateMachineValue } from './stateMachine';
import { broadcastAppendEntries } from './sendAppendEntries';
import type { PendingRead, RaftHandlerContext, RaftState } from './types';

/** True if reads are served or rejected without appending a log entry. */
export function canReadBypassLog({ reads }: RaftHandlerContext['params']): boolean {
  return reads !== 'log';
}

/**
 * Handles a read on a server that may serve it: any server in `local` mode, otherwise the leader.
 */
export function onClientRead(s: RaftState, key: string, ctx: RaftHandlerContext): void {
  const { reads } = ctx.params;
  if (ctx.when('RD1', reads === 'local' || reads === 'leader', { reads })) {
    enqueueRead(s, key, { round: null, index: null });
    serveReads(s, s.reading, ctx);
    return;
  }
  const isLease = ctx.given('RD2', reads === 'lease', { reads });
  if (isLease && ctx.when('RD2', canServeReadFromLease(s, ctx.now))) {
    enqueueRead(s, key, { round: null, index: null });
    serveReads(s, s.reading.slice(-1), ctx);
    return;
  }
  ctx.rule('RD3', { key });
  broadcastAppendEntries(s, 0, ctx);
  enqueueRead(s, key, { round: s.round, index: null });
  serveReadyReads(s, ctx); // A single server is its own majority.
}

/**
 * True if the leader may serve a read from its lease. The lease must be unexpired, leadership must
 * not be moving to another server, and the leader must know the commit index.
 */
export function canServeReadFromLease(s: RaftState, now: number): boolean {
  const isTransferring = s.transferee !== null || s.handedOver;
  return now < s.leaseUntilUs && !isTransferring && knowsCommitIndex(s);
}

/**
 * A leader knows the commit index once an entry from its own term, or its whole log, is committed.
 */
export function knowsCommitIndex(s: RaftState): boolean {
  const { currentTerm, log } = s.stable;
  return s.commitIndex === getLastLogIndex(log) || getLogTermAt(log, s.commitIndex) === currentTerm;
}

/**
 * Queues a read. Depending on the read mode, it is served once a majority acknowledges a heartbeat,
 * once its log entry is applied, or right away.
 */
export function enqueueRead(
  s: RaftState,
  key: string,
  awaited: Pick<PendingRead, 'round' | 'index'>,
): void {
  s.readsTaken += 1;
  s.reading = [...s.reading, { id: s.readsTaken, key, ...awaited }];
}

/**
 * Returns the queued reads that can now be served, because a majority acknowledged their heartbeat
 * round or their log entry was applied.
 */
export function getReadyReads(
  s: RaftState,
  self: RaftHandlerContext['self'],
): readonly PendingRead[] {
  const confirmed = getConfirmedHeartbeatRound(s, self);
  const isKnown = knowsCommitIndex(s);
  return s.reading.filter(({ round, index }) =>
    index === null ? round === null || (isKnown && confirmed >= round) : s.lastApplied >= index,
  );
}

export function serveReadyReads(s: RaftState, ctx: RaftHandlerContext): void {
  if (s.reading.length === 0) return;
  const ready = getReadyReads(s, ctx.self);
  if (ctx.when('RD4', ready.length > 0, { ready: ready.length })) serveReads(s, ready, ctx);
}

function serveReads(s: RaftState, ready: readonly PendingRead[], ctx: RaftHandlerContext): void {
  s.reading = s.reading.filter((read) => !ready.includes(read));
  s.answered = ready.map(({ id, key }) => {
    const value = getStateMachineValue(s.machine, key);
    ctx.note(
      value === null ? `read served: ${key} has no value` : `read served: ${key} = ${value}`,
    );
    return { id, key, value, index: s.lastApplied };
  });
}
