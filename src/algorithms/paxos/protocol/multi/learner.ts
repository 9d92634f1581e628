/**
 * The Multi-Paxos learner. Appends chosen values to the ledger in slot order and buffers those
 * after a gap. Also handles heartbeats on followers.
 */
import { appendToList } from '../../../../lib/collections/persistentList';
import { rejectBallot } from '../acceptor';
import { followLeader, isBallotUpToDate } from './follower';
import type { MessageCtx, Messages, MultiState, NumberedLogEntry } from './types';

function isSlotLearned(s: MultiState, slot: number): boolean {
  return slot <= s.stable.ledger.length || s.beyond.some((one) => one.slot === slot);
}

/**
 * Records a chosen value without writing to disk, because a lost value can be learned again. The
 * next promise or acceptance persists it.
 */
export function recordChosenValue(s: MultiState, chosen: NumberedLogEntry): void {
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

export function onChosen(s: MultiState, m: Messages['Chosen'], ctx: MessageCtx): void {
  const { slot, b: bal, command } = m;
  if (ctx.when('MCH1', !isSlotLearned(s, slot), { slot, ledger: s.stable.ledger.length }))
    recordChosenValue(s, { slot, bal, command });
  else ctx.rule('MCH2');
}

export function onHeartbeat(s: MultiState, m: Messages['Heartbeat'], ctx: MessageCtx): void {
  const values = { b: m.b, maxBal: s.stable.maxBal, leaderBallot: s.leaderBallot };
  if (!ctx.when('MHB3', isBallotUpToDate(s, m.b), values)) {
    rejectBallot(s, m.b, 'MHB4', 'MHB5', ctx);
    return;
  }
  followLeader(s, m.b, ctx);
  ctx.reply({ type: 'HeartbeatReply', b: m.b, chosen: s.stable.ledger.length });
}
