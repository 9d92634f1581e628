/**
 * Indexes a run's messages for the timeline by sender, receiver, outcome and time in flight. It must be rebuilt when the run
 * is forked.
 */
import type { MessageDeliveryStatus, Micros } from '../../engine/protocol';
import type { RunView } from '../../session/types';

/** Number of events between snapshots of the in-flight messages. */
const CHECKPOINT_INTERVAL = 1024;

const FATES: readonly MessageDeliveryStatus[] = [
  ...(['flying', 'waiting', 'delivered', 'lost', 'cut', 'crashed', 'blocked', 'byHand'] as const),
];

/** The messages that were in flight just before an event. */
interface Checkpoint {
  readonly sends: number;
  readonly open: Int32Array;
}

export class TimelineMessageIndex {
  /** Number of events indexed so far. All other fields cover only these events. */
  events = 0;
  /** Number of messages indexed so far. */
  sends = 0;
  /** The timeline row of each message's sender. */
  from = new Uint8Array(1024);
  to = new Uint8Array(1024);
  sentUs = new Float64Array(1024);
  /** For each message, the index of the event that ended its flight, or -1 if it has not ended. */
  end = new Int32Array(1024);
  arrived = new Int32Array(1024);
  private fates = new Uint8Array(1024);
  private readonly open = new Set<number>();
  private readonly checkpoints: Checkpoint[] = [];
  private readonly laneOf: ReadonlyMap<string, number>;

  constructor(readonly run: RunView) {
    this.laneOf = new Map(run.world.ids.map((id, lane) => [id, lane]));
  }

  /** Indexes the events that the trace has gained. */
  extend(): void {
    while (this.events < this.run.trace.length) this.indexEvent(this.events);
  }

  private indexEvent(event: number): void {
    const { trace } = this.run;
    if (event % CHECKPOINT_INTERVAL === 0) {
      this.checkpoints.push({ sends: this.sends, open: Int32Array.from(this.open) });
    }
    const message = trace.messageOf(event);
    if (message >= 0) {
      const kind = trace.kind(event);
      if (kind === 'arrive') this.arrived[message] = event;
      else {
        this.end[message] = event;
        const fate = kind === 'deliver' ? 'delivered' : trace.sent(message).fate;
        this.fates[message] = FATES.indexOf(fate);
        this.open.delete(message);
      }
    }
    this.events = event + 1;
    while (this.sends < trace.sends) {
      const sent = trace.sent(this.sends);
      if (sent.sentBy > event) break;
      this.indexSend(sent);
    }
  }

  private indexSend(sent: ReturnType<RunView['trace']['sent']>): void {
    const at = this.sends++;
    if (at >= this.from.length) this.grow();
    this.from[at] = this.lane(sent.from);
    this.to[at] = this.lane(sent.to);
    this.sentUs[at] = sent.sentUs;
    this.end[at] = -1;
    this.arrived[at] = -1;
    this.fates[at] = 0;
    this.open.add(at);
  }

  private grow(): void {
    const doubleCapacity = <C extends Uint8Array | Int32Array | Float64Array>(column: C): C => {
      const next = new (column.constructor as new (n: number) => C)(column.length * 2);
      next.set(column as never);
      return next;
    };
    this.from = doubleCapacity(this.from);
    this.to = doubleCapacity(this.to);
    this.sentUs = doubleCapacity(this.sentUs);
    this.end = doubleCapacity(this.end);
    this.arrived = doubleCapacity(this.arrived);
    this.fates = doubleCapacity(this.fates);
  }

  /** Returns the index of a node's timeline row, or -1 for an unknown node. */
  lane(id: string): number {
    return this.laneOf.get(id) ?? -1;
  }

  /**
   * Returns a message's delivery status, based on the events indexed so far. `waiting` means that
   * the message is in a busy node's inbox.
   */
  fate(sent: number): MessageDeliveryStatus {
    if ((this.end[sent] as number) < 0 && (this.arrived[sent] as number) >= 0) return 'waiting';
    return FATES[this.fates[sent] as number] as MessageDeliveryStatus;
  }

  /** Returns the number of messages sent at or before `us`. */
  countSendsUntil(us: Micros): number {
    let low = 0;
    let high = this.sends;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.sentUs[middle] as number) <= us) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Visits every message that is in flight at any time in [fromUs, toUs], in send order. */
  forEachInFlight(fromUs: Micros, toUs: Micros, visit: (sent: number) => void): void {
    const { trace } = this.run;
    const firstEvent = Math.min(this.events, trace.countAt(fromUs - 1));
    const at = Math.floor(firstEvent / CHECKPOINT_INTERVAL);
    const checkpoint = this.checkpoints[Math.min(at, this.checkpoints.length - 1)];
    if (checkpoint === undefined) return;
    const isInFlight = (sent: number): boolean => {
      const end = this.end[sent] as number;
      return end < 0 || trace.timeUs(end) >= fromUs;
    };
    for (const sent of checkpoint.open) if (isInFlight(sent)) visit(sent);
    const last = this.countSendsUntil(toUs);
    for (let sent = checkpoint.sends; sent < last; sent++) if (isInFlight(sent)) visit(sent);
  }
}
