/**
 * Computes an event's causal past and future under the happened-before relation (Lamport, "Time,
 * Clocks, and the Ordering of Events in a Distributed System", 1978). The result is computed
 * lazily.
 *
 * On each node, the past is a prefix of its steps and the future is a suffix, so one number per
 * node represents each. A command comes from outside the cluster, so it has no past, and its future
 * starts at the next step of each node it affected. A dropped message has no future.
 */
import type { EventKind } from '../../engine/protocol';
import type { TimelineMessageIndex } from './messageIndex';

export type CausalRelation = 'self' | 'past' | 'future' | 'none';

/** Maximum number of events scanned in each direction. Events beyond that are not highlighted. */
const MAX_EVENTS_SCANNED = 400_000;

const NEVER = 0x7fffffff;

/** True for event kinds in which a node runs a handler. */
export function isNodeStepEventKind(kind: EventKind): boolean {
  return kind !== 'drop' && kind !== 'arrive' && kind !== 'command';
}

export class CausalCone {
  /** For each node, its last event in the causal past of the selected event. */
  private readonly latest: Int32Array;
  private readonly first: Int32Array;
  /**
   * The commands that sent a message in the selected event's causal past, for example by
   * duplicating a message.
   */
  private readonly senders = new Set<number>();
  private low: number;
  private high: number;

  constructor(
    private readonly index: TimelineMessageIndex,
    readonly event: number,
  ) {
    const { trace, world } = index.run;
    this.latest = new Int32Array(world.ids.length).fill(-1);
    this.first = new Int32Array(world.ids.length).fill(NEVER);
    this.low = event;
    this.high = event + 1;
    const kind = trace.kind(event);
    if (kind === 'command') {
      for (const lane of index.targetsOf(event)) this.first[lane] = event + 1;
    } else if (isNodeStepEventKind(kind)) {
      const lane = trace.actorOf(event);
      this.latest[lane] = event;
      this.first[lane] = event;
      this.addCause(trace.messageOf(event));
    } else {
      const message = trace.messageOf(event);
      this.addCause(message);
      const handled = index.end[message] as number;
      const waits = kind === 'arrive' && handled >= 0 && trace.kind(handled) === 'deliver';
      if (waits) this.first[trace.actorOf(handled)] = handled;
    }
  }

  /** Extends the computed range back to event `to` and forward to event `until` (exclusive). */
  extendTo(to: number, until: number): void {
    const back = Math.max(0, to, this.event - MAX_EVENTS_SCANNED);
    while (this.low > back) this.scanBackward(--this.low);
    const limit = Math.min(this.index.events, until, this.event + MAX_EVENTS_SCANNED);
    while (this.high < limit) this.scanForward(this.high++);
  }

  /**
   * Returns whether an event is in the causal past or future of the selected event. Returns `none`
   * for events outside the range computed so far.
   */
  of(event: number): CausalRelation {
    if (event === this.event) return 'self';
    if (event < this.low || event >= this.high) return 'none';
    const { trace } = this.index.run;
    const kind = trace.kind(event);
    if (kind === 'command') return event < this.event && this.isCause(event) ? 'past' : 'none';
    if (!isNodeStepEventKind(kind)) return this.getMessageRelation(trace.messageOf(event));
    const lane = trace.actorOf(event);
    if (event < this.event) return event <= (this.latest[lane] as number) ? 'past' : 'none';
    return event >= (this.first[lane] as number) ? 'future' : 'none';
  }

  /**
   * Returns how a message relates to the selected event: `past` if it was handled in the causal
   * past, or `future` if it was sent in the causal future.
   */
  getMessageRelation(sent: number): CausalRelation {
    if (sent < 0) return 'none';
    const { trace } = this.index.run;
    const by = this.index.sentBy[sent] as number;
    if (by === this.event) return 'future';
    if (by > this.event) return this.of(by) === 'future' ? 'future' : 'none';
    const end = this.index.end[sent] as number;
    if (end === this.event || this.index.arrived[sent] === this.event) return 'past';
    if (end < 0 || end > this.event || trace.kind(end) !== 'deliver') return 'none';
    return this.of(end) === 'past' ? 'past' : 'none';
  }

  private addCause(message: number): void {
    if (message < 0) return;
    const by = this.index.sentBy[message] as number;
    const lane = this.index.run.trace.actorOf(by);
    if (lane < 0) this.senders.add(by);
    else if (by > (this.latest[lane] as number)) this.latest[lane] = by;
  }

  private scanBackward(event: number): void {
    const { trace } = this.index.run;
    if (!isNodeStepEventKind(trace.kind(event))) return;
    if (event > (this.latest[trace.actorOf(event)] as number)) return;
    this.addCause(trace.messageOf(event));
  }

  private scanForward(event: number): void {
    const { trace } = this.index.run;
    if (!isNodeStepEventKind(trace.kind(event))) return;
    const lane = trace.actorOf(event);
    if ((this.first[lane] as number) <= event) return;
    const message = trace.messageOf(event);
    if (message < 0) return;
    const by = this.index.sentBy[message] as number;
    if (by === this.event || (by > this.event && this.of(by) === 'future')) {
      this.first[lane] = event;
    }
  }

  /**
   * True if a command causally precedes the selected event, because a node that it affected later
   * took a step in the causal past.
   */
  private isCause(command: number): boolean {
    if (this.senders.has(command)) return true;
    return this.index.targetsOf(command).some((lane) => (this.latest[lane] as number) > command);
  }
}
