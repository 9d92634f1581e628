/**
 * The packed trace, which stores every event in typed-array columns (19 bytes per event and
 * 27 per send). Details such as fields, rules, notes and states are not stored; they are recomputed
 * by replay.
 */
import type {
  EventKind,
  EventRecord,
  MessageDeliveryStatus,
  NodeId,
  SentMessageRecord,
  Micros,
} from './protocol';

const listNamesByCode = <Name extends string>(codes: Record<Name, number>): readonly Name[] =>
  // oxlint-disable-next-line conclave/no-restricted-syntax -- the codes are declared in order, from 0
  Object.keys(codes) as Name[];

/** Numeric codes for event kinds. The trace hash depends on them, so only append to this list. */
export const EVENT_KIND_CODES = {
  start: 0,
  deliver: 1,
  drop: 2,
  arrive: 3,
  timer: 4,
  written: 5,
  command: 6,
  restart: 7,
  request: 8,
  act: 9,
} as const;
const EVENT_KIND_NAMES = listNamesByCode<EventKind>(EVENT_KIND_CODES);

/**
 * Numeric codes for a message's delivery status. They are part of the trace hash, so only append to
 * this list.
 */
export const MESSAGE_STATUS_CODES = {
  flying: 0,
  waiting: 1,
  delivered: 2,
  lost: 3,
  cut: 4,
  crashed: 5,
  blocked: 6,
  byHand: 7,
} as const;
const FATE_NAMES = listNamesByCode<MessageDeliveryStatus>(MESSAGE_STATUS_CODES);
const NO_ACTOR = 255;

type Column = Float64Array | Int32Array | Uint32Array | Uint8Array;

/** Columns double in size up to this length, and then grow by at least half. */
const MAX_DOUBLING_LENGTH = 65_536;
/** A burst of events says little about the rest of a run, so a forecast is trusted only this far. */
const MAX_FORECAST_GROWTH = 16;

const FIRST_LENGTH = 256;
const BYTES_PER_EVENT_AND_SEND = 46;

function growColumn<C extends Column>(column: C, length: number): C {
  const resized = new (column.constructor as new (n: number) => C)(length);
  resized.set(column as never);
  return resized;
}

/** Identifies a timer. Each name is stored once, and events refer to it by index. */
interface TimerName {
  readonly part: string;
  readonly name: string;
  readonly key: string;
}

/**
 * The record of all events and sent messages in one run. It is append-only, except that it is
 * truncated when the user changes the past.
 */
export class Trace {
  length = 0;
  sends = 0;
  /** The columns start in one buffer, because allocating one for each would dominate a short run. */
  private readonly firstBuffer = new ArrayBuffer(FIRST_LENGTH * BYTES_PER_EVENT_AND_SEND);
  private usedBytes = 0;
  private time = this.createColumn(Float64Array);
  private kinds = this.createColumn(Uint8Array);
  private actors = this.createColumn(Uint8Array);
  /**
   * For each event, the index of the message, timer or command that it concerns, or -1 if there is
   * none.
   */
  private refs = this.createColumn(Int32Array);
  private notable = this.createColumn(Uint8Array);
  private firstSend = this.createColumn(Uint32Array);
  private sendEvent = this.createColumn(Uint32Array);
  private sendFrom = this.createColumn(Uint8Array);
  private sendTo = this.createColumn(Uint8Array);
  private sendType = this.createColumn(Uint8Array);
  private sendCopy = this.createColumn(Uint8Array);
  private sendElection = this.createColumn(Uint8Array);
  private sendRoutine = this.createColumn(Uint8Array);
  private sendNumber = this.createColumn(Uint32Array);
  private sendDue = this.createColumn(Float64Array);
  private sendEnd = this.createColumn(Int32Array);
  private sendFate = this.createColumn(Uint8Array);
  private readonly types: string[] = [];
  private readonly timers: TimerName[] = [];
  /** Indices into `timers`, by timer key. Few timers share a key. */
  private readonly timerIds = new Map<string, number[]>();

  /** `endUs` is the time at which the run will end, if that is known. */
  constructor(
    private readonly ids: readonly NodeId[],
    private readonly endUs: Micros | null = null,
  ) {}

  private createColumn<C extends Column>(
    kind: new (buffer: ArrayBuffer, offset: number, length: number) => C,
  ): C {
    const column = new kind(this.firstBuffer, this.usedBytes, FIRST_LENGTH);
    this.usedBytes += column.byteLength;
    return column;
  }

