/**
 * The Multi-Paxos acceptor: one promise covers all slots, and each slot has its own accepted value.
 * Both are persisted before replying. See L. Lamport, "Paxos Made Simple" (2001), sections 2.2 and
 * 3.
 */
import {
  appendToList,
  getListItem,
  sliceList,
  truncateList,
} from '../../../../lib/collections/persistentList';
import { rejectBallot } from '../acceptor';
import {
  followLeader,
  isBallotUpToDate,
  resetElectionTimer,
  setKnownLeader,
  stepDown,
} from './follower';
import type {
  AcceptedLog,
  LogEntry,
  MessageCtx,
  Messages,
  MultiState,
  NumberedLogEntry,
} from './types';

export function onPrepare(s: MultiState, m: Messages['Prepare'], ctx: MessageCtx): void {
  const { maxBal } = s.stable;
  if (!ctx.when('MPP1', m.b > maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'MPP2', 'MPP3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  if (ctx.from !== ctx.self) {
    if (m.b > s.ballot) stepDown(s, 'deposed', ctx);
    resetElectionTimer(ctx);
  }
  // This node will no longer accept anything from a leader with a lower ballot.
  if (s.leader !== null && s.leaderBallot < m.b) setKnownLeader(s, null, 0, ctx);
  ctx.persist();
  ctx.reply({ type: 'Promise', b: m.b, slots: listAcceptedFromSlot(s.stable.accepted, m.first) });
}

export function onAccept(s: MultiState, m: Messages['Accept'], ctx: MessageCtx): void {
  const { maxBal } = s.stable;
  if (!ctx.when('MAC1', m.b >= maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'MAC2', 'MAC3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  s.stable.accepted = copyLogWithSlot(s.stable.accepted, m.slot, { bal: m.b, command: m.command });
  if (isBallotUpToDate(s, m.b)) followLeader(s, m.b, ctx);
  ctx.persist();
  ctx.reply({ type: 'Accepted', b: m.b, slot: m.slot });
}

/** Returns a copy of the list with the 1-based `slot` set. Skipped slots are filled with null. */
function copyLogWithSlot(accepted: AcceptedLog, slot: number, value: LogEntry): AcceptedLog {
  const gap = Array.from({ length: Math.max(0, slot - 1 - accepted.length) }, () => null);
  const before = appendToList(truncateList(accepted, slot - 1), ...gap);
  return appendToList(before, value, ...sliceList(accepted, slot, accepted.length));
}

/** Returns the accepted values in slot `first` and later, with their slot numbers. */
function listAcceptedFromSlot(accepted: AcceptedLog, first: number): readonly NumberedLogEntry[] {
  const found: NumberedLogEntry[] = [];
  for (let slot = first; slot <= accepted.length; slot++) {
    const value = getListItem(accepted, slot - 1);
    if (value !== null && value !== undefined)
      found.push({ slot, bal: value.bal, command: value.command });
  }
  return found;
}
