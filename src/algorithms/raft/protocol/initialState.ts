/**
 * Starts a cluster from the logs and the optional leader that a scenario specifies. This replaces
 * the normal start of every server, so the resulting state must be one that Raft could have
 * reached.
 */
import type { Seating } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { append, empty } from '../../../lib/list';
import { belongs, followerRole } from './members';
import { takeOffice } from './replication';
import { sendToAll } from './sending';
import { believe, resetElectionTimer } from './terms';
import { drawPhase, setTimer } from './timing';
import type { RaftContext, RaftState } from './types';

export function onSeat(s: RaftState, seating: Seating, ctx: RaftContext): void {
  ctx.rule('ST2');
  drawPhase(s, ctx);
  const terms = getOwn(seating.logs, ctx.self) ?? [];
  s.stable.log = append(empty(), ...terms.map((term) => ({ term, command: null })));
  // A non-member knows only what is in its own log.
  const isMember = belongs(s.members, ctx.self);
  const leader = isMember ? seating.leader : null;
  s.stable.currentTerm = isMember ? termOf(seating, ctx) : (terms.at(-1) ?? 0);
  s.stable.votedFor = leader;

  if (leader === ctx.self) {
    s.role = 'leader';
    ctx.becomes('leader', 'seated');
    takeOffice(s, ctx);
    setTimer(s, 'heartbeat', ctx.params.heartbeatUs, ctx);
    sendToAll(s, 0, ctx);
  } else {
    ctx.becomes(followerRole(s.members, ctx.self), 'seated');
    if (leader !== null) s.heardLeaderUs = ctx.now;
    resetElectionTimer(s, ctx);
  }
  if (leader !== null) believe(s, leader, ctx);
  ctx.persist();
}

/**
 * Returns the initial term of all servers: the highest term in any log, since a majority voted in
 * it. With a leader, the term is at least 1. If the leader lacks entries from the highest term,
 * another leader created them, so it leads the next term.
 */
function termOf(seating: Seating, ctx: RaftContext): number {
  let highest = 0;
  for (const node of ctx.all) {
    for (const term of getOwn(seating.logs, node) ?? []) highest = Math.max(highest, term);
  }
  if (seating.leader === null) return highest;
  const own = getOwn(seating.logs, seating.leader) ?? [];
  const madeAll = ctx.all.every((node) =>
    (getOwn(seating.logs, node) ?? []).every((term, i) => term !== highest || own[i] === highest),
  );
  return Math.max(1, madeAll ? highest : highest + 1);
}
