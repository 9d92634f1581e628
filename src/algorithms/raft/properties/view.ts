/**
 * Typed accessors that let property checkers read Raft states, logs and messages from a step
 * without depending on the handlers.
 */
import type { AnyMessage, Step } from '../../../engine/protocol';
import { at } from '../../../lib/list';
import type {
  Configuration,
  Entry,
  Log,
  RaftMessages,
  RaftStable,
  RaftState,
} from '../protocol/types';
import { findSends, majorityOf, readStep } from '../../../properties/steps';
import type { SendFinder, Stepped as SteppedNode } from '../../../properties/steps';

/** A server's state before and after a step. */
export type Stepped = SteppedNode<RaftState>;

/** Caches the most recent step, because every checker asks for the same one. */
let lastStep: Step | null = null;
let lastSeen: Stepped | null = null;

/** Returns null if the step did not run on a server. */
export function stepped(step: Step): Stepped | null {
  if (step === lastStep) return lastSeen;
  lastStep = step;
  lastSeen = readStep<RaftState>(step);
  return lastSeen;
}

/** Returns the server's transition if it becomes the leader in this step, otherwise null. */
export function newLeader(step: Step): Stepped | null {
  const seen = stepped(step);
  if (seen === null || seen.after.role !== 'leader') return null;
  const led = seen.before.role === 'leader';
  const sameTerm = seen.before.stable.currentTerm === seen.after.stable.currentTerm;
  return led && sameTerm ? null : seen;
}

export function onDisk(step: Step, node: string): RaftStable {
  return step.world.node(node).durable as RaftStable;
}

/** Returns the message handled in this step if it has the given type, otherwise null. */
export function handled<T extends keyof RaftMessages & string>(
  step: Step,
  type: T,
): RaftMessages[T] | null {
  if (step.message === null || step.message.type !== type || step.after === null) return null;
  return step.message as AnyMessage & RaftMessages[T];
}

/** Returns the messages of the given type that the step sent, with their recipients. */
export const sends: SendFinder<RaftMessages> = findSends;

/** `index` is 1-based, as in the paper. */
export function entryAt(log: Log, index: number): Entry | undefined {
  return at(log, index - 1);
}

/** True if the entry is within the log's length but has been replaced by a snapshot. */
export function isDropped(log: Log, index: number): boolean {
  return index >= 1 && index <= log.length && entryAt(log, index) === undefined;
}

/** True if the log has this entry at `index` or has compacted that index. */
export function hasEntry(log: Log, index: number, entry: Entry | undefined): boolean {
  return isDropped(log, index) || sameEntry(entryAt(log, index), entry);
}

export function sameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}

/**
 * Counts the leading entries that two logs share. Identical chunk objects are not compared entry by
 * entry, and an entry compacted in either log counts as shared.
 */
export function sharedLength(a: Log, b: Log): number {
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
      if (a !== b && !isGone && !sameEntry(left[i], right[i])) return shared;
      shared += 1;
    }
    if (left.length !== right.length) return shared;
  }
  return shared;
}

/** Voters and learners. In a joint configuration a voter may be listed twice. */
export function listMembers({ voters, old, learners }: Configuration): readonly string[] {
  return [...voters, ...(old ?? []), ...learners];
}

/**
 * Progress toward a majority. In a joint configuration, it describes the group that is further from
 * its majority.
 */
export interface Share {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

/** Counts how many of the given nodes are voters in this configuration. */
export function shareOf({ voters, old }: Configuration, some: readonly string[]): Share {
  const [first, second] = [voters, old ?? voters].map((group): Share => {
    const have = group.filter((id) => some.includes(id)).length;
    return { have, needed: majorityOf(group), voters: group.length };
  }) as [Share, Share];
  return second.have - second.needed < first.have - first.needed ? second : first;
}

export function isMajority({ have, needed }: Share): boolean {
  return have >= needed;
}
