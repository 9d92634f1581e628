/**
 * Pure helpers for a leader's table of learners (connected servers), which tracks who has accepted
 * the epoch and synchronized the log.
 */
import type { NodeId } from '../../../engine/protocol';
import { getHighestReachedByMajority } from '../../shared/quorum';
import type {
  ZabLogEntry,
  FleParams,
  LearnerRecord,
  LearnerTable,
  TransactionLog,
  NewLeaderMessage,
  Zxid,
} from './types';
import { countEntriesUpToZxid } from './zxid';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { sliceList } from '../../../lib/persistentList';

type ServerIds = readonly NodeId[];

export function countLearners(
  learners: LearnerTable,
  all: ServerIds,
  predicate: (one: LearnerRecord) => boolean,
): number {
  let count = 0;
  for (const id of all) {
    const learner = getOwnProperty(learners, id);
    if (learner !== undefined && predicate(learner)) count += 1;
  }
  return count;
}

/** Returns the highest epoch that any connected server has accepted, plus one. */
export function computeNextEpoch(learners: LearnerTable, all: ServerIds): number {
  let newest = 0;
  for (const id of all) newest = Math.max(newest, getOwnProperty(learners, id)?.acceptedEpoch ?? 0);
  return newest + 1;
}

/** Returns the highest zxid that a quorum has stored. */
export function getQuorumZxid(learners: LearnerTable, all: ServerIds): Zxid {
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
  log: TransactionLog,
  zxid: Zxid,
): Pick<NewLeaderMessage, 'after' | 'entries'> {
  const shared = countEntriesUpToZxid(log, zxid);
  const entries: readonly ZabLogEntry[] = sliceList(log, Math.max(0, shared), log.length);
  return { after: shared < 0 ? 0 : zxid, entries };
}

/**
 * True if the leader has heard from this follower within the `syncLimit` timeout, counted in ping
 * rounds. A follower that is still synchronizing receives no pings, so `initLimit` applies instead.
 * Source: LearnerHandler.synced and its socket timeout.
 */
export function isLearnerResponsive(
  { heardAt, acked }: LearnerRecord,
  pings: number,
  params: FleParams,
): boolean {
  const limitUs = acked === null ? params.initLimitUs : params.syncLimitUs;
  return pings - heardAt <= Math.ceil(limitUs / params.pingEveryUs);
}

export function setLearner(
  learners: LearnerTable,
  id: NodeId,
  learner: LearnerRecord,
): LearnerTable {
  return { ...learners, [id]: learner };
}

export function removeLearner(
  learners: LearnerTable,
  all: ServerIds,
  removedId: NodeId,
): LearnerTable {
  const kept: { [node: NodeId]: LearnerRecord } = {};
  for (const id of all) {
    const learner = getOwnProperty(learners, id);
    if (learner !== undefined && id !== removedId) kept[id] = learner;
  }
  return kept;
}
