/** Determines who leads at the playhead, and which other nodes believe that they do. */
import type { Attempt, NodeId } from '../../../engine/protocol';
import { getTermLabelKey } from '../../../narration/electionRoundLabels';
import { isSplitBrain } from '../../../narration/leaderConflictCaptions';
import { getRunHistory } from '../../../narration/runHistoryIndex';
import type { RunView } from '../../../session/types';

export interface NodeClaimingLeadership {
  readonly node: NodeId;
  readonly attempt: Attempt | null;
}

export interface LeaderStatus {
  /** The established leaders. There is more than one during a split brain. */
  readonly leaders: readonly NodeClaimingLeadership[];
  /**
   * Nodes that still believe they are the leader, although another leader is established in a later
   * term or ballot.
   */
  readonly stale: readonly NodeClaimingLeadership[];
  /** Nodes that believe they are the leader but are neither established nor stale. */
  readonly unconfirmed: readonly NodeClaimingLeadership[];
}

export function getLeaderStatus(run: RunView): LeaderStatus {
  const { leaderships } = run.world;
  const leaders = isSplitBrain(run, leaderships)
    ? leaderships
    : leaderships.toSorted((a, b) => a.attempt - b.attempt).slice(-1);
  const others = getRunHistory(run)
    .believers.after(run.playhead.event)
    .filter(({ node }) => leaders.every((leader) => leader.node !== node));
  const isNumbered = getTermLabelKey(run) !== null;
  const isStale = ({ attempt }: NodeClaimingLeadership): boolean =>
    isNumbered && attempt !== null && leaders.some((leader) => leader.attempt > attempt);
  return {
    leaders,
    stale: others.filter(isStale),
    unconfirmed: others.filter((claim) => !isStale(claim)),
  };
}
