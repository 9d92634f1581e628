/**
 * Starts a cluster from the logs, terms, votes and leader that a scenario specifies. This replaces
 * the normal start of every server, so the resulting state must be one that Raft could have
 * reached.
 */
import type { InitialState } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { appendToList, emptyList } from '../../../lib/persistentList';
import { isClusterMember, getFollowerDisplayRole } from './clusterConfiguration';
import { getElectedTerm, getInitialTermAndVote } from './initialTermsAndVotes';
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
  Object.assign(s.stable, getInitialTermAndVote(initialState, ctx, ctx.self));
  // Only the members in the leader's term know the leader.
  const knowsLeader =
    isClusterMember(s.members, ctx.self) &&
    s.stable.currentTerm === getElectedTerm(initialState, ctx);
  const leader = knowsLeader ? initialState.leader : null;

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
