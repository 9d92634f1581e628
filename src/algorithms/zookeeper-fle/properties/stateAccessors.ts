/**
 * Helpers that the ZooKeeper FLE property checkers use to read states, votes and logs. Comparisons
 * are reimplemented here so that the checkers are independent of the algorithm's code.
 */
import type {
  ZabLogEntry,
  FleParams,
  FlePersistentState,
  FleServerState,
  ReceivedVote,
  TransactionLog,
  FleVote,
  VotesByServer,
  Zxid,
} from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getListItem } from '../../../lib/persistentList';
import type { FaultStats } from '../../../properties/types';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { NodeTransition as SteppedNode } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

export const DURABLE_DISK_ASSUMPTION_TEXT = 'Data written to disk is never lost.';

/**
 * Reports a disk wipe, which no server can recover from. Returns an empty string if no disk was
 * wiped.
 */
export function describeDiskWipe(faultStats: FaultStats, world: WorldView): string {
  return describeWipe(faultStats, world.candidates);
}

/** A server's state before and after one step. */
export type FleServerTransition = SteppedNode<FleServerState>;

export const getFleServerTransition = readNodeTransition<FleServerState>;

export function getFleParams(step: Step): FleParams {
  return step.params as FleParams;
}

const isServingAsLeader = ({ state, zab }: FleServerState): boolean =>
  state === 'LEADING' && zab === 'BROADCAST';

/**
 * Returns the server's state before and after the step if it starts serving as leader in this step,
 * otherwise null.
 */
export function getLeaderActivationTransition(step: Step): FleServerTransition | null {
  const transition = getFleServerTransition(step);
  if (transition === null || !isServingAsLeader(transition.after)) return null;
  return isServingAsLeader(transition.before) && transition.before.epoch === transition.after.epoch
    ? null
    : transition;
}

export function isActiveFleLeader(state: FleServerState): boolean {
  return isServingAsLeader(state);
}

/**
 * Returns the server's state before and after the step if it decides on a leader in this step,
 * otherwise null.
 */
export function getElectionDecisionTransition(step: Step): FleServerTransition | null {
  const transition = getFleServerTransition(step);
  if (transition === null || step.event.kind === 'start') return null;
  return transition.before.state === 'LOOKING' && transition.after.state !== 'LOOKING'
    ? transition
    : null;
}

export function getFleDurableState(world: WorldView, id: NodeId): FlePersistentState {
  return world.node(id).durable as FlePersistentState;
}

/** Votes are ranked by epoch, then zxid, then server rank. */
export function isBetterVote(a: FleVote, b: FleVote, rank: (id: NodeId) => number): boolean {
  if (a.peerEpoch > b.peerEpoch) return true;
  if (a.peerEpoch < b.peerEpoch) return false;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

export function getVotesOfLookingServers(
  votes: VotesByServer,
  all: readonly NodeId[],
): readonly ReceivedVote[] {
  return all.flatMap((id) => {
    const vote = getOwnProperty(votes, id);
    return vote?.state === 'LOOKING' ? [vote] : [];
  });
}

export function getLastLogEntry(log: TransactionLog): ZabLogEntry | undefined {
  return getListItem(log, log.length - 1);
}

/**
 * Returns the number of entries up to and including `zxid`: 0 for zxid 0, or -1 if the log does not
 * contain it.
 */
export function countEntriesUpToZxid(log: TransactionLog, zxid: Zxid): number {
  if (zxid === 0) return 0;
  for (let length = log.length; length > 0; length--) {
    if (getListItem(log, length - 1)?.zxid === zxid) return length;
  }
  return -1;
}

/** Formats a zxid as `epoch.counter`. */
export function formatZxid(zxid: Zxid): string {
  const epoch = Math.floor(zxid / 4_294_967_296);
  return `${epoch}.${zxid - epoch * 4_294_967_296}`;
}
