/**
 * Indexes a run's records, so that the live nodes and leaders at any time can be found by binary
 * search. The index grows with the run, and is rebuilt when an action in the past changes the run.
 */
import type {
  Attempt,
  Fact,
  HeldEventKind,
  Leadership,
  LinkName,
  Micros,
  NodeId,
} from '../engine/protocol';
import { findDistances } from '../lib/graphs/graphSearch';
import { countSortedValuesAtMost } from '../lib/collections/countSortedValuesAtMost';
import type { RunView } from '../session/types';
import type { NetworkSettingsState } from './networkSettingsState';
import { INITIAL_NETWORK_SETTINGS, applyLinkSettingsChange } from './networkSettingsState';

/** A value that changes during a run, searchable by time or by event count. */
export class TimeSeries<T> {
  private readonly uss: Micros[] = [];
  private readonly events: number[] = [];
  private readonly values: T[] = [];

  constructor(private readonly initial: T) {}

  push(fact: Fact, value: T): void {
    this.uss.push(fact.us);
    this.events.push(fact.event);
    this.values.push(value);
  }

  /** The latest value, as of the last event simulated so far. */
  get last(): T {
    return this.values.length === 0 ? this.initial : (this.values.at(-1) as T);
  }

  /** Returns the value after all events up to and including time `us`. */
  at(us: Micros): T {
    const count = countSortedValuesAtMost(this.uss, us);
    return count === 0 ? this.initial : (this.values[count - 1] as T);
  }

  /** Returns the value after `events` events have been processed. */
  after(events: number): T {
    const count = countSortedValuesAtMost(this.events, events - 1);
    return count === 0 ? this.initial : (this.values[count - 1] as T);
  }

  /** Returns the changes made by the first `events` events, in order. */
  changes(events: number): readonly TimedValue<T>[] {
    const count = countSortedValuesAtMost(this.events, events - 1);
    return this.values.slice(0, count).map((value, at) => ({ us: this.uss[at] as Micros, value }));
  }
}

/** A value and the time at which it was set. */
export interface TimedValue<T> {
  readonly us: Micros;
  readonly value: T;
}

/** A live node that believes it is the leader. */
export interface SelfDeclaredLeader {
  readonly node: NodeId;
  readonly attempt: Attempt | null;
  /** Index of the event in which the node started to believe that it is the leader. */
  readonly since: number;
}

export interface LeaderBelief {
  readonly leader: NodeId | null;
  readonly attempt: Attempt | null;
}

export interface NodeHistory {
  readonly up: TimeSeries<boolean>;
  readonly paused: TimeSeries<boolean>;
  /** True from the time the node's disk is wiped until its next crash. */
  readonly wiped: TimeSeries<boolean>;
  readonly diskStuck: TimeSeries<boolean>;
  readonly role: TimeSeries<string>;
  readonly belief: TimeSeries<LeaderBelief>;
}

/** Fact types that can change whether the nodes agree on a leader. */
const AGREEMENT_FACTS: readonly Fact['fact'][] = ['belief', 'up', 'crashed', 'paused', 'resumed'];

/**
 * The record types that signal a changed situation, in which a failed election attempt might
 * succeed if retried.
 */
const RETRY_RESET_FACTS: readonly Fact['fact'][] = [
  ...(['seated', 'unseated', 'links', 'up', 'crashed', 'paused', 'resumed', 'clock'] as const),
];

const NO_LEADER: LeaderBelief = { leader: null, attempt: null };

function createNodeHistory(): NodeHistory {
  return {
    up: new TimeSeries(true),
    paused: new TimeSeries(false),
    wiped: new TimeSeries(false),
    diskStuck: new TimeSeries(false),
    role: new TimeSeries(''),
    belief: new TimeSeries(NO_LEADER),
  };
}

