/**
 * Two nodes that each believe they lead: who they are, and why the one that is behind has not stopped.
 * Every reason is read from the run: a cut, a pause, or that no word of the other can have reached it.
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

/** How the sentence begins: what the one that is ahead does or is. */
export type RivalHead = 'takes' | 'restarts' | 'leads' | 'believes';

/** Why the other one has not stopped; the last part of the key. */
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
  /** In the newer attempt, or, where attempts have no number, the one that claimed last. */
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
 * Whether two that are seated can both decide something. Where a majority decides, an old leader can decide nothing;
 * two of one attempt each have a majority of its own.
 */
export function canBothLead(run: RunView, seats: readonly Pick<Seat, 'attempt'>[]): boolean {
  const { mandate } = run.algorithm;
  const attempts = new Set(seats.map(({ attempt }) => attempt));
  return (
    seats.length > 1 && (mandate === 'component' || (mandate === 'majority' && attempts.size === 1))
  );
}

/**
 * The sentence about the nodes that believe they lead once `events` events have been handled; null if
 * there are fewer than two. `head`: what to say of the one that is ahead; by default whether it is seated.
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
  // Who is behind by number but claimed last does not "still" believe it.
  if (behind.since > ahead.since) {
    const late = isSeated ? 'rivalsLate' : 'rivalsLateBelieves';
    return attemptPhrase(run, late, ahead.attempt, values);
  }
  const begins = head ?? (isSeated ? 'leads' : 'believes');
  const key = `rivals_${begins}_${reasonOf(run, pair, events)}`;
  return attemptPhrase(run, key, ahead.attempt, values);
}

/** The same in a few words, to stand behind another sentence; null if there are fewer than two. */
export function rivalsInBrief(run: RunView, events: number): Phrase | null {
  const believers = chronicleOf(run).believers.after(events);
  const [first, second] = believers;
  if (first === undefined || second === undefined) return null;
  if (believers.length > 2) {
    return phrase('manyLeaders', { nodes: list(believers.map(({ node }) => node)) });
  }
  return phrase('rivalsBrief', { node: first.node, other: second.node });
}
