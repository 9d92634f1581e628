/** CheckQuorum (etcd-io/raft): a leader steps down when a majority has stopped replying. */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { countVoters } from './configuration';
import { stepDown } from './roles';
import { EMPTY_MAP } from './state';
import { startTimer } from './timers';
import type { Ctx, RaftState } from './types';

export function startQuorumTimer(s: RaftState, ctx: Ctx): void {
  startTimer(s, 'quorum', ctx.params.quorumUs ?? ctx.params.electionTimeoutUsMin, ctx);
}

/** True if the peer has replied since the last check. */
export function isActive(s: RaftState, peer: NodeId): boolean {
  return getOwnProperty(s.active, peer) === true;
}

export function onQuorumTimeout(s: RaftState, ctx: Ctx): void {
  if (s.role !== 'leader') return; // Only a leader checks its quorum, but the user can fire this timer on any server.
  const { have: active, needed } = countVoters(
    s.members,
    (id) => id === ctx.self || isActive(s, id),
  );
  if (ctx.when('CQ1', active >= needed, { active, needed })) {
    s.active = EMPTY_MAP;
    startQuorumTimer(s, ctx);
  } else {
    ctx.rule('CQ2');
    stepDown(s, 'noQuorum', ctx);
  }
}
