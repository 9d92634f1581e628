/**
 * Derives leadership periods, self-beliefs and election records from a run's facts (see
 * ARCHITECTURE.md). The records grow incrementally and are rebuilt when a fork truncates the facts.
 * The leader bar, captions and summary all rely on them.
 */
import type { Attempt, Fact, LinkName, NodeId, UnseatReason, Micros } from '../engine/protocol';

export interface ReignRecord {
  readonly leader: NodeId;
  readonly attempt: Attempt;
  readonly fromEvent: number;
  readonly fromUs: Micros;
  toEvent: number | null;
  toUs: Micros | null;
  why: UnseatReason | null;
}

/**
 * An election starts when a leader is lost, and ends when a leader is established that can reach
 * the node that lost it.
 */
export interface ElectionRecord {
  readonly startEvent: number;
  readonly startUs: Micros;
  /**
   * The node that lost its leader. Null if the election began with the run or at the end of a
   * leadership period.
   */
  readonly opener: NodeId | null;
  /** The time at which the winner began to believe that it leads; never before `startUs`. */
  electedUs: Micros | null;
  endEvent: number | null;
  endUs: Micros | null;
  winner: NodeId | null;
  /** The number of distinct attempts started between the start and end times, inclusive. */
  rounds: number;
}

/** A time range in which a live node believed that it was the leader. */
export interface SelfBeliefRecord {
  readonly node: NodeId;
  readonly attempt: Attempt;
  readonly fromUs: Micros;
  toUs: Micros | null;
}

/** A candidate's status as of the facts processed so far. */
interface Known {
  up: boolean;
  leader: NodeId | null;
}

/** The loss of `leader` by one node, or by all nodes (`node` is null) when its leadership ends. */
interface Loss {
  readonly node: NodeId | null;
  readonly leader: NodeId;
}

export class History {
  readonly reigns: ReignRecord[] = [];
  readonly elections: ElectionRecord[] = [];
  readonly selfBeliefs: SelfBeliefRecord[] = [];
  private walked = 0;
  private revision = 0;
  private readonly known = new Map<NodeId, Known>();
  private readonly seats = new Map<NodeId, ReignRecord>();
  private readonly selves = new Map<NodeId, SelfBeliefRecord>();
  private cuts: ReadonlySet<LinkName> = new Set();
  private readonly rounds = new Set<Attempt>();
  private losses: Loss[] = [];
  /** Tracks the start of a run until its initial leader is established or lost; null afterwards. */
  private startup: { readonly starting: Set<NodeId>; isDisturbed: boolean } | null = null;

  /**
   * `startsSeated` is true if the scenario names an initial leader, so the run does not begin with
   * an election.
   */
  constructor(
    private readonly candidates: readonly NodeId[],
    private readonly startsSeated = false,
  ) {
    this.reset();
  }

  private reset(): void {
    this.reigns.length = 0;
    this.elections.length = 0;
    this.selfBeliefs.length = 0;
    this.walked = 0;
    this.cuts = new Set();
    this.seats.clear();
    this.selves.clear();
    this.rounds.clear();
    this.losses = [];
    for (const id of this.candidates) this.known.set(id, { up: true, leader: null });
    this.startup = this.startsSeated
      ? { starting: new Set(this.candidates), isDisturbed: false }
      : null;
    if (!this.startsSeated) this.open(0, 0, null);
  }

  /**
   * Processes the facts added since the last call, or all facts if a fork has changed the revision.
   */
  upTo(facts: readonly Fact[], revision: number): this {
    if (revision !== this.revision || facts.length < this.walked) this.reset();
    this.revision = revision;
    while (this.walked < facts.length) this.takeEvent(facts);
    return this;
  }

  /**
   * Processes all facts of one event together, so that leadership lost and won in one step leaves
   * no gap.
   */
  private takeEvent(facts: readonly Fact[]): void {
    const { event, us } = facts[this.walked] as Fact;
    this.losses = [];
    for (let next = facts[this.walked]; next?.event === event; next = facts[this.walked]) {
      this.take(next);
      this.trackStartup(next);
      this.walked++;
    }
    this.closeIfReturned(event, us);
    if (this.startup?.isDisturbed === true && this.startup.starting.size === 0) {
      this.startup = null;
      this.openAfter(facts, null);
    }
    if (this.losses.length === 0 || this.openElection() !== null) return;
    const losses = this.losses.filter((loss) => !this.isMadeGood(loss));
    const first = losses[0];
    if (first === undefined) return;
    this.openAfter(facts, losses.some(({ node }) => node === null) ? null : first.node);
  }

  /**
   * A fault at 0 ms precedes the start of the nodes, so the initial leader may never become established. No
   * leadership period ends then, but an election is needed all the same.
   */
  private trackStartup(fact: Fact): void {
    const { startup } = this;
    if (startup === null) return;
    if (fact.fact === 'seated') this.startup = null;
    if (fact.fact === 'role' || fact.fact === 'crashed') startup.starting.delete(fact.node);
    const isCampaign = fact.fact === 'attempt' && fact.us > 0;
    if (fact.fact === 'crashed' || fact.fact === 'links' || isCampaign) startup.isDisturbed = true;
  }

  /** Starts an election at the event whose facts were just processed. */
  private openAfter(facts: readonly Fact[], opener: NodeId | null): void {
    const { event, us } = facts[this.walked - 1] as Fact;
    this.open(event, us, opener);
    // The attempt with which a node abandons its leader counts toward the election that it starts.
    for (let i = this.walked - 1; facts[i]?.us === us; i--) {
      const fact = facts[i];
      if (fact?.fact === 'attempt') this.countRound(fact.key);
    }
  }

