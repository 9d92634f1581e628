/**
 * The Multi-Paxos learner. Appends chosen values to the ledger in slot order and buffers those
 * after a gap. Also handles heartbeats on followers.
 */
import { appendToList } from '../../../../lib/persistentList';
import type {
  HeartbeatMessage,
  MultiPaxosChosenMessage,
  MultiPaxosMessageContext,
  MultiPaxosNodeState,
  NumberedLogEntry,
} from '../types';
import { rejectBallot } from './acceptor';
import { followLeader, isBallotUpToDate } from './leaderTrackingAndTimeout';

export function isSlotLearned(s: MultiPaxosNodeState, slot: number): boolean {
  return slot <= s.stable.ledger.length || s.beyond.some((one) => one.slot === slot);
}

/**
 * Records a chosen value without writing to disk, because a lost value can be learned again. The
 * next promise or acceptance persists it.
 */
export function recordChosenValue(s: MultiPaxosNodeState, chosen: NumberedLogEntry): void {
  if (isSlotLearned(s, chosen.slot)) return;
  let beyond = [...s.beyond, chosen].sort((a, b) => a.slot - b.slot);
  let { ledger } = s.stable;
  for (let next = beyond[0]; next?.slot === ledger.length + 1; next = beyond[0]) {
    ledger = appendToList(ledger, { bal: next.bal, command: next.command });
    beyond = beyond.slice(1);
  }
  s.stable.ledger = ledger;
  s.beyond = beyond;
}

export function onValueChosen(
  s: MultiPaxosNodeState,
  m: MultiPaxosChosenMessage,
  ctx: MultiPaxosMessageContext,
): void {
  if (
    !ctx.when('MCH1', !isSlotLearned(s, m.slot), {
      slot: m.slot,
      ledger: s.stable.ledger.length,
    })
  ) {
    ctx.rule('MCH2');
    return;
  }
  recordChosenValue(s, { slot: m.slot, bal: m.b, command: m.command });
}

export function onHeartbeat(
  s: MultiPaxosNodeState,
  m: HeartbeatMessage,
  ctx: MultiPaxosMessageContext,
): void {
  const { maxBal } = s.stable;
  if (
    !ctx.when('MHB3', isBallotUpToDate(s, m.b), { b: m.b, maxBal, leaderBallot: s.leaderBallot })
  ) {
    rejectBallot(s, m.b, 'MHB4', 'MHB5', ctx);
    return;
  }
  followLeader(s, m.b, ctx);
  ctx.reply({ type: 'HeartbeatReply', b: m.b, chosen: s.stable.ledger.length });
}
