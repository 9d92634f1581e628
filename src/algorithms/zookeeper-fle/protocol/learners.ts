/**
 * Pure helpers for a leader's table of learners (connected servers), which tracks who has accepted
 * the epoch and synchronized the log.
 */
import type { NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { sliceList } from '../../../lib/collections/persistentList';
import { getHighestReachedByMajority } from '../../shared/quorum';
import type { Learner, Learners, Log, LogEntry, Messages, Params, Zxid } from './types';
import { countEntriesUpToZxid } from './zxid';

type ServerIds = readonly NodeId[];

/** Returns those of `ids` that are connected and match `predicate`. */
export function filterLearners(
  learners: Learners,
  ids: ServerIds,
  predicate: (one: Learner) => boolean,
): ServerIds {
  return ids.filter((id) => {
    const learner = getOwnProperty(learners, id);
    return learner !== undefined && predicate(learner);
  });
}

/** True once the learner has acknowledged NEWLEADER. */
export const hasSynchronized = ({ acked }: Learner): boolean => acked !== null;

/** Returns the highest epoch that any connected server has accepted, plus one. */
export function computeNextEpoch(learners: Learners, all: ServerIds): number {
  let newest = 0;
  for (const id of all) newest = Math.max(newest, getOwnProperty(learners, id)?.acceptedEpoch ?? 0);
  return newest + 1;
}

/** Returns the highest zxid that a quorum has stored. */
export function getQuorumZxid(learners: Learners, all: ServerIds): Zxid {
  return getHighestReachedByMajority(all.map((id) => getOwnProperty(learners, id)?.acked ?? 0));
}

/** True if `other` has a newer epoch than `own`, or the same epoch and a higher last zxid. */
export function isLogAhead(
  other: { readonly epoch: number; readonly last: Zxid },
  own: { readonly epoch: number; readonly last: Zxid },
): boolean {
  return other.epoch === own.epoch ? other.last > own.last : other.epoch > own.epoch;
}

/**
 * Returns the log entries after `zxid`. If the log does not contain `zxid`, returns the whole log,
 * like a snapshot sync in ZooKeeper.
 */
export function getMissingEntries(
  log: Log,
  zxid: Zxid,
): Pick<Messages['NEWLEADER'], 'after' | 'entries'> {
  const shared = countEntriesUpToZxid(log, zxid);
  const entries: readonly LogEntry[] = sliceList(log, Math.max(0, shared), log.length);
  return { after: shared < 0 ? 0 : zxid, entries };
}

/**
 * True if the leader has heard from this follower within the `syncLimit` timeout, counted in ping
 * rounds. A follower that is still synchronizing receives no pings, so `initLimit` applies instead.
 * Source: LearnerHandler.synced and its socket timeout.
 */
export function isLearnerResponsive(
  { heardAt, acked }: Learner,
  pings: number,
  params: Params,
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
    const learner = getOwnProperty(learners, id);
    if (learner !== undefined && id !== removedId) kept[id] = learner;
  }
  return kept;
}
