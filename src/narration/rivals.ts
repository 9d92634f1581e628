/**
 * Describes nodes that each believe they are the leader, and why the stale one has not stepped
 * down. Every reason is derived from the run: a cut link, a pause, or that no message could have
 * informed the node.
 */
import type { Phrase, Seat } from '../engine/protocol';
import type { RunView } from '../session/types';
import { attemptPhrase, badgeWord } from './attempts';
import { chronicleOf } from './chronicle';
import type { Believer } from './chronicle';
import { hearsayOf } from './hearsay';
import { allVote } from './members';
import { serversOf } from './service';
import { list, phrase } from './words';

/** Selects the opening clause, which describes the newer leader. */
export type RivalHead = 'takes' | 'restarts' | 'leads' | 'believes';

/**
 * The reason why the stale leader has not stepped down. Forms the last part of the template key.
 */
type Reason =
  | 'Torn'
  | 'OneWay'
  | 'Paused'
  | 'Stuck'
  | 'Untold'
  | 'Unserved'
  | 'Yet'
  | 'Asleep'
  | 'Lost'
  | 'Plain';

interface Pair {
  /** The claim with the newer attempt or, if attempts are not numbered, the most recent claim. */
  readonly ahead: Believer;
  readonly behind: Believer;
}

function pairOf(run: RunView, [first, second]: readonly Believer[]): Pair | null {
  if (first === undefined || second === undefined) return null;
  const isNumbered = badgeWord(run) !== null && first.attempt !== null && second.attempt !== null;
  const firstIsAhead = isNumbered && (first.attempt ?? 0) > (second.attempt ?? 0);
  return firstIsAhead ? { ahead: first, behind: second } : { ahead: second, behind: first };
}

function reasonOf(run: RunView, { ahead, behind }: Pair, events: number): Reason {
  const chronicle = chronicleOf(run);
  const hearsay = hearsayOf(run, ahead, badgeWord(run) !== null);
  const isPaused = chronicle.node(behind.node).paused.after(events);
  if (hearsay.canKnow(behind.node, events)) {
    const isOut = chronicle.seats.after(events).every(({ node }) => node !== behind.node);
    if (run.algorithm.mandate !== 'granted' || !isOut) return 'Plain';
    return isPaused ? 'Asleep' : 'Lost';
  }
  if (!chronicle.linked(ahead.node, behind.node, events)) {
    return chronicle.linked(behind.node, ahead.node, events) ? 'OneWay' : 'Torn';
  }
  if (isPaused) return 'Paused';
  const isStuck = chronicle.node(behind.node).diskStuck.after(events);
  if (isStuck && !canBothLead(run, chronicle.seats.after(events))) return 'Stuck';
  if (hearsay.hasTold(behind.node, events)) return 'Yet';
  return serversOf(run).length > 0 ? 'Unserved' : 'Untold';
}

/**
 * Returns true if several established leaders can all make decisions. Under majority voting a stale
 * leader cannot, unless both leaders are in the same attempt, each with its own majority.
 */
export function canBothLead(run: RunView, seats: readonly Pick<Seat, 'attempt'>[]): boolean {
  const { mandate } = run.algorithm;
  const attempts = new Set(seats.map(({ attempt }) => attempt));
  return (
    seats.length > 1 && (mandate === 'component' || (mandate === 'majority' && attempts.size === 1))
  );
}

/**
 * Describes the nodes that believe they are the leader after `events` events, or returns null if
 * there are fewer than two. By default, `opening` depends on whether the newer leader is
 * established.
 */
export function rivalsAfter(run: RunView, events: number, head?: RivalHead): Phrase | null {
  const chronicle = chronicleOf(run);
  const believers = chronicle.believers.after(events);
  if (believers.length > 2) {
    const nodes = list(believers.map(({ node }) => node));
    const isSplit = canBothLead(run, chronicle.seats.after(events));
    return phrase(isSplit ? 'manySplit' : 'manyLeaders', { nodes });
  }
  const pair = pairOf(run, believers);
  if (pair === null) return null;
  const { ahead, behind } = pair;
  const seats = chronicle.seats.after(events);
  const holds = (one: Believer): boolean => seats.some(({ node }) => node === one.node);
  const isSeated = holds(ahead);
  const values = { node: ahead.node, other: behind.node };
  if (isSeated && holds(behind) && canBothLead(run, seats)) {
    if (!allVote(run)) return phrase('rivalsSplitMembers', values);
    return phrase(`rivalsSplit${reasonOf(run, pair, events)}`, values);
  }
  // A node with the older attempt that claimed leadership last does not "still" believe it is the
  // leader, so use different wording.
  if (behind.since > ahead.since) {
    const late = isSeated ? 'rivalsLate' : 'rivalsLateBelieves';
    return attemptPhrase(run, late, ahead.attempt, values);
  }
  const begins = head ?? (isSeated ? 'leads' : 'believes');
  const key = `rivals_${begins}_${reasonOf(run, pair, events)}`;
  return attemptPhrase(run, key, ahead.attempt, values);
}

/**
 * Returns a short description of conflicting leaders to append to another sentence, or null if
 * there is no conflict.
 */
export function rivalsInBrief(run: RunView, events: number): Phrase | null {
  const believers = chronicleOf(run).believers.after(events);
  const [first, second] = believers;
  if (first === undefined || second === undefined) return null;
  if (believers.length > 2) {
    return phrase('manyLeaders', { nodes: list(believers.map(({ node }) => node)) });
  }
  return phrase('rivalsBrief', { node: first.node, other: second.node });
}
