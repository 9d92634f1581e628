/**
 * Typed accessors that let property checkers read Raft states, logs and messages from a step
 * without depending on the handlers.
 */
import type { AnyMessage, Step } from '../../../engine/protocol';
import { getListItem } from '../../../lib/persistentList';
import type {
  ClusterConfiguration,
  LogEntry,
  RaftLog,
  RaftMessages,
  RaftPersistentState,
  RaftState,
} from '../protocol/types';
import {
  findSentMessages,
  getMajoritySize,
  readNodeTransition,
} from '../../../properties/stepAccessors';
import type {
  SentMessageFinder,
  NodeTransition as SteppedNode,
} from '../../../properties/stepAccessors';

/** A server's state before and after a step. */
export type RaftNodeTransition = SteppedNode<RaftState>;

/**
 * The most recently requested step. Its result is cached, because every checker asks for the same
 * step.
 */
let lastStep: Step | null = null;
let lastTransition: RaftNodeTransition | null = null;

/** Returns null if the step did not run on a server. */
export function getRaftNodeTransition(step: Step): RaftNodeTransition | null {
  if (step === lastStep) return lastTransition;
  lastStep = step;
  lastTransition = readNodeTransition<RaftState>(step);
  return lastTransition;
}

/**
 * Returns the server's state before and after this step if it became the leader in the step.
 * Otherwise returns null.
 */
export function getNewLeaderTransition(step: Step): RaftNodeTransition | null {
  const transition = getRaftNodeTransition(step);
  if (transition === null || transition.after.role !== 'leader') return null;
  const wasLeader = transition.before.role === 'leader';
  const sameTerm = transition.before.stable.currentTerm === transition.after.stable.currentTerm;
  return wasLeader && sameTerm ? null : transition;
}

export function getDurableState(step: Step, node: string): RaftPersistentState {
  return step.world.node(node).durable as RaftPersistentState;
}

/** Returns the message handled in this step if it has the given type, otherwise null. */
export function getHandledMessage<T extends keyof RaftMessages & string>(
  step: Step,
  type: T,
): RaftMessages[T] | null {
  if (step.message === null || step.message.type !== type || step.after === null) return null;
  return step.message as AnyMessage & RaftMessages[T];
}

/** Returns the messages of the given type that the step sent, with their recipients. */
export const getSentMessages: SentMessageFinder<RaftMessages> = findSentMessages;

/** Returns the log entry at `index`, which is 1-based as in the Raft paper. */
export function getLogEntry(log: RaftLog, index: number): LogEntry | undefined {
  return getListItem(log, index - 1);
}

/** True if the entry is within the log's length but has been replaced by a snapshot. */
export function isLogEntryCompacted(log: RaftLog, index: number): boolean {
  return index >= 1 && index <= log.length && getLogEntry(log, index) === undefined;
}

/** True if the log has this entry at `index` or has compacted that index. */
export function hasLogEntryOrCompactedIt(
  log: RaftLog,
  index: number,
  entry: LogEntry | undefined,
): boolean {
  return isLogEntryCompacted(log, index) || isSameLogEntry(getLogEntry(log, index), entry);
}

export function isSameLogEntry(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}

/**
 * Returns the length of the common prefix of two logs. An entry that either log has compacted
 * counts as equal. Storage chunks that the logs share are skipped for speed.
 */
export function getCommonLogPrefixLength(a: RaftLog, b: RaftLog): number {
  if (a === b) return a.length;
  let shared = 0;
  for (let c = 0; c < a.chunks.length; c++) {
    const left = a.chunks[c];
    const right = b.chunks[c];
    if (left === undefined || right === undefined) return shared;
    if (left === right) {
      shared += left.length;
      continue;
    }
    for (let i = 0; i < left.length; i++) {
      const [a, b] = [left[i] ?? null, right[i] ?? null];
      const isGone = i < right.length && (a === null || b === null);
      if (a !== b && !isGone && !isSameLogEntry(left[i], right[i])) return shared;
      shared += 1;
    }
    if (left.length !== right.length) return shared;
  }
  return shared;
}

/** Returns all voters and learners. During joint consensus, a voter may be listed twice. */
export function listClusterMembers({
  voters,
  old,
  learners,
}: ClusterConfiguration): readonly string[] {
  return [...voters, ...(old ?? []), ...learners];
}

/**
 * The number of votes obtained and needed for a majority. During joint consensus, it describes
 * whichever set of voters (old or new) is further from a majority.
 */
export interface QuorumCount {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

/**
 * Counts the given nodes that are voters, and returns that count with the number needed for a
 * majority.
 */
export function countQuorumProgress(
  { voters, old }: ClusterConfiguration,
  nodes: readonly string[],
): QuorumCount {
  const [first, second] = [voters, old ?? voters].map((group): QuorumCount => {
    const have = group.filter((id) => nodes.includes(id)).length;
    return { have, needed: getMajoritySize(group), voters: group.length };
  }) as [QuorumCount, QuorumCount];
  return second.have - second.needed < first.have - first.needed ? second : first;
}

export function isMajority({ have, needed }: QuorumCount): boolean {
  return have >= needed;
}