/** The time series of a run's cluster and node state. Obtain an instance with `getRunHistory`. */
export class RunHistory {
  readonly leaderships = new TimeSeries<readonly Leadership[]>([]);
  readonly believers = new TimeSeries<readonly SelfDeclaredLeader[]>([]);
  /** The directed network links that are down. */
  readonly cuts = new TimeSeries<ReadonlySet<LinkName>>(new Set());
  /** See `WorldView.silentLinks`. */
  readonly silentLinks = new TimeSeries<ReadonlySet<LinkName>>(new Set());
  /** The groups of connected nodes. Empty until a link changes. */
  readonly groups = new TimeSeries<readonly (readonly NodeId[])[]>([]);
  readonly rules = new TimeSeries<NetworkSettingsState>(INITIAL_NETWORK_SETTINGS);
  /** The kinds of events that are on hold. */
  readonly holding = new TimeSeries<readonly HeldEventKind[]>([]);
  /**
   * True while all running candidates agree on the leader. Paused nodes and nonmembers are ignored.
   */
  readonly agreed = new TimeSeries<boolean>(false);
  /**
   * The highest number of election attempts that one node has started while a leader was
   * established. It resets on a leadership change, fault or repair.
   */
  readonly futileAttempts = new TimeSeries<number>(0);
  /** The index of each event that started an election attempt, in ascending order. */
  private readonly attemptEvents: number[] = [];
  private readonly nodes = new Map<NodeId, NodeHistory>();
  private readonly candidates: ReadonlySet<NodeId>;
  private readonly factEvents: number[] = [];
  private seated: readonly Leadership[] = [];
  private currentClaims: readonly SelfDeclaredLeader[] = [];
  private readonly attemptsByNode = new Map<NodeId, number>();

  constructor(
    private readonly run: RunView,
    readonly revision: number,
  ) {
    this.candidates = new Set(run.world.candidates);
  }

  isCandidate(id: NodeId): boolean {
    return this.candidates.has(id);
  }

  /** The number of simulation records processed so far. */
  get length(): number {
    return this.factEvents.length;
  }

  node(id: NodeId): NodeHistory {
    let nodeHistory = this.nodes.get(id);
    if (nodeHistory === undefined) {
      nodeHistory = createNodeHistory();
      this.nodes.set(id, nodeHistory);
    }
    return nodeHistory;
  }

  /**
   * Returns true if the link from `from` to `to` is up after `events` events. In a topology, it may
   * be a path through live nodes.
   */
  linked(from: NodeId, to: NodeId, events: number): boolean {
    return this.hasPath(from, to, events, this.cuts.after(events));
  }

  /** Returns true if the two nodes hear each other, as the cluster's status requires. */
  canTalk(a: NodeId, b: NodeId, events: number): boolean {
    return this.canSend(a, b, events) && this.canSend(b, a, events);
  }

  /** Unlike `linked`, this is false for a silent link. */
  canSend(from: NodeId, to: NodeId, events: number): boolean {
    const [cuts, silent] = [this.cuts.after(events), this.silentLinks.after(events)];
    const down = { has: (link: LinkName): boolean => cuts.has(link) || silent.has(link) };
    return this.hasPath(from, to, events, down);
  }

  private hasPath(
    from: NodeId,
    to: NodeId,
    events: number,
    cuts: Pick<ReadonlySet<LinkName>, 'has'>,
  ): boolean {
    const { topology } = this.run.world;
    if (!topology) return !cuts.has(`${from}>${to}`);
    const getNext = (a: NodeId): readonly NodeId[] =>
      a === from || this.node(a).up.after(events)
        ? (topology.neighbors.get(a) ?? []).filter((b) => !cuts.has(`${a}>${b}`))
        : [];
    return findDistances(from, getNext).has(to);
  }

  /**
   * Counts the live candidates that are connected to `node` in both directions, including `node`
   * itself.
   */
  countReachable(node: NodeId, events: number): number {
    let count = 0;
    for (const id of this.candidates) {
      if (this.canTalk(node, id, events) && this.node(id).up.after(events)) count++;
    }
    return count;
  }

  /** Counts the facts recorded before time `us`. */
  factsBefore(us: Micros): number {
    const events = this.run.trace.countAt(us - 1);
    return countSortedValuesAtMost(this.factEvents, events - 1);
  }

  /** Returns the facts of the events in [from, to). */
  factsIn(from: number, to: number): readonly Fact[] {
    const first = countSortedValuesAtMost(this.factEvents, from - 1);
    return this.run.facts.slice(first, countSortedValuesAtMost(this.factEvents, to - 1));
  }

