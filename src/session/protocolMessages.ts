/**
 * Counts the messages of each election as textbooks do: only election and announcement messages, up
 * to the last one. The algorithm's `electionMessages` defines which types count.
 */
import type { Algorithm, Fact, NodeId, SendRecord, Step } from '../engine/protocol';
import type { Trace } from '../engine/trace';
import type { Election, RunView, TraceView } from './types';

/** Sends by message type. */
type Tally = Map<string, number>;

/** The index of the send that an event responds to, even after a disk write; -1 if there is none. */
function findCause(trace: TraceView, event: number): number {
  const actor = trace.actorOf(event);
  for (let at = event; at >= 0; at--) {
    const kind = trace.kind(at);
    if (kind === 'deliver' && trace.actorOf(at) === actor) return trace.messageOf(at);
    const isDuringWrite =
      trace.actorOf(at) !== actor || kind === 'written' || kind === 'arrive' || kind === 'drop';
    if (!isDuringWrite || (at === event && kind !== 'written')) break;
  }
  return -1;
}

/** Flags the step's election messages in the trace, which does not store the fields that decide this. */
export function markElectionMessages(algorithm: Algorithm, step: Step, trace: Trace): void {
  const { electionMessages = {} } = algorithm;
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.sent < 0) continue;
    const rule = electionMessages[effect.message.type];
    if (rule === undefined) continue;
    const isCounted =
      rule === 'reply'
        ? trace.isElectionMessage(findCause(trace, step.event.number))
        : rule === 'always' || rule(effect.message, step);
    if (isCounted) trace.markElectionMessage(effect.sent);
  }
}

function moveCounts(from: Tally, to: Tally): void {
  for (const [type, count] of from) to.set(type, (to.get(type) ?? 0) + count);
  from.clear();
}

/** Assigns election messages, in sending order, to the elections they belong to. */
class MessageCounter {
  /** One tally per election. */
  private readonly tallies: readonly Tally[];
  private readonly tallyOfSend = new Map<number, Tally>();
  /** The latest event at which each node restarted or began an attempt, and the tally of what it sent then. */
  private readonly attempts = new Map<NodeId, { readonly event: number; readonly tally: Tally }>();
  /**
   * Unprompted sends after an election, by event. They count toward that election unless they start
   * the next one.
   */
  private readonly trailing = new Map<number, { readonly tally: Tally; readonly owner: Tally }>();
  private factsSeen = 0;
  private current = -1;

  constructor(private readonly run: RunView) {
    this.tallies = run.elections.map(() => new Map());
  }

  add(sent: SendRecord, isCopy: boolean): void {
    const tally = this.findTally(sent);
    this.tallyOfSend.set(sent.index, tally);
    if (!isCopy) tally.set(sent.type, (tally.get(sent.type) ?? 0) + 1);
  }

  finish(): readonly Tally[] {
    const { elections } = this.run;
    this.tallies.forEach((tally, at) => this.addOpeningAttempt(elections[at] as Election, tally));
    for (const { tally, owner } of this.trailing.values()) moveCounts(tally, owner);
    return this.tallies;
  }

  /**
   * An election starts when a node loses its leader. If a message causes that, as the announcement of a node
   * that has restarted does, the attempt that sent the message is part of the election.
   */
  private addOpeningAttempt({ startEvent }: Election, tally: Tally): void {
    const { trace } = this.run;
    if (startEvent >= trace.length) return;
    const opening = this.tallyOfSend.get(findCause(trace, startEvent));
    if (opening !== undefined && !this.tallies.includes(opening)) moveCounts(opening, tally);
  }

  private findTally({ from, sentBy }: SendRecord): Tally {
    this.advanceTo(sentBy);
    const latest = this.tallies[this.current];
    const endEvent = latest === undefined ? -1 : this.run.elections[this.current]?.endEvent;
    if (latest !== undefined && sentBy <= (endEvent ?? Infinity)) return latest;
    // A leader is established. Responses and resends still belong to its election; a new attempt does not.
    const ofCause = this.tallyOfSend.get(findCause(this.run.trace, sentBy));
    if (ofCause !== undefined) return ofCause;
    const attempt = this.attempts.get(from);
    if (attempt !== undefined && attempt.event > (endEvent ?? -1)) return attempt.tally;
    const trailing = this.trailing.get(sentBy) ?? { tally: new Map(), owner: latest ?? new Map() };
    this.trailing.set(sentBy, trailing);
    return trailing.tally;
  }

  private advanceTo(event: number): void {
    const { elections, facts } = this.run;
    while ((elections[this.current + 1]?.startEvent ?? Infinity) <= event) this.current++;
    for (; (facts[this.factsSeen]?.event ?? Infinity) <= event; this.factsSeen++) {
      const fact = facts[this.factsSeen] as Fact;
      if (fact.fact !== 'attempt' && fact.fact !== 'up') continue;
      this.attempts.set(fact.node, { event: fact.event, tally: new Map() });
    }
  }
}

/** For each election of the run, its election messages by type. No message is counted twice. */
export function countProtocolMessages(run: RunView): readonly ReadonlyMap<string, number>[] {
  const { trace } = run;
  const counter = new MessageCounter(run);
  for (let index = 0; index < trace.sends; index++) {
    if (trace.isElectionMessage(index)) counter.add(trace.sent(index), trace.isCopy(index));
  }
  return counter.finish();
}
