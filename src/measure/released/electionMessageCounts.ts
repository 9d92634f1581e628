/**
 * Counts the messages of each election as textbooks do: only election and announcement messages, up
 * to the last one. The CLI's summary and the Overview panel both use this counter.
 */
import type { Fact, NodeId, SentMessageRecord } from '../../engine/protocol';
import { countSortedValuesAtMost } from '../../lib/countSortedValuesAtMost';
import { isUncontested } from '../../properties/isUncontested';
import { findMessageThatCausedEvent } from '../markElectionMessages';
import type { RunView } from '../../session/types';

/**
 * For each message type, the event numbers at which such messages were sent, in ascending order.
 */
type Tally = Map<string, number[]>;

/**
 * Assigns each election message to the election that it belongs to. It reads each message once, so
 * it can follow a growing run. Create a new counter if the run's past changes.
 */
export class ProtocolMessageCounter {
  /** For each election, the messages sent while it was in progress and the responses to them. */
  private readonly tallies: Tally[] = [];
  /**
   * For each election, the later messages that are not responses, by event. They count toward that
   * election unless they start a new one.
   */
  private readonly trailing: Map<number, Tally>[] = [];
  /** Such messages that belong to no earlier election. */
  private readonly unassigned = new Map<number, Tally>();
  /** For each election, the messages that triggered it, if they were sent before it began. */
  private readonly openings: (Tally | undefined)[] = [];
  /**
   * For messages that were reassigned to a later election, the event at which that election
   * started.
   */
  private readonly claimedAt = new Map<Tally, number>();
  private readonly tallyOfSend = new Map<number, Tally>();
  /**
   * For each node, the last event at which it restarted or began an election attempt, and the
   * messages that it sent then.
   */
  private readonly attempts = new Map<NodeId, { readonly event: number; readonly tally: Tally }>();
  /** The last event at which a node restarted. */
  private lastRestart = -1;
  private earlierContestedEnd = -1;
  private factsSeen = 0;
  private sendsSeen = 0;

  constructor(private readonly run: RunView) {}

  /** Processes the unread messages up to index `end`, exclusive. */
  scanTo(end: number): void {
    const { trace } = this.run;
    for (; this.sendsSeen < end; this.sendsSeen++) {
      if (trace.isElectionMessage(this.sendsSeen)) this.add(trace.sent(this.sendsSeen));
    }
    this.advanceTo(end < trace.sends ? trace.sent(end).sentBy : trace.length - 1);
  }

  /**
   * Counts an election's messages by type. Only messages sent from event `fromEvent` up to event
   * `events` are included. No message counts toward two elections.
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

  private findTally({ from, sentBy, type }: SentMessageRecord): Tally {
    this.advanceTo(sentBy);
    const latest = this.tallies.at(-1);
    const endEvent =
      latest === undefined ? -1 : this.run.elections[this.tallies.length - 1]?.endEvent;
    if (latest !== undefined && sentBy <= (endEvent ?? Infinity)) return latest;
    // The election is over. Responses and retransmissions still count toward it, but messages of a
    // new attempt do not.
    const ofCause = this.tallyOfSend.get(findMessageThatCausedEvent(this.run.trace, sentBy));
    if (ofCause !== undefined) return ofCause;
    const isOpening = this.run.algorithm.electionMessages?.[type] === 'opening';
    if (isOpening && this.attempts.get(from)?.event !== sentBy)
      this.attempts.set(from, { event: sentBy, tally: new Map() });
    const attempt = this.attempts.get(from);
    if (attempt !== undefined && attempt.event > this.findLastContestedEnd()) return attempt.tally;
    // Nor does what nodes send to recover from a later disturbance.
    const isDisturbed = this.isDisturbedBetween(endEvent ?? -1, sentBy);
    const trailing = (isDisturbed ? undefined : this.trailing.at(-1)) ?? this.unassigned;
    const tally: Tally = trailing.get(sentBy) ?? new Map();
    trailing.set(sentBy, tally);
    return tally;
  }

  /** Peers may still be retransmitting after a fault, but a service and its clients only react to it. */
  private isDisturbedBetween(fromEvent: number, toEvent: number): boolean {
    const { algorithm, commands } = this.run;
    if (this.lastRestart > fromEvent) return true;
    return (
      algorithm.leadershipRule === 'granted' &&
      algorithm.quorum !== true &&
      commands.some(
        ({ outcome }) =>
          outcome?.effect === 'done' && outcome.event > fromEvent && outcome.event <= toEvent,
      )
    );
  }

  /** An attempt outlasts an uncontested election. */
  private findLastContestedEnd(): number {
    const last = this.run.elections[this.tallies.length - 1];
    return last && !isUncontested(last, this.run)
      ? (last.endEvent ?? -1)
      : this.earlierContestedEnd;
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
      if (fact.fact === 'up') this.lastRestart = fact.event;
      if (fact.fact !== 'attempt' && fact.fact !== 'up') continue;
      this.attempts.set(fact.node, { event: fact.event, tally: new Map() });
    }
  }

  /**
   * Starts counting for a new election. If a message triggered the election, such as a restarted
   * node's announcement, the attempt that sent that message is counted too.
   */
  private startElection(startEvent: number): void {
    const cause = this.tallyOfSend.get(findMessageThatCausedEvent(this.run.trace, startEvent));
    const opening = cause === undefined || this.claimedAt.has(cause) ? undefined : cause;
    const tally: Tally = new Map();
    if (opening !== undefined) this.claimedAt.set(opening, startEvent);
    this.claimedAt.set(tally, startEvent);
    this.earlierContestedEnd = this.findLastContestedEnd();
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
