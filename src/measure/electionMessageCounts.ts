/** The field `protocolMessages`: each election's messages as textbooks count them, up to the last announcement. */
import type { Fact, NodeId, SentMessageRecord } from '../engine/protocol';
import { isUncontested } from './isUncontested';
import { findMessageThatCausedEvent } from './markElectionMessages';
import type { RecordedRunView } from './types';

type Tally = Map<string, number>;

/** Assigns each election message to the election that it belongs to. */
class ProtocolMessageCounter {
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
  /** The messages that a later election has taken over. */
  private readonly claimed = new Set<Tally>();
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

  constructor(private readonly run: RecordedRunView) {
    const { trace } = run;
    for (let index = 0; index < trace.sends; index++)
      if (trace.isElectionMessage(index)) this.add(trace.sent(index));
    this.advanceTo(trace.length - 1);
  }

  /** No message counts toward two elections. */
  count(election: number): Tally {
    const trailing = [...(this.trailing[election]?.values() ?? [])].filter(
      (one) => !this.claimed.has(one),
    );
    const counts: Tally = new Map();
    for (const tally of [this.openings[election], this.tallies[election], ...trailing])
      for (const [type, count] of tally ?? []) counts.set(type, (counts.get(type) ?? 0) + count);
    return counts;
  }

  private add(sent: SentMessageRecord): void {
    const tally = this.findTally(sent);
    this.tallyOfSend.set(sent.index, tally);
    if (!this.run.trace.isCopy(sent.index)) tally.set(sent.type, (tally.get(sent.type) ?? 0) + 1);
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
    const opening = cause === undefined || this.claimed.has(cause) ? undefined : cause;
    const tally: Tally = new Map();
    if (opening !== undefined) this.claimed.add(opening);
    this.claimed.add(tally);
    this.earlierContestedEnd = this.findLastContestedEnd();
    this.openings.push(opening);
    this.tallies.push(tally);
    this.trailing.push(new Map());
  }
}

/** For each election of the run, its election messages by type. */
export function countElectionProtocolMessages(
  run: RecordedRunView,
): readonly ReadonlyMap<string, number>[] {
  const counter = new ProtocolMessageCounter(run);
  return run.elections.map((_, election) => counter.count(election));
}
