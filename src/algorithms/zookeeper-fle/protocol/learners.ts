/**
 * What a leader counts: who has connected, acknowledged the epoch, taken over the log. Pure; nothing
 * here sends anything.
 */
import type { NodeId } from '../../../engine/protocol';
import { majorityReached } from '../../shared/quorum';
import type { Entry, FleParams, Learner, Learners, Log, NewLeader, Zxid } from './types';
import { lengthUpTo } from './zxid';
import { getOwn } from '../../../lib/getOwn';
import { slice } from '../../../lib/list';

type All = readonly NodeId[];

/** How many of those that have connected are like this. */
export function countOf(learners: Learners, all: All, isIn: (one: Learner) => boolean): number {
  let count = 0;
  for (const id of all) {
    const learner = getOwn(learners, id);
    if (learner !== undefined && isIn(learner)) count += 1;
  }
  return count;
}

/** One more than the newest epoch that anybody who has connected has accepted. */
export function nextEpoch(learners: Learners, all: All): number {
  let newest = 0;
  for (const id of all) newest = Math.max(newest, getOwn(learners, id)?.acceptedEpoch ?? 0);
  return newest + 1;
}

/** Up to where a quorum has stored the log. */
export function storedByQuorum(learners: Learners, all: All): Zxid {
  return majorityReached(all.map((id) => getOwn(learners, id)?.acked ?? 0));
}

/** True if a server that has acknowledged the epoch has more than this one: a newer epoch, or a longer log. */
export function isAhead(
  its: { readonly epoch: number; readonly last: Zxid },
  own: { readonly epoch: number; readonly last: Zxid },
): boolean {
  return its.epoch === own.epoch ? its.last > own.last : its.epoch > own.epoch;
}

/** What a log lacks that ends in `zxid`; everything, if that is not in the leader's log (SNAP). */
export function missing(log: Log, zxid: Zxid): Pick<NewLeader, 'after' | 'entries'> {
  const shared = lengthUpTo(log, zxid);
  const entries: readonly Entry[] = slice(log, Math.max(0, shared), log.length);
  return { after: shared < 0 ? 0 : zxid, entries };
}

/**
 * True if a connected server was heard from in time: within syncLimit, or initLimit while it has not taken over the
 * log, since it gets no pings before that. Counted in rounds of pings. LearnerHandler.synced, and its socket's timeout.
 */
export function isHeard({ heardAt, acked }: Learner, pings: number, params: FleParams): boolean {
  const limitUs = acked === null ? params.initLimitUs : params.syncLimitUs;
  return pings - heardAt <= Math.ceil(limitUs / params.pingEveryUs);
}

export function put(learners: Learners, id: NodeId, learner: Learner): Learners {
  return { ...learners, [id]: learner };
}

export function without(learners: Learners, all: All, gone: NodeId): Learners {
  const kept: { [node: NodeId]: Learner } = {};
  for (const id of all) {
    const learner = getOwn(learners, id);
    if (learner !== undefined && id !== gone) kept[id] = learner;
  }
  return kept;
}
