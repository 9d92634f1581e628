/**
 * Helpers that the ZooKeeper FLE property checkers use to read states, votes and logs. Comparisons
 * are reimplemented here so that the checkers are independent of the algorithm's code.
 */
import type {
  Entry,
  FleParams,
  FleStable,
  FleState,
  Heard,
  Log,
  Vote,
  Votes,
  Zxid,
} from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { at } from '../../../lib/list';
import type { Ledger } from '../../../properties/types';
import { readStep } from '../../../properties/steps';
import type { Stepped as SteppedNode } from '../../../properties/steps';

export const DURABLE = 'Data written to disk is never lost.';

/**
 * Reports a disk wipe, which no server can recover from. Returns an empty string if no disk was
 * wiped.
 */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped' : '';
}

/** A server's state before and after one step. */
export type Stepped = SteppedNode<FleState>;

export const stepped = readStep<FleState>;

export function paramsOf(step: Step): FleParams {
  return step.params as FleParams;
}

const serves = ({ state, zab }: FleState): boolean => state === 'LEADING' && zab === 'BROADCAST';

/** Returns the transition if a server starts serving as leader in this step, otherwise null. */
export function activated(step: Step): Stepped | null {
  const seen = stepped(step);
  if (seen === null || !serves(seen.after)) return null;
  return serves(seen.before) && seen.before.epoch === seen.after.epoch ? null : seen;
}

export function leads(state: FleState): boolean {
  return serves(state);
}

/** Returns the transition if a server leaves the LOOKING state in this step, otherwise null. */
export function deciding(step: Step): Stepped | null {
  const seen = stepped(step);
  if (seen === null || step.event.kind === 'start') return null;
  return seen.before.state === 'LOOKING' && seen.after.state !== 'LOOKING' ? seen : null;
}

export function onDisk(world: WorldView, id: NodeId): FleStable {
  return world.node(id).durable as FleStable;
}

/** Votes are ranked by epoch, then zxid, then server rank. */
export function beats(a: Vote, b: Vote, rank: (id: NodeId) => number): boolean {
  if (a.peerEpoch > b.peerEpoch) return true;
  if (a.peerEpoch < b.peerEpoch) return false;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return rank(a.leader) > rank(b.leader);
}

export function looking(votes: Votes, all: readonly NodeId[]): readonly Heard[] {
  return all.flatMap((id) => {
    const vote = getOwn(votes, id);
    return vote?.state === 'LOOKING' ? [vote] : [];
  });
}

export function lastOf(log: Log): Entry | undefined {
  return at(log, log.length - 1);
}

/**
 * Returns the number of entries up to and including `zxid`: 0 for zxid 0, or -1 if the log does not
 * contain it.
 */
export function lengthTo(log: Log, zxid: Zxid): number {
  if (zxid === 0) return 0;
  for (let length = log.length; length > 0; length--) {
    if (at(log, length - 1)?.zxid === zxid) return length;
  }
  return -1;
}

/** Formats a zxid as `epoch.counter`. */
export function named(zxid: Zxid): string {
  const epoch = Math.floor(zxid / 4_294_967_296);
  return `${epoch}.${zxid - epoch * 4_294_967_296}`;
}
