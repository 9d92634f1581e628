/**
 * Counts the messages of each election as textbooks do: only election and announcement messages, up
 * to the last one. The CLI's summary and the Overview panel both use this counter.
 */
import type { Fact, NodeId, SentMessageRecord } from '../engine/protocol';
import { countSortedValuesAtMost } from '../lib/countAtMost';
import { findCause } from './markElectionMessages';
import type { RunView } from './types';

/** For each message type, the event of every send, in ascending order. */
type Tally = Map<string, number[]>;

/**
 * Assigns election messages, in sending order, to the elections they belong to. It reads each send
 * once, so it can follow a growing run. A fork requires a new counter.
 */
export class ProtocolMessageCounter {
  /** For each election, the sends made while it was in progress and the responses to them. */
  private readonly tallies: Tally[] = [];
  /**
   * For each election, the unprompted sends after it, with one tally per event. They count toward
   * that election unless they start a later one.
   */
  private readonly trailing: Map<number, Tally>[] = [];
  private readonly beforeFirstElection = new Map<number, Tally>();
  /** For each election, the sends of the attempt that started it, if they preceded the election. */
  private readonly openings: (Tally | undefined)[] = [];
  /** The start event of the election that took over a tally. */
  private readonly claimedAt = new Map<Tally, number>();
  private readonly tallyOfSend = new Map<number, Tally>();
  /** The latest event at which each node restarted or began an attempt, and the tally of what it sent then. */
  private readonly attempts = new Map<NodeId, { readonly event: number; readonly tally: Tally }>();
  private factsSeen = 0;
  private sendsSeen = 0;

  constructor(private readonly run: RunView) {}

  /** Reads the sends before index `end` that have not been read yet. */
  scanTo(end: number): void {
    const { trace } = this.run;
    for (; this.sendsSeen < end; this.sendsSeen++) {
      if (trace.isElectionMessage(this.sendsSeen)) this.add(trace.sent(this.sendsSeen));
    }
    this.advanceTo(end < trace.sends ? trace.sent(end).sentBy : trace.length - 1);
  }

  /**
   * Returns an election's messages by type, as of the first `events` events, leaving out those sent
   * before `fromEvent`. No message counts toward two elections.
   */
  count(election: number, events: number, fromEvent = 0): ReadonlyMap<string, number> {
    const trailing = [...(this.trailing[election]?.values() ?? [])].filter(
      (tally) => (this.claimedAt.get(tally) ?? Infinity) >= events,
    );
    const counts = new Map<string, number>();
    for (const tally of [this.openings[election], this.tallies[election], ...trailing]) {
      for (const [type, sends] of tally ?? []) {
        const count =
          countSortedValuesAtMost(sends, events - 1) -
          countSortedValuesAtMost(sends, fromEvent - 1);
        if (count > 0) counts.set(type, (counts.get(type) ?? 0) + count);
      }
    }
    return counts;
  }

  private add(sent: SentMessageRecord): void {
    const tally = this.findTally(sent);
    this.tallyOfSend.set(sent.index, tally);
    if (this.run.trace.isCopy(sent.index)) return;
    const sends = tally.get(sent.type) ?? [];
    sends.push(sent.sentBy);
    tally.set(sent.type, sends);
  }

  private findTally({ from, sentBy }: SentMessageRecord): Tally {
    this.advanceTo(sentBy);
    const latest = this.tallies.at(-1);
    const endEvent =
      latest === undefined ? -1 : this.run.elections[this.tallies.length - 1]?.endEvent;
    if (latest !== undefined && sentBy <= (endEvent ?? Infinity)) return latest;
    // A leader is established. Responses and resends still belong to its election; a new attempt does not.
    const ofCause = this.tallyOfSend.get(findCause(this.run.trace, sentBy));
    if (ofCause !== undefined) return ofCause;
    const attempt = this.attempts.get(from);
    if (attempt !== undefined && attempt.event > (endEvent ?? -1)) return attempt.tally;
    const trailing = this.trailing.at(-1) ?? this.beforeFirstElection;
    const tally: Tally = trailing.get(sentBy) ?? new Map();
    trailing.set(sentBy, tally);
    return tally;
  }

  private advanceTo(event: number): void {
    const { elections, facts } = this.run;
    for (
      let next = elections[this.tallies.length];
      next !== undefined && next.startEvent <= event;
      next = elections[this.tallies.length]
    ) {
      this.startElection(next.startEvent);
    }
    for (; (facts[this.factsSeen]?.event ?? Infinity) <= event; this.factsSeen++) {
      const fact = facts[this.factsSeen] as Fact;
      if (fact.fact !== 'attempt' && fact.fact !== 'up') continue;
      this.attempts.set(fact.node, { event: fact.event, tally: new Map() });
    }
  }

  /**
   * An election starts when a node loses its leader. If a message causes that, as the announcement of a node
   * that has restarted does, the attempt that sent the message is part of the election.
   */
  private startElection(startEvent: number): void {
    const cause = this.tallyOfSend.get(findCause(this.run.trace, startEvent));
    const opening = cause === undefined || this.claimedAt.has(cause) ? undefined : cause;
    const tally: Tally = new Map();
    if (opening !== undefined) this.claimedAt.set(opening, startEvent);
    this.claimedAt.set(tally, startEvent);
    this.openings.push(opening);
    this.tallies.push(tally);
    this.trailing.push(new Map());
  }
}

/** For each election of the run, its election messages by type. */
export function countElectionProtocolMessages(
  run: RunView,
): readonly ReadonlyMap<string, number>[] {
  const counter = new ProtocolMessageCounter(run);
  counter.scanTo(run.trace.sends);
  return run.elections.map((_, election) => counter.count(election, run.trace.length));
}
