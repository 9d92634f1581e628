/**
 * Indexes a run's facts so that the state at any time (live nodes, beliefs, established leaders) is
 * found by binary search. The index grows with the run, is rebuilt after a fork, and checks no
 * properties.
 */
import type { Attempt, Fact, LinkName, NodeId, Seat, Micros } from '../engine/protocol';
import type { HeldKind } from '../scenario/types';
import type { RunView } from '../session/types';
import type { NetworkRules } from './networkRules';
import { UNTOUCHED, withRules } from './networkRules';

/** A value that changes during a run, searchable by time or by event count. */
export class Track<T> {
  private readonly uss: Micros[] = [];
  private readonly events: number[] = [];
  private readonly values: T[] = [];

  constructor(private readonly initial: T) {}

  push(fact: Fact, value: T): void {
    this.uss.push(fact.us);
    this.events.push(fact.event);
    this.values.push(value);
  }

  /** The latest value, at the run's frontier. */
  get last(): T {
    return this.values.length === 0 ? this.initial : (this.values.at(-1) as T);
  }

  /** Returns the value after all events up to and including time `us`. */
  at(us: Micros): T {
    const count = above(this.uss, us);
    return count === 0 ? this.initial : (this.values[count - 1] as T);
  }

  /** Returns the value after `events` events have been processed. */
  after(events: number): T {
    const count = above(this.events, events - 1);
    return count === 0 ? this.initial : (this.values[count - 1] as T);
  }

  /** Returns the changes made by the first `events` events, in order. */
  changes(events: number): readonly Change<T>[] {
    const count = above(this.events, events - 1);
    return this.values.slice(0, count).map((value, at) => ({ us: this.uss[at] as Micros, value }));
  }
}

/** A value and the time at which it was set. */
export interface Change<T> {
  readonly us: Micros;
  readonly value: T;
}

/** Counts the entries of a sorted array that are at most `limit`, using binary search. */
export function above(ascending: readonly number[], limit: number): number {
  let low = 0;
  let high = ascending.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ascending[middle] as number) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A live node that believes it is the leader. */
export interface Believer {
  readonly node: NodeId;
  readonly attempt: Attempt | null;
  /** Index of the event in which the node started to believe that it is the leader. */
  readonly since: number;
}

export interface Belief {
  readonly leader: NodeId | null;
  readonly attempt: Attempt | null;
}

export interface NodeTracks {
  readonly up: Track<boolean>;
  readonly paused: Track<boolean>;
  /** True from the time the node's disk is wiped until its next crash. */
  readonly wiped: Track<boolean>;
  readonly diskStuck: Track<boolean>;
  readonly role: Track<string>;
  readonly belief: Track<Belief>;
}

/** Fact types that can change whether the nodes agree on a leader. */
const TURNING: readonly Fact['fact'][] = ['belief', 'up', 'crashed', 'paused', 'resumed'];

/** Fact types after which a new attempt may end differently from the previous one. */
const FRESH: readonly Fact['fact'][] = [
  ...(['seated', 'unseated', 'links', 'up', 'crashed', 'paused', 'resumed', 'clock'] as const),
];

const NOBODY: Belief = { leader: null, attempt: null };

function freshTracks(): NodeTracks {
  return {
    up: new Track(true),
    paused: new Track(false),
    wiped: new Track(false),
    diskStuck: new Track(false),
    role: new Track(''),
    belief: new Track(NOBODY),
  };
}

/** The time series of a run's cluster and node state. Obtain an instance with `getRunHistory`. */
export class Chronicle {
  readonly seats = new Track<readonly Seat[]>([]);
  readonly believers = new Track<readonly Believer[]>([]);
  /** The directed network links that are down. */
  readonly cuts = new Track<ReadonlySet<LinkName>>(new Set());
  readonly rules = new Track<NetworkRules>(UNTOUCHED);
  /** The kinds of events that are on hold. */
  readonly holding = new Track<readonly HeldKind[]>([]);
  /**
   * True while all live, unpaused candidates that are cluster members believe in the same leader.
   */
  readonly agreed = new Track<boolean>(false);
  /**
   * The most attempts that any one node has started under an established leader, counted since the
   * last leadership change, fault or repair.
   */
  readonly idleTries = new Track<number>(0);
  /** Event index of each attempt that was started, in ascending order. */
  readonly attemptEvents: number[] = [];
  readonly attemptKeys: Attempt[] = [];
  private readonly nodes = new Map<NodeId, NodeTracks>();
  private readonly candidates: ReadonlySet<NodeId>;
  private readonly factEvents: number[] = [];
  private seated: readonly Seat[] = [];
  private believing: readonly Believer[] = [];
  private readonly tries = new Map<NodeId, number>();

  constructor(
    private readonly run: RunView,
    readonly revision: number,
  ) {
    this.candidates = new Set(run.world.candidates);
  }

  isCandidate(id: NodeId): boolean {
    return this.candidates.has(id);
  }

  /** Number of facts processed so far. */
  get length(): number {
    return this.factEvents.length;
  }

  node(id: NodeId): NodeTracks {
    let tracks = this.nodes.get(id);
    if (tracks === undefined) {
      tracks = freshTracks();
      this.nodes.set(id, tracks);
    }
    return tracks;
  }

  /** Returns true if the link from `from` to `to` is up after `events` events. */
  linked(from: NodeId, to: NodeId, events: number): boolean {
    return !this.cuts.after(events).has(`${from}>${to}`);
  }

  /**
   * Counts the live candidates that are connected to `node` in both directions, including `node`
   * itself.
   */
  reach(node: NodeId, events: number): number {
    let count = 0;
    for (const id of this.candidates) {
      const isNear = this.linked(node, id, events) && this.linked(id, node, events);
      if (isNear && this.node(id).up.after(events)) count++;
    }
    return count;
  }

