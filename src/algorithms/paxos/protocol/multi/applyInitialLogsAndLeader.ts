/**
 * Applies the scenario's initial logs and leader, if any. Each number in an initial log is the
 * ballot of a no-op entry, so the logs cannot conflict.
 */
import type { InitialState } from '../../../../engine/protocol';
import { getOwnProperty } from '../../../../lib/getOwnProperty';
import { appendToList, emptyList } from '../../../../lib/persistentList';
import { getNextBallot } from '../ballotNumbering';
import type { MultiPaxosHandlerContext, MultiPaxosNodeState, PaxosLogEntry } from '../types';
import { setKnownLeader, resetElectionTimer } from './leaderTrackingAndTimeout';
import { proposeCommand, sendHeartbeat } from './leader';

export function applyMultiPaxosInitialState(
  s: MultiPaxosNodeState,
  { leader, logs }: InitialState,
  ctx: MultiPaxosHandlerContext,
): void {
  ctx.rule('MST3');
  let highest = 0;
  let longest = 0;
  for (const node of ctx.all) {
    const ballots = getOwnProperty(logs, node) ?? [];
    highest = ballots.reduce((most, ballot) => Math.max(most, ballot), highest);
    longest = Math.max(longest, ballots.length);
  }
  const own = (getOwnProperty(logs, ctx.self) ?? []).map((bal): PaxosLogEntry => ({
    bal,
    command: null,
  }));
  const ballot = leader === null ? highest : getNextBallot(highest, leader, ctx.all);
  s.stable.accepted = appendToList(emptyList<PaxosLogEntry | null>(), ...own);
  s.stable.maxBal = ballot;
  // Treat the initial ballots as used, so that no node starts one of them again.
  s.stable.lastTried = ballot;
  if (leader !== ctx.self) {
    ctx.becomes('follower', 'seated');
    resetElectionTimer(ctx);
    if (leader !== null) setKnownLeader(s, leader, ballot, ctx);
    ctx.persist();
    return;
  }
  s.role = 'leader';
  s.ballot = ballot;
  ctx.becomes('leader', 'seated');
  setKnownLeader(s, leader, ballot, ctx);
  ctx.persist();
  sendHeartbeat(s, ctx);
  for (let slot = 1; slot <= longest; slot++) proposeCommand(s, null, ctx);
}
