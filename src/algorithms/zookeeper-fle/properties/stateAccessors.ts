/**
 * Helpers that the ZooKeeper FLE property checkers use to read states, votes and logs. Comparisons
 * are reimplemented here so that the checkers are independent of the algorithm's code.
 */
import type {
  LogEntry,
  FleParams,
  FleStable,
  FleState,
  ReceivedVote,
  Log,
  Vote,
  Votes,
  Zxid,
} from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { getItem } from '../../../lib/persistentList';
import type { FaultStats } from '../../../properties/types';
import { readStep } from '../../../properties/steps';
import type { NodeTransition as SteppedNode } from '../../../properties/steps';

export const DURABLE_DISK_ASSUMPTION = 'Data written to disk is never lost.';

/**
 * Reports a disk wipe, which no server can recover from. Returns an empty string if no disk was
 * wiped.
 */
export function describeDiskWipe({ wiped }: FaultStats): string {
  return wiped > 0 ? 'a disk was wiped' : '';
}

/** A server's state before and after one step. */
export type StateTransition = SteppedNode<FleState>;

export const getTransition = readStep<FleState>;

export function getParams(step: Step): FleParams {
  return step.params as FleParams;
}

const isServingAsLeader = ({ state, zab }: FleState): boolean =>
  state === 'LEADING' && zab === 'BROADCAST';

/** Returns the transition if a server starts serving as leader in this step, otherwise null. */
export function getLeaderActivation(step: Step): StateTransition | null {
  const transition = getTransition(step);
  if (transition === null || !isServingAsLeader(transition.after)) return null;
  return isServingAsLeader(transition.before) && transition.before.epoch === transition.after.epoch
    ? null
    : transition;
}

export function isActiveLeader(state: FleState): boolean {
  return isServingAsLeader(state);
}

/** Returns the transition if a server leaves the LOOKING state in this step, otherwise null. */
export function getElectionDecision(step: Step): StateTransition | null {
  const transition = getTransition(step);
  if (transition === null || step.event.kind === 'start') return null;
  return transition.before.state === 'LOOKING' && transition.after.state !== 'LOOKING'
    ? transition
    : null;
}

export function getDurableState(world: WorldView, id: NodeId): FleStable {
  return world.node(id).durable as FleStable;
}

/** Votes are ranked by epoch, then zxid, then server rank. */
export function isBetterVote(a: Vote, b: Vote, rank: (id: NodeId) => number): boolean {
  if (a.peerEpoch > b.peerEpoch) return true;
  if (a.peerEpoch < b.peerEpoch) return false;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

export function getLookingVotes(votes: Votes, all: readonly NodeId[]): readonly ReceivedVote[] {
  return all.flatMap((id) => {
    const vote = getOwn(votes, id);
    return vote?.state === 'LOOKING' ? [vote] : [];
  });
}

export function getLastEntry(log: Log): LogEntry | undefined {
  return getItem(log, log.length - 1);
}

/**
 * Returns the number of entries up to and including `zxid`: 0 for zxid 0, or -1 if the log does not
 * contain it.
 */
export function getPrefixLength(log: Log, zxid: Zxid): number {
  if (zxid === 0) return 0;
  for (let length = log.length; length > 0; length--) {
    if (getItem(log, length - 1)?.zxid === zxid) return length;
  }
  return -1;
}

/** Formats a zxid as `epoch.counter`. */
export function formatZxid(zxid: Zxid): string {
  const epoch = Math.floor(zxid / 4_294_967_296);
  return `${epoch}.${zxid - epoch * 4_294_967_296}`;
}