  /** Extrapolates to the end of the run, so that long columns are not copied again and again. */
  private chooseLength(length: number, nowUs: Micros): number {
    if (length < MAX_DOUBLING_LENGTH) return 2 * length;
    const forecast = (1.05 * (this.endUs ?? 0)) / Math.max(1, nowUs);
    return Math.ceil(length * Math.min(Math.max(1.5, forecast), MAX_FORECAST_GROWTH));
  }

  /** Appends an event; `actor` is an index among all actors, or -1. */
  addEvent(us: Micros, kind: number, actor: number, ref: number): void {
    const at = this.length++;
    if (at >= this.time.length) this.growEvents(this.chooseLength(at, us));
    this.time[at] = us;
    this.kinds[at] = kind;
    this.actors[at] = actor < 0 ? NO_ACTOR : actor;
    this.refs[at] = ref;
    this.notable[at] = 0;
    this.firstSend[at] = this.sends;
  }

  private growEvents(length: number): void {
    this.time = growColumn(this.time, length);
    this.kinds = growColumn(this.kinds, length);
    this.actors = growColumn(this.actors, length);
    this.refs = growColumn(this.refs, length);
    this.notable = growColumn(this.notable, length);
    this.firstSend = growColumn(this.firstSend, length);
  }

  /** Returns the numeric ID under which the trace stores this timer. */
  timerId(part: string, name: string, key: string): number {
    const ids = this.timerIds.get(key) ?? [];
    for (const id of ids) {
      const timer = this.timers[id] as TimerName;
      if (timer.name === name && timer.part === part) return id;
    }
    const id = this.timers.push({ part, name, key }) - 1;
    this.timerIds.set(key, [...ids, id]);
    return id;
  }

  /** Records a message sent during the most recent event. */
  addSend(
    from: number,
    to: number,
    type: string,
    number: number,
    copy: boolean,
    dueUs: Micros,
  ): void {
    const at = this.sends++;
    if (at >= this.sendDue.length) this.growSends(this.chooseLength(at, dueUs));
    let typeId = this.types.indexOf(type);
    if (typeId < 0) typeId = this.types.push(type) - 1;
    this.sendEvent[at] = this.length - 1;
    this.sendFrom[at] = from;
    this.sendTo[at] = to;
    this.sendType[at] = typeId;
    this.sendNumber[at] = number;
    this.sendCopy[at] = copy ? 1 : 0;
    this.sendElection[at] = 0;
    this.sendRoutine[at] = 0;
    this.sendDue[at] = dueUs;
    this.sendEnd[at] = -1;
    this.sendFate[at] = 0;
  }

  private growSends(length: number): void {
    this.sendEvent = growColumn(this.sendEvent, length);
    this.sendFrom = growColumn(this.sendFrom, length);
    this.sendTo = growColumn(this.sendTo, length);
    this.sendType = growColumn(this.sendType, length);
    this.sendRoutine = growColumn(this.sendRoutine, length);
    this.sendNumber = growColumn(this.sendNumber, length);
    this.sendCopy = growColumn(this.sendCopy, length);
    this.sendElection = growColumn(this.sendElection, length);
    this.sendDue = growColumn(this.sendDue, length);
    this.sendEnd = growColumn(this.sendEnd, length);
    this.sendFate = growColumn(this.sendFate, length);
  }

  markNotable(event: number): void {
    this.notable[event] = 1;
  }

  isNotable(event: number): boolean {
    return this.notable[event] === 1;
  }

  findNotable(from: number, by: 1 | -1): number {
    if (from < 0) return -1;
    const known = this.notable.subarray(0, this.length);
    return by > 0 ? known.indexOf(1, from) : known.lastIndexOf(1, from);
  }

  markElectionMessage(sent: number): void {
    this.sendElection[sent] = 1;
  }

  markRoutine(sent: number): void {
    this.sendRoutine[sent] = 1;
  }

  /**
   * Records that a message was delivered, dropped or queued in an inbox by the most recent event.
   */
  endSend(sent: number, fate: number): void {
    this.sendFate[sent] = fate;
    this.sendEnd[sent] = this.length - 1;
  }

