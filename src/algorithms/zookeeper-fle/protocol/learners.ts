/**
 * Pure helpers for a leader's table of learners (connected servers), which tracks who has accepted
 * the epoch and synchronized the log.
 */
import type { NodeId } from '../../../engine/protocol';
import { getHighestReachedByMajority } from '../../shared/quorum';
import type { LogEntry, FleParams, Learner, Learners, Log, NewLeader, Zxid } from './types';
import { getPrefixLength } from './zxid';
import { getOwn } from '../../../lib/getOwn';
import { slice } from '../../../lib/persistentList';

type ServerIds = readonly NodeId[];

export function countLearners(
  learners: Learners,
  all: ServerIds,
  predicate: (one: Learner) => boolean,
): number {
  let count = 0;
  for (const id of all) {
    const learner = getOwn(learners, id);
    if (learner !== undefined && predicate(learner)) count += 1;
  }
  return count;
}

/** Returns the highest epoch that any connected server has accepted, plus one. */
export function computeNextEpoch(learners: Learners, all: ServerIds): number {
  let newest = 0;
  for (const id of all) newest = Math.max(newest, getOwn(learners, id)?.acceptedEpoch ?? 0);
  return newest + 1;
}

/** Returns the highest zxid that a quorum has stored. */
export function getQuorumZxid(learners: Learners, all: ServerIds): Zxid {
  return getHighestReachedByMajority(all.map((id) => getOwn(learners, id)?.acked ?? 0));
}

/** True if `other` has a newer epoch than `own`, or the same epoch and a higher last zxid. */
export function isLogAhead(
  other: { readonly epoch: number; readonly last: Zxid },
  own: { readonly epoch: number; readonly last: Zxid },
): boolean {
  return other.epoch === own.epoch ? other.last > own.last : other.epoch > own.epoch;
}

/**
 * Returns the entries after `zxid`, or the whole log if the leader's log does not contain `zxid`
 * (SNAP).
 */
export function getMissingEntries(log: Log, zxid: Zxid): Pick<NewLeader, 'after' | 'entries'> {
  const shared = getPrefixLength(log, zxid);
  const entries: readonly LogEntry[] = slice(log, Math.max(0, shared), log.length);
  return { after: shared < 0 ? 0 : zxid, entries };
}

/**
 * True if a learner was heard from within syncLimit, measured in ping rounds. A learner that has
 * not synchronized yet receives no pings, so initLimit applies instead. Source:
 * LearnerHandler.synced and its socket timeout.
 */
export function isLearnerResponsive(
  { heardAt, acked }: Learner,
  pings: number,
  params: FleParams,
): boolean {
  const limitUs = acked === null ? params.initLimitUs : params.syncLimitUs;
  return pings - heardAt <= Math.ceil(limitUs / params.pingEveryUs);
}

export function setLearner(learners: Learners, id: NodeId, learner: Learner): Learners {
  return { ...learners, [id]: learner };
}

export function removeLearner(learners: Learners, all: ServerIds, removedId: NodeId): Learners {
  const kept: { [node: NodeId]: Learner } = {};
  for (const id of all) {
    const learner = getOwn(learners, id);
    if (learner !== undefined && id !== removedId) kept[id] = learner;
  }
  return kept;
}