  /** Counts the facts recorded before time `us`. */
  factsBefore(us: Micros): number {
    const events = this.run.trace.countAt(us - 1);
    return above(this.factEvents, events - 1);
  }

  /** Returns the facts of the events in [from, to). */
  factsIn(from: number, to: number): readonly Fact[] {
    const first = above(this.factEvents, from - 1);
    return this.run.facts.slice(first, above(this.factEvents, to - 1));
  }

  /**
   * Returns true if the event recorded a fact, such as a new attempt or a change of role, belief,
   * leadership or links.
   */
  hasFacts(event: number): boolean {
    return this.factEvents[above(this.factEvents, event - 1)] === event;
  }

  /** Counts the distinct attempts started by the events in [from, to). */
  attemptsIn(from: number, to: number): number {
    const keys = new Set<Attempt>();
    const last = above(this.attemptEvents, to - 1);
    for (let i = above(this.attemptEvents, from - 1); i < last; i++) {
      keys.add(this.attemptKeys[i] as Attempt);
    }
    return keys.size;
  }

  /** Processes the facts added to the run since the last call. */
  extend(): void {
    const { facts } = this.run;
    for (let i = this.factEvents.length; i < facts.length; i++) {
      const fact = facts[i] as Fact;
      this.add(fact);
      if (TURNING.includes(fact.fact)) this.agreed.push(fact, this.agree());
      this.countTries(fact);
    }
  }

  private countTries(fact: Fact): void {
    if (fact.fact === 'attempt' && this.seated.length > 0) {
      const count = (this.tries.get(fact.node) ?? 0) + 1;
      this.tries.set(fact.node, count);
      if (count > this.idleTries.last) this.idleTries.push(fact, count);
    } else if (FRESH.includes(fact.fact) && this.tries.size > 0) {
      this.tries.clear();
      this.idleTries.push(fact, 0);
    }
  }

  /** Returns true if a node with this role is not a cluster member. */
  private isOutside(role: string): boolean {
    return this.run.algorithm.face.roles[role]?.outside === true;
  }

  private agree(): boolean {
    let common: Belief | null = null;
    for (const id of this.candidates) {
      const { up, paused, belief, role } = this.node(id);
      if (!up.last || paused.last || this.isOutside(role.last)) continue;
      const { leader, attempt } = belief.last;
      if (leader === null) return false;
      if (common === null) common = belief.last;
      else if (common.leader !== leader || common.attempt !== attempt) return false;
    }
    return common !== null;
  }

  private add(fact: Fact): void {
    this.factEvents.push(fact.event);
    switch (fact.fact) {
      case 'role':
        return this.node(fact.node).role.push(fact, fact.role);
      case 'belief':
        return this.believe(fact, fact.node, { leader: fact.leader, attempt: fact.attempt });
      case 'attempt':
        this.attemptEvents.push(fact.event);
        this.attemptKeys.push(fact.key);
        return;
      case 'up':
        this.node(fact.node).role.push(fact, '');
        return this.node(fact.node).up.push(fact, true);
      case 'crashed':
        this.node(fact.node).up.push(fact, false);
        this.node(fact.node).paused.push(fact, false);
        this.node(fact.node).wiped.push(fact, false);
        this.node(fact.node).role.push(fact, '');
        return this.believe(fact, fact.node, NOBODY);
      case 'paused':
        return this.node(fact.node).paused.push(fact, true);
      case 'resumed':
        return this.node(fact.node).paused.push(fact, false);
      case 'seated': {
        const seat: Seat = { node: fact.node, attempt: fact.attempt, sinceUs: fact.us };
        this.seated = [...this.seated, seat];
        return this.seats.push(fact, this.seated);
      }
      case 'unseated':
        this.seated = this.seated.filter(
          (seat) => seat.node !== fact.node || seat.attempt !== fact.attempt,
        );
        return this.seats.push(fact, this.seated);
      case 'links':
        return this.cuts.push(fact, fact.cuts);
      case 'rules':
        return this.rules.push(fact, withRules(this.rules.last, fact));
      case 'blocks':
        return this.rules.push(fact, { ...this.rules.last, blocked: fact.blocked });
      case 'wiped':
        return this.node(fact.node).wiped.push(fact, fact.keep.length === 0);
      case 'disk':
        return this.node(fact.node).diskStuck.push(fact, fact.stuck);
      case 'holding':
        return this.holding.push(fact, fact.kinds);
      case 'clock':
      case 'params':
      case 'command':
      case 'refused':
        return;
    }
  }

  private believe(fact: Fact, node: NodeId, belief: Belief): void {
    this.node(node).belief.push(fact, belief);
    const others = this.believing.filter((believer) => believer.node !== node);
    const isLeader = belief.leader === node;
    if (!isLeader && others.length === this.believing.length) return;
    this.believing = isLeader
      ? [...others, { node, attempt: belief.attempt, since: fact.event }]
      : others;
    this.believers.push(fact, this.believing);
  }
}

const chronicles = new WeakMap<RunView, Chronicle>();

/**
 * Returns the history of a run up to its frontier. Cheap if the run has not grown since the last
 * call.
 */
export function chronicleOf(run: RunView): Chronicle {
  let chronicle = chronicles.get(run);
  const isStale =
    chronicle === undefined ||
    chronicle.revision !== run.revision ||
    chronicle.length > run.facts.length;
  if (chronicle === undefined || isStale) {
    chronicle = new Chronicle(run, run.revision);
    chronicles.set(run, chronicle);
  }
  if (chronicle.length < run.facts.length) chronicle.extend();
  return chronicle;
}
