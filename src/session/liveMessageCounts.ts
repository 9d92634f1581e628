/**
 * Message counts at any position of a growing run. Each send is indexed once, so a query takes about
 * the same time in an hour-long run as in a short one.
 */
import { ProtocolMessageCounter } from '../measure/released/electionMessageCounts';
import type { RunView } from './types';

/** Numbers of sends by message type. */
export type CountsByType = ReadonlyMap<string, number>;

export interface ElectionTraffic {
  /** The election and announcement messages of this election, by type. */
  readonly protocol: CountsByType;
  /** Everything else that was sent between the start of this election and the start of the next. */
  readonly other: CountsByType;
}

const SENDS_PER_CHECKPOINT = 1024;

/** Counts messages as a run grows. Create a new instance if the run's past changes. */
export class LiveMessageCounts {
  private readonly counter: ProtocolMessageCounter;
  /** Entry `i` holds the totals of the first `i * SENDS_PER_CHECKPOINT` sends. */
  private readonly checkpoints: CountsByType[] = [new Map()];

  constructor(private readonly run: RunView) {
    this.counter = new ProtocolMessageCounter(run);
  }

  /**
   * Indexes new messages for as long as `hasTime` allows. Returns true once all simulated messages
   * are indexed, which `countTraffic` requires.
   */
  scan(hasTime: () => boolean): boolean {
    const { sends } = this.run.trace;
    while (this.checkpoints.length * SENDS_PER_CHECKPOINT <= sends) {
      if (!hasTime()) return false;
      const end = this.checkpoints.length * SENDS_PER_CHECKPOINT;
      this.counter.scanTo(end);
      this.checkpoints.push(this.countSendsBefore(end));
    }
    this.counter.scanTo(sends);
    return true;
  }

  /** Counts the messages of an election in the first `events` events. Election -1 is the time before the first election. */
  countTraffic(election: number, events: number): ElectionTraffic {
    const { elections } = this.run;
    const from = elections[election]?.startEvent ?? 0;
    const to = Math.min(events, elections[election + 1]?.startEvent ?? Infinity);
    const earlier = this.countSendsBefore(this.findFirstSend(from));
    const counted = this.counter.count(election, to, from);
    const other = new Map<string, number>();
    for (const [type, total] of this.countSendsBefore(this.findFirstSend(to))) {
      const count = total - (earlier.get(type) ?? 0) - (counted.get(type) ?? 0);
      if (count > 0) other.set(type, count);
    }
    return { protocol: this.counter.count(election, events), other };
  }

  private findFirstSend(event: number): number {
    const { trace } = this.run;
    return event < trace.length ? trace.event(event).sends[0] : trace.sends;
  }

  private countSendsBefore(end: number): CountsByType {
    const { trace } = this.run;
    const nearest = Math.min(Math.floor(end / SENDS_PER_CHECKPOINT), this.checkpoints.length - 1);
    const counts = new Map(this.checkpoints[nearest]);
    for (let sent = nearest * SENDS_PER_CHECKPOINT; sent < end; sent++) {
      if (trace.isCopy(sent)) continue;
      const type = trace.typeOf(sent);
      counts.set(type, (counts.get(type) ?? 0) + 1);
    }
    return counts;
  }
}
