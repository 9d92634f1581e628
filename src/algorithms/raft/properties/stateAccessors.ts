/**
 * Typed accessors that let property checkers read Raft states, logs and messages from a step
 * without depending on the handlers.
 */
import type { AnyMessage, Step } from '../../../engine/protocol';
import { getListItem } from '../../../lib/collections/persistentList';
import {
  findSentMessages,
  getMajoritySize,
  readNodeTransition,
} from '../../../properties/stepAccessors';
import type { NodeTransition, SentMessageFinder } from '../../../properties/stepAccessors';
import type {
  Configuration,
  Log,
  LogEntry,
  Messages,
  PersistentState,
  RaftState,
} from '../protocol/types';

/** A server's state before and after a step. */
export type Transition = NodeTransition<RaftState>;

/** Returns null if the step did not run on a server. */
export function getTransition(step: Step): Transition | null {
  return readNodeTransition<RaftState>(step);
}

/**
 * Returns the server's state before and after this step if it became the leader in the step.
 * Otherwise returns null.
 */
export function getNewLeaderTransition(step: Step): Transition | null {
  const transition = getTransition(step);
  if (transition === null || transition.after.role !== 'leader') return null;
  const wasLeader = transition.before.role === 'leader';
  const sameTerm = transition.before.stable.currentTerm === transition.after.stable.currentTerm;
  return wasLeader && sameTerm ? null : transition;
}

export function getDurableState(step: Step, node: string): PersistentState {
  return step.world.node(node).durable as PersistentState;
}

/** Returns the message handled in this step if it has the given type, otherwise null. */
export function getHandledMessage<T extends keyof Messages & string>(
  step: Step,
  type: T,
): Messages[T] | null {
  if (step.message === null || step.message.type !== type || step.after === null) return null;
  return step.message as AnyMessage & Messages[T];
}

/** Returns the messages of the given type that the step sent, with their recipients. */
export const getSentMessages: SentMessageFinder<Messages> = findSentMessages;

/** Returns the log entry at `index`, which is 1-based as in the Raft paper. */
export function getEntry(log: Log, index: number): LogEntry | undefined {
  return getListItem(log, index - 1);
}

/** Returns the term of the last entry, or 0 if the log is empty. */
export function getLastTerm(log: Log): number {
  return log.chunks.at(-1)?.at(-1)?.term ?? 0;
}

/** True if the entry is within the log's length but has been replaced by a snapshot. */
export function isCompacted(log: Log, index: number): boolean {
  return index >= 1 && index <= log.length && getEntry(log, index) === undefined;
}

/** True if the log has this entry at `index` or has compacted that index. */
export function hasOrCompacted(log: Log, index: number, entry: LogEntry | undefined): boolean {
  return isCompacted(log, index) || isSameEntry(getEntry(log, index), entry);
}

export function isSameEntry(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}

/**
 * Returns the length of the common prefix of two logs. An entry that either log has compacted
 * counts as equal. Storage chunks that the logs share are skipped for speed.
 */
export function getCommonPrefixLength(a: Log, b: Log): number {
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
      if (a !== b && !isGone && !isSameEntry(left[i], right[i])) return shared;
      shared += 1;
    }
    if (left.length !== right.length) return shared;
  }
  return shared;
}

/** Returns all voters and learners. During joint consensus, a voter may be listed twice. */
export function listMembers({ voters, old, learners }: Configuration): readonly string[] {
  return [...voters, ...(old ?? []), ...learners];
}

/**
 * The number of votes obtained and needed for a majority. During joint consensus, it describes
 * whichever set of voters (old or new) is further from a majority.
 */
interface QuorumCount {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

/**
 * Counts the given nodes that are voters, and returns that count with the number needed for a
 * majority.
 */
export function countQuorum({ voters, old }: Configuration, nodes: readonly string[]): QuorumCount {
  const count = (group: readonly string[]): QuorumCount => {
    const have = group.filter((id) => nodes.includes(id)).length;
    return { have, needed: getMajoritySize(group), voters: group.length };
  };
  const [first, second] = [count(voters), count(old ?? voters)];
  return second.have - second.needed < first.have - first.needed ? second : first;
}

export function isMajority({ have, needed }: QuorumCount): boolean {
  return have >= needed;
}
