/**
 * Starts a cluster from the logs and the optional leader that a scenario specifies. This replaces
 * the normal start of every server, so the resulting state must be one that Raft could have
 * reached.
 */
import type { InitialState } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { appendToList, emptyList } from '../../../lib/persistentList';
import { isClusterMember, getFollowerDisplayRole } from './clusterConfiguration';
import { initLeaderState } from './leaderReplication';
import { broadcastAppendEntries } from './sendAppendEntries';
import { setKnownLeader, resetElectionTimer } from './termHandling';
import { randomizeTickPhase, setRaftTimer } from './timers';
import type { RaftHandlerContext, RaftState } from './types';

export function applyRaftInitialState(
  s: RaftState,
  initialState: InitialState,
  ctx: RaftHandlerContext,
): void {
  ctx.rule('ST2');
  randomizeTickPhase(s, ctx);
  const terms = getOwnProperty(initialState.logs, ctx.self) ?? [];
  s.stable.log = appendToList(emptyList(), ...terms.map((term) => ({ term, command: null })));
  // A non-member knows only what is in its own log.
  const isMember = isClusterMember(s.members, ctx.self);
  const leader = isMember ? initialState.leader : null;
  s.stable.currentTerm = isMember ? computeInitialTerm(initialState, ctx) : (terms.at(-1) ?? 0);
  s.stable.votedFor = leader;

  if (leader === ctx.self) {
    s.role = 'leader';
    ctx.becomes('leader', 'seated');
    initLeaderState(s, ctx);
    setRaftTimer(s, 'heartbeat', ctx.params.heartbeatUs, ctx);
    broadcastAppendEntries(s, 0, ctx);
  } else {
    ctx.becomes(getFollowerDisplayRole(s.members, ctx.self), 'seated');
    if (leader !== null) s.heardLeaderUs = ctx.now;
    resetElectionTimer(s, ctx);
  }
  if (leader !== null) setKnownLeader(s, leader, ctx);
  ctx.persist();
}

/**
 * Returns the term in which all servers start. It is the highest term in any initial log, since a
 * majority voted in it, and at least 1 if there is an initial leader. If that leader lacks some
 * entries of the highest term, another leader wrote them, so the next term is used.
 */
function computeInitialTerm(initialState: InitialState, ctx: RaftHandlerContext): number {
  let highest = 0;
  for (const node of ctx.all) {
    for (const term of getOwnProperty(initialState.logs, node) ?? [])
      highest = Math.max(highest, term);
  }
  if (initialState.leader === null) return highest;
  const own = getOwnProperty(initialState.logs, initialState.leader) ?? [];
  const hasAllLatestEntries = ctx.all.every((node) =>
    (getOwnProperty(initialState.logs, node) ?? []).every(
      (term, i) => term !== highest || own[i] === highest,
    ),
  );
  return Math.max(1, hasAllLatestEntries ? highest : highest + 1);
}
