/**
 * Helpers for reading a log with the paper's 1-based indexes and for storing a leader's entries.
 * Index 0 is the empty prefix that all logs share, and its term is 0.
 */
import { appendToList, getListItem, truncateList } from '../../../lib/persistentList';
import type { LogEntry, RaftLog, RaftState } from './types';

export function getLastLogIndex(log: RaftLog): number {
  return log.length;
}

/** Returns the term of the entry at `index`: 0 for index 0, and -1 if there is no such entry. */
export function getLogTermAt(log: RaftLog, index: number): number {
  if (index === 0) return 0;
  return getListItem(log, index - 1)?.term ?? -1;
}

export function getLastLogTerm(log: RaftLog): number {
  return getLogTermAt(log, log.length);
}

/** Whether a log ending in (index, term) is at least as up-to-date as `log` (Raft §5.4.1). */
export function isLogUpToDate(index: number, term: number, log: RaftLog): boolean {
  const ownTerm = getLastLogTerm(log);
  return term > ownTerm || (term === ownTerm && index >= log.length);
}

/** The point at which a leader's entries diverge from a follower's log. */
export interface LogDifference {
  /** Index of the first conflicting entry in the log, or 0 if there is no conflict. */
  readonly conflictIndex: number;
  /**
   * Position in `entries` of the first entry that the log lacks, or `entries.length` if it has them
   * all.
   */
  readonly missingFrom: number;
}

/** Compares the entries that follow `prevIndex` with the log, up to the first that differs. */
export function compareEntriesWithLog(
  log: RaftLog,
  prevIndex: number,
  entries: readonly LogEntry[],
): LogDifference {
  for (let i = 0; i < entries.length; i++) {
    const index = prevIndex + 1 + i;
    const term = getLogTermAt(log, index);
    if (term === -1) return { conflictIndex: 0, missingFrom: i };
    if (term !== entries[i]?.term) return { conflictIndex: index, missingFrom: i };
  }
  return { conflictIndex: 0, missingFrom: entries.length };
}

/** Returns the log with conflicting entries removed and missing entries appended. */
export function mergeLeaderEntriesIntoLog(
  log: RaftLog,
  entries: readonly LogEntry[],
  difference: LogDifference,
): RaftLog {
  const kept =
    difference.conflictIndex === 0 ? log : truncateList(log, difference.conflictIndex - 1);
  return appendToList(kept, ...entries.slice(difference.missingFrom));
}

/**
 * Counts the client requests that the leader of `term` accepted but has not completed. These are
 * its uncommitted entries, plus queued reads that have no log entry.
 */
export function countPendingRequests(s: RaftState, term: number): number {
  const { log } = s.stable;
  let count = s.reading.filter((read) => read.index === null).length;
  for (
    let index = log.length;
    index > s.commitIndex && getLogTermAt(log, index) === term;
    index--
  ) {
    if (getListItem(log, index - 1)?.command !== null) count += 1;
  }
  return count;
}
