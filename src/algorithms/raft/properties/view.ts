/**
 * Reading a step of Raft as a checker needs it: plain states and logs, nothing of the handlers.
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

/** A server that has just made a step. */
export type Stepped = SteppedNode<RaftState>;

/** The step that was looked at last, since every checker asks for the same one. */
let lastStep: Step | null = null;
let lastSeen: Stepped | null = null;

/** The server that stepped, or null if none did. */
export function stepped(step: Step): Stepped | null {
  if (step === lastStep) return lastSeen;
  lastStep = step;
  lastSeen = readStep<RaftState>(step);
  return lastSeen;
}

/** A server that begins to lead in this step; null if the step is nothing of the kind. */
export function newLeader(step: Step): Stepped | null {
  const seen = stepped(step);
  if (seen === null || seen.after.role !== 'leader') return null;
  const led = seen.before.role === 'leader';
  const sameTerm = seen.before.stable.currentTerm === seen.after.stable.currentTerm;
  return led && sameTerm ? null : seen;
}

/** What a server has on disk now. */
export function onDisk(step: Step, node: string): RaftStable {
  return step.world.node(node).durable as RaftStable;
}

/** The message handled in this step if it is of this type. */
export function handled<T extends keyof RaftMessages & string>(
  step: Step,
  type: T,
): RaftMessages[T] | null {
  if (step.message === null || step.message.type !== type || step.after === null) return null;
  return step.message as AnyMessage & RaftMessages[T];
}

/** The messages of this type that the step sent, with their receivers. */
export const sends: SendFinder<RaftMessages> = findSends;

/** The entry at an index of the paper, from 1. */
export function entryAt(log: Log, index: number): Entry | undefined {
  return at(log, index - 1);
}

/** True for an entry that a snapshot stands for: it is in the log, and no longer written there. */
export function isDropped(log: Log, index: number): boolean {
  return index >= 1 && index <= log.length && entryAt(log, index) === undefined;
}

/** True if a log has this entry at its index, or has dropped it. */
export function hasEntry(log: Log, index: number, entry: Entry | undefined): boolean {
  return isDropped(log, index) || sameEntry(entryAt(log, index), entry);
}

export function sameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}

/**
 * How many first entries two logs share. Parts that are the same object are not looked into; what one of them has
 * dropped counts as shared.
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

/** How many of a majority there are among some servers: in a joint configuration where more are missing. */
export interface Share {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

/** Counts those who have a say in this configuration. */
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