  /**
   * Returns true if the event recorded a fact, such as a new attempt or a change of role, belief,
   * leadership or links.
   */
  hasFacts(event: number): boolean {
    return this.factEvents[countSortedValuesAtMost(this.factEvents, event - 1)] === event;
  }

  /** Returns true if an event in [from, to) started an election attempt. */
  hasAttempt(from: number, to: number): boolean {
    return (this.attemptEvents[countSortedValuesAtMost(this.attemptEvents, from - 1)] ?? to) < to;
  }

  /** Processes the facts added to the run since the last call. */
  extend(): void {
    const { facts } = this.run;
    for (let i = this.factEvents.length; i < facts.length; i++) {
      const fact = facts[i] as Fact;
      this.add(fact);
      if (AGREEMENT_FACTS.includes(fact.fact)) this.agreed.push(fact, this.hasAgreement());
      this.countAttempts(fact);
    }
  }

  private countAttempts(fact: Fact): void {
    if (fact.fact === 'attempt' && this.seated.length > 0) {
      const count = (this.attemptsByNode.get(fact.node) ?? 0) + 1;
      this.attemptsByNode.set(fact.node, count);
      if (count > this.futileAttempts.last) this.futileAttempts.push(fact, count);
    } else if (RETRY_RESET_FACTS.includes(fact.fact) && this.attemptsByNode.size > 0) {
      this.attemptsByNode.clear();
      this.futileAttempts.push(fact, 0);
    }
  }

  /** Returns true if a node with this role is not a cluster member. */
  private isOutside(role: string): boolean {
    return this.run.algorithm.presentation.roles[role]?.outside === true;
  }

  private hasAgreement(): boolean {
    let common: LeaderBelief | null = null;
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
        return this.recordBelief(fact, fact.node, { leader: fact.leader, attempt: fact.attempt });
      case 'attempt':
        this.attemptEvents.push(fact.event);
        return;
      case 'up':
        this.node(fact.node).role.push(fact, '');
        return this.node(fact.node).up.push(fact, true);
      case 'crashed':
        this.node(fact.node).up.push(fact, false);
        this.node(fact.node).paused.push(fact, false);
        this.node(fact.node).wiped.push(fact, false);
        this.node(fact.node).role.push(fact, '');
        return this.recordBelief(fact, fact.node, NO_LEADER);
      case 'paused':
        return this.node(fact.node).paused.push(fact, true);
      case 'resumed':
        return this.node(fact.node).paused.push(fact, false);
      case 'seated': {
        const leadership: Leadership = { node: fact.node, attempt: fact.attempt, sinceUs: fact.us };
        this.seated = [...this.seated, leadership];
        return this.leaderships.push(fact, this.seated);
      }
      case 'unseated':
        this.seated = this.seated.filter(
          (leadership) => leadership.node !== fact.node || leadership.attempt !== fact.attempt,
        );
        return this.leaderships.push(fact, this.seated);
      case 'links':
        this.groups.push(fact, fact.groups);
        return this.cuts.push(fact, fact.cuts);
      case 'silent':
        return this.silentLinks.push(fact, fact.links);
      case 'rules':
        return this.rules.push(fact, applyLinkSettingsChange(this.rules.last, fact));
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

  private recordBelief(fact: Fact, node: NodeId, belief: LeaderBelief): void {
    this.node(node).belief.push(fact, belief);
    const others = this.currentClaims.filter((claim) => claim.node !== node);
    const isLeader = belief.leader === node;
    if (!isLeader && others.length === this.currentClaims.length) return;
    this.currentClaims = isLeader
      ? [...others, { node, attempt: belief.attempt, since: fact.event }]
      : others;
    this.believers.push(fact, this.currentClaims);
  }
}

const historyCache = new WeakMap<RunView, RunHistory>();

/**
 * Returns the history of the part of a run simulated so far. Cheap if the run has not grown since
 * the last call.
 */
export function getRunHistory(run: RunView): RunHistory {
  let history = historyCache.get(run);
  const isStale =
    history === undefined || history.revision !== run.revision || history.length > run.facts.length;
  if (history === undefined || isStale) {
    history = new RunHistory(run, run.revision);
    historyCache.set(run, history);
  }
  if (history.length < run.facts.length) history.extend();
  return history;
}