  private take(fact: Fact): void {
    switch (fact.fact) {
      case 'belief':
        return this.believes(fact.node, fact.leader, fact.attempt, fact.us);
      case 'crashed':
        this.endSelfBelief(fact.node, fact.us);
        this.known.set(fact.node, { up: false, leader: null });
        return;
      case 'up':
        this.known.set(fact.node, { up: true, leader: null });
        return;
      case 'attempt':
        if ((this.elections.at(-1)?.endUs ?? fact.us) === fact.us) this.countRound(fact.key);
        return;
      case 'seated':
        return this.seated(fact.node, fact.attempt, fact.event, fact.us);
      case 'unseated':
        return this.unseated(fact.node, fact.event, fact.us, fact.why);
      case 'links':
        return this.linksChanged(fact);
      default:
        return;
    }
  }

  // Beliefs

  private believes(node: NodeId, leader: NodeId | null, attempt: Attempt | null, us: Micros): void {
    const known = this.known.get(node);
    if (known === undefined) return;
    const before = known.leader;
    if (before === node) this.endSelfBelief(node, us);
    known.leader = leader;
    if (leader === node) {
      const span: SelfBeliefRecord = { node, attempt: attempt ?? 0, fromUs: us, toUs: null };
      this.selfBeliefs.push(span);
      this.selves.set(node, span);
    }
    if (before !== null && before !== leader && this.seats.has(before)) {
      this.losses.push({ node, leader: before });
    }
  }

  private endSelfBelief(node: NodeId, us: Micros): void {
    const span = this.selves.get(node);
    if (span === undefined) return;
    span.toUs = us;
    this.selves.delete(node);
  }

  // Leadership

  private seated(leader: NodeId, attempt: Attempt, event: number, us: Micros): void {
    const reign: ReignRecord = {
      leader,
      attempt,
      fromEvent: event,
      fromUs: us,
      toEvent: null,
      toUs: null,
      why: null,
    };
    this.reigns.push(reign);
    this.seats.set(leader, reign);
    const election = this.openElection();
    if (election === null) return;
    const { opener } = election;
    // If the node that started the election is down, any leader ends the election.
    const isDown = opener !== null && this.known.get(opener)?.up !== true;
    if (opener !== null && !isDown && !this.bothWays(leader, opener)) return;
    this.close(election, leader, event, us);
  }

  private close(election: ElectionRecord, winner: NodeId, event: number, us: Micros): void {
    election.endEvent = event;
    election.endUs = us;
    election.winner = winner;
    election.electedUs = Math.max(election.startUs, this.selves.get(winner)?.fromUs ?? us);
  }

  /**
   * A node may suspect its leader and then follow it again with no change of leadership. That also
   * ends the election, with the old leader as the winner.
   */
  private closeIfReturned(event: number, us: Micros): void {
    const election = this.openElection();
    const opener = election?.opener ?? null;
    if (election === null || opener === null) return;
    const leader = this.known.get(opener)?.leader ?? null;
    if (leader === null || leader === opener || !this.seats.has(leader)) return;
    if (this.bothWays(leader, opener)) this.close(election, leader, event, us);
  }

  private unseated(leader: NodeId, event: number, us: Micros, why: UnseatReason): void {
    const reign = this.seats.get(leader);
    if (reign === undefined) return;
    reign.toEvent = event;
    reign.toUs = us;
    reign.why = why;
    this.seats.delete(leader);
    this.losses.push({ node: null, leader });
  }

  /** True if the link between the two nodes is up in both directions. */
  private bothWays(a: NodeId, b: NodeId): boolean {
    return !this.cuts.has(`${a}>${b}`) && !this.cuts.has(`${b}>${a}`);
  }

  /** Records a loss for each live node that a link change cut off from its established leader. */
  private linksChanged(fact: Fact & { readonly fact: 'links' }): void {
    const near = (id: NodeId): boolean => {
      const { up, leader } = this.known.get(id) as Known;
      return up && leader !== null && leader !== id && this.bothWays(id, leader);
    };
    const before = this.candidates.filter(near);
    this.cuts = fact.cuts;
    for (const node of before) {
      const leader = this.known.get(node)?.leader ?? null;
      if (leader !== null && this.seats.has(leader) && !near(node)) {
        this.losses.push({ node, leader });
      }
    }
  }

  // Elections

  private openElection(): ElectionRecord | null {
    const last = this.elections.at(-1);
    return last === undefined || last.endEvent !== null ? null : last;
  }

  /** True if every node that lost the leader still has, or already has, an established leader. */
  private isMadeGood({ node, leader }: Loss): boolean {
    if (node !== null) return this.isServed(node, leader);
    if (this.seats.size === 0) return false;
    const concerned = this.candidates.filter((id) => {
      const { up, leader: believed } = this.known.get(id) as Known;
      return up && (id === leader || believed === leader);
    });
    return concerned.every((id) => this.isServed(id, leader));
  }

  /**
   * True if the node is down or can reach an established leader: the one it follows, or any other
   * than `lost`.
   */
  private isServed(node: NodeId, lost: NodeId): boolean {
    if (this.known.get(node)?.up !== true) return true;
    const believed = this.known.get(node)?.leader ?? null;
    for (const seated of this.seats.keys()) {
      if (seated !== lost && this.bothWays(seated, node)) return true;
      if (seated === believed && this.bothWays(seated, node)) return true;
    }
    return false;
  }

  private open(startEvent: number, startUs: Micros, opener: NodeId | null): void {
    this.rounds.clear();
    this.elections.push({
      startEvent,
      startUs,
      opener,
      electedUs: null,
      endEvent: null,
      endUs: null,
      winner: null,
      rounds: 0,
    });
  }

  private countRound(key: Attempt): void {
    const election = this.elections.at(-1);
    if (election === undefined) return;
    this.rounds.add(key);
    election.rounds = this.rounds.size;
  }
}