  /**
   * Discards all events from number `events` onward, so that the run can be recomputed from there.
   */
  truncate(events: number): void {
    if (events >= this.length) return;
    this.sends = this.firstSend[events] as number;
    this.length = events;
    for (let sent = 0; sent < this.sends; sent++) {
      if ((this.sendEnd[sent] as number) >= events) {
        this.sendEnd[sent] = -1;
        this.sendFate[sent] = MESSAGE_STATUS_CODES.flying;
      }
    }
    // A message that had reached an inbox before the truncation point is marked as waiting again.
    for (let event = 0; event < events; event++) {
      const sent = this.refs[event] as number;
      if (this.kinds[event] !== EVENT_KIND_CODES.arrive || sent < 0) continue;
      if (this.sendFate[sent] !== MESSAGE_STATUS_CODES.flying) continue;
      this.sendFate[sent] = MESSAGE_STATUS_CODES.waiting;
      this.sendEnd[sent] = event;
    }
  }

  timeUs(event: number): Micros {
    return this.time[event] as number;
  }

  kind(event: number): EventKind {
    return EVENT_KIND_NAMES[this.kinds[event] as number] as EventKind;
  }

  actorOf(event: number): number {
    const actor = this.actors[event] as number;
    return actor === NO_ACTOR ? -1 : actor;
  }

  messageOf(event: number): number {
    const kind = this.kind(event);
    const hasMessage = kind === 'deliver' || kind === 'drop' || kind === 'arrive';
    return hasMessage ? (this.refs[event] as number) : -1;
  }

  /** Returns a message's current delivery status, without building its full record. */
  fateOf(sent: number): MessageDeliveryStatus {
    return FATE_NAMES[this.sendFate[sent] as number] as MessageDeliveryStatus;
  }

  /** Returns a message's type. Cheaper than `sent`. */
  typeOf(sent: number): string {
    return this.types[this.sendType[sent] as number] as string;
  }

  /** Returns the number of the event that sent a message. */
  sentByOf(sent: number): number {
    return this.sendEvent[sent] as number;
  }

  /** Returns a message's send time, without building its full record. */
  sentUsOf(sent: number): Micros {
    return this.time[this.sentByOf(sent)] as number;
  }

  /** True for the second copy of a duplicated message. */
  isCopy(sent: number): boolean {
    return this.sendCopy[sent] === 1;
  }

  isElectionMessage(sent: number): boolean {
    return this.sendElection[sent] === 1;
  }

  isRoutine(sent: number): boolean {
    return this.sendRoutine[sent] === 1;
  }

  countSendsBefore(event: number): number {
    return event < this.length ? (this.firstSend[event] as number) : this.sends;
  }

  /**
   * Returns the link on which a message was sent, encoded from node indices as `from * 256 + to`.
   */
  linkOf(sent: number): number {
    return (this.sendFrom[sent] as number) * 256 + (this.sendTo[sent] as number);
  }

  /** Returns the number of events at or before time `us`. */
  countAt(us: Micros): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.time[middle] as number) <= us) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  event(number: number): EventRecord {
    if (!(number >= 0 && number < this.length)) {
      throw new RangeError(`Event ${number} is outside the run of ${this.length} events`);
    }
    const kind = this.kind(number);
    const actor = this.actorOf(number);
    const ref = this.refs[number] as number;
    const message = this.messageOf(number);
    return {
      number,
      us: this.time[number] as number,
      kind,
      actor: actor < 0 ? null : (this.ids[actor] as string),
      message: message < 0 ? null : message,
      timer: kind === 'timer' ? (this.timers[ref] ?? null) : null,
      command: kind === 'command' && ref >= 0 ? ref : null,
      sends: [this.firstSend[number] as number, this.countSendsBefore(number + 1)],
    };
  }

  sent(index: number): SentMessageRecord {
    if (!(index >= 0 && index < this.sends)) {
      throw new RangeError(`Message ${index} is outside the run of ${this.sends} messages`);
    }
    const from = this.ids[this.sendFrom[index] as number] as string;
    const to = this.ids[this.sendTo[index] as number] as string;
    const fate = this.fateOf(index);
    const sentBy = this.sentByOf(index);
    const ended = fate === 'flying' || fate === 'waiting' ? -1 : (this.sendEnd[index] as number);
    return {
      index,
      name: formatMessageName(from, to, this.sendNumber[index] as number, this.isCopy(index)),
      from,
      to,
      type: this.typeOf(index),
      sentUs: this.time[sentBy] as number,
      dueUs: this.sendDue[index] as number,
      sentBy,
      endedBy: ended,
      endedUs: ended < 0 ? -1 : (this.time[ended] as number),
      fate,
    };
  }
}

/** Formats a message name such as `n1>n2#14`, or `n1>n2#14b` for a duplicate. */
export function formatMessageName(from: NodeId, to: NodeId, number: number, copy: boolean): string {
  return `${from}>${to}#${number}${copy ? 'b' : ''}`;
}
