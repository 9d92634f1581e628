/**
 * Derives what the cluster's status does not say: when each election began, and who won which term
 * or ballot (see engine/README.md). The records are updated incrementally, and rebuilt when the user changes the past.
 */
import { findReachableNodes } from '../lib/graphs/graphSearch';
import type { Topology, Attempt, Fact, LinkName, NodeId, Micros } from '../engine/protocol';

export interface LeadershipPeriodRecord {
  readonly leader: NodeId;
  readonly attempt: Attempt;
  readonly fromEvent: number;
  readonly fromUs: Micros;
  toEvent: number | null;
  toUs: Micros | null;
}

/**
 * One election. It starts when a node loses its leader, and ends when that node can reach an
 * established leader again.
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
  /** The number of distinct terms, ballots or rounds, including those under way when it began. */
  rounds: number;
}

/** A time range in which a live node believed that it was the leader. */
export interface SelfDeclaredLeaderPeriod {
  readonly node: NodeId;
  readonly fromUs: Micros;
  toUs: Micros | null;
}

/** A candidate's status as of the facts processed so far. */
interface CandidateStatus {
  up: boolean;
  leader: NodeId | null;
}

/** Records that a node lost its leader. `node` is null if the leadership ended for all nodes. */
interface LeaderLoss {
  readonly node: NodeId | null;
  readonly leader: NodeId;
  /** Set if the node still follows the leader, but cannot reach it. */
  readonly isCutOff?: true;
}

export class ElectionHistory {
  readonly leadershipPeriods: LeadershipPeriodRecord[] = [];
  readonly elections: ElectionRecord[] = [];
  readonly selfBeliefs: SelfDeclaredLeaderPeriod[] = [];
  private factsProcessed = 0;
  private revision = 0;
  private readonly known = new Map<NodeId, CandidateStatus>();
  private readonly openPeriods = new Map<NodeId, LeadershipPeriodRecord>();
  private readonly openSelfBeliefs = new Map<NodeId, SelfDeclaredLeaderPeriod>();
  private cuts: ReadonlySet<LinkName> = new Set();
  private readonly rounds = new Set<Attempt>();
  /** The last finished election's rounds as of the event that ended it. */
  private roundsAtEnd = 0;
  /** Each node's attempt under way: until it has a leader or crashes. */
  private readonly openAttempts = new Map<NodeId, Attempt>();
  private losses: LeaderLoss[] = [];
  /** True if the cluster lost its only leader during the last election. Any new leader then ends it. */
  private hadOutage = false;
  /** Tracks the nodes' startup. It becomes null once the initial leader is established or lost. */
  private startup: { readonly starting: Set<NodeId>; isDisturbed: boolean } | null = null;

  /**
   * `hasInitialLeader` is true if the scenario names an initial leader, so the run does not begin with
   * an election.
   */
  constructor(
    private readonly candidates: readonly NodeId[],
    private readonly hasInitialLeader = false,
    private readonly topology?: Topology | null,
    private readonly followsOnlyOpener = false,
  ) {
    this.reset();
  }

  private reset(): void {
    this.leadershipPeriods.length = 0;
    this.elections.length = 0;
    this.selfBeliefs.length = 0;
    this.factsProcessed = 0;
    this.cuts = new Set();
    this.openPeriods.clear();
    this.openSelfBeliefs.clear();
    this.rounds.clear();
    this.openAttempts.clear();
    this.losses = [];
    for (const id of this.candidates) this.known.set(id, { up: true, leader: null });
    this.startup = this.hasInitialLeader
      ? { starting: new Set(this.candidates), isDisturbed: false }
      : null;
    if (!this.hasInitialLeader) this.open(0, 0, null);
  }

  /**
   * Processes the records added since the last call. If `revision` has changed, the past was
   * modified, so all records are processed again.
   */
  upTo(facts: readonly Fact[], revision: number): this {
    if (revision !== this.revision || facts.length < this.factsProcessed) this.reset();
    this.revision = revision;
    while (this.factsProcessed < facts.length) this.processEvent(facts);
    return this;
  }

  /**
   * Processes all facts of one event together, so that leadership lost and won in one step leaves
   * no gap.
   */
  private processEvent(facts: readonly Fact[]): void {
    const { event, us } = facts[this.factsProcessed] as Fact;
    this.losses = [];
    for (
      let next = facts[this.factsProcessed];
      next?.event === event;
      next = facts[this.factsProcessed]
    ) {
      this.processFact(next);
      this.trackStartup(next);
      this.factsProcessed++;
    }
    this.closeIfReturned(event, us);
    if (this.elections.at(-1)?.endEvent === event) this.roundsAtEnd = this.rounds.size;
    if (this.startup?.isDisturbed === true && this.startup.starting.size === 0) {
      this.startup = null;
      this.openAfter(facts, null);
    }
    if (this.losses.length === 0) return;
    if (this.getOpenElection() === null) this.openAfterLosses(facts);
    else if (!this.followsOnlyOpener) this.hadOutage ||= this.openPeriods.size === 0;
    if (!this.followsOnlyOpener) this.recordHandover(facts, event, us);
    if (this.getOpenElection() === null || this.losses.every(({ isCutOff }) => isCutOff)) return;
    // A restarted node has no leader to abandon, so its campaign starts before the election.
    for (const [node, key] of this.openAttempts)
      if ((this.known.get(node)?.leader ?? node) === node) this.countRound(key);
  }

  /** If one leader replaced another within this event and outside any election, records an election that takes no time. */
  private recordHandover(facts: readonly Fact[], event: number, us: Micros): void {
    const period = this.leadershipPeriods.at(-1);
    const lastEnd = this.elections.at(-1)?.endEvent;
    if (period?.fromEvent !== event || lastEnd === null || lastEnd === event) return;
    if (!this.losses.some(({ node, leader }) => node === null && leader !== period.leader)) return;
    this.openAfter(facts, null);
    if (this.rounds.size === 0) this.countRound(period.attempt);
    this.roundsAtEnd = this.rounds.size;
    this.close(this.elections.at(-1) as ElectionRecord, period.leader, event, us);
  }

  private openAfterLosses(facts: readonly Fact[]): void {
    const losses = this.losses.filter((loss) => !this.isLossCovered(loss));
    const first = losses[0];
    if (first === undefined) return;
    this.openAfter(facts, losses.some(({ node }) => node === null) ? null : first.node);
  }

  /**
   * Detects that a fault at 0 ms kept the initial leader from being established. An election is
   * then needed, although no leadership period has ended.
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
    const { event, us } = facts[this.factsProcessed - 1] as Fact;
    // If the previous election ended in this instant, its last event divides the attempts between the two.
    const previous = this.elections.at(-1);
    if (previous?.endUs === us) previous.rounds = this.roundsAtEnd;
    const previousEnd = previous?.endEvent ?? -1;
    this.open(event, us, opener);
    // If the node began a new term or ballot as it abandoned its leader, count that as part of this
    // election.
    for (let i = this.factsProcessed - 1; facts[i]?.us === us; i--) {
      const fact = facts[i];
      if (fact?.fact === 'attempt' && fact.event > previousEnd) this.countRound(fact.key);
    }
  }

  private processFact(fact: Fact): void {
    switch (fact.fact) {
      case 'belief':
        return this.onBelief(fact.node, fact.leader, fact.us);
      case 'crashed':
        return this.onCrash(fact.node, fact.us);
      case 'up':
        this.known.set(fact.node, { up: true, leader: null });
        return;
      case 'attempt':
        if (this.getOpenElection() || this.elections.at(-1)?.endUs === fact.us)
          this.countRound(fact.key);
        if (!this.openPeriods.has(fact.node)) this.openAttempts.set(fact.node, fact.key);
        return;
      case 'seated':
        return this.onLeaderEstablished(fact.node, fact.attempt, fact.event, fact.us);
      case 'unseated':
        return this.onLeadershipEnded(fact.node, fact.event, fact.us);
      case 'links':
        return this.changeNetwork(() => (this.cuts = fact.cuts));
      default:
        return;
    }
  }

  private onBelief(node: NodeId, leader: NodeId | null, us: Micros): void {
    const known = this.known.get(node);
    if (known === undefined) return;
    const before = known.leader;
    if (before === node) this.endSelfBelief(node, us);
    known.leader = leader;
    if ((leader ?? node) !== node) this.openAttempts.delete(node);
    if (leader === node) {
      const span: SelfDeclaredLeaderPeriod = { node, fromUs: us, toUs: null };
      this.selfBeliefs.push(span);
      this.openSelfBeliefs.set(node, span);
    }
    if (before !== null && before !== leader && this.openPeriods.has(before)) {
      this.losses.push({ node, leader: before });
    }
  }

  private endSelfBelief(node: NodeId, us: Micros): void {
    const span = this.openSelfBeliefs.get(node);
    if (span === undefined) return;
    span.toUs = us;
    this.openSelfBeliefs.delete(node);
  }

  private onLeaderEstablished(leader: NodeId, attempt: Attempt, event: number, us: Micros): void {
    const period: LeadershipPeriodRecord = {
      leader,
      attempt,
      fromEvent: event,
      fromUs: us,
      toEvent: null,
      toUs: null,
    };
    this.leadershipPeriods.push(period);
    this.openPeriods.set(leader, period);
    const isOwnAttempt = this.openAttempts.get(leader) === attempt;
    for (const [node, status] of this.known)
      if (status.leader !== null) this.openAttempts.delete(node);
    const election = this.getOpenElection();
    if (election === null) return;
    const opener = this.hadOutage ? null : election.opener;
    // If the node that started the election is down, any leader ends the election.
    const isDown = opener !== null && this.known.get(opener)?.up !== true;
    if (opener !== null && !isDown && !this.isConnected(leader, opener)) return;
    if (isOwnAttempt) this.countRound(attempt);
    this.close(election, leader, event, us);
  }

  private close(election: ElectionRecord, winner: NodeId, event: number, us: Micros): void {
    election.endEvent = event;
    election.endUs = us;
    election.winner = winner;
    election.electedUs = Math.max(election.startUs, this.openSelfBeliefs.get(winner)?.fromUs ?? us);
  }

  /**
   * A node may suspect its leader and then follow it again with no change of leadership. That also
   * ends the election, with the old leader as the winner. If that node has crashed, the election
   * ends once every live node follows the leader.
   */
  private closeIfReturned(event: number, us: Micros): void {
    const election = this.getOpenElection();
    const opener = election?.opener ?? null;
    if (election === null || opener === null) return;
    const isUp = (id: NodeId): boolean => this.known.get(id)?.up === true;
    const waiting =
      isUp(opener) || this.followsOnlyOpener ? [opener] : this.candidates.filter(isUp);
    const leader = this.known.get(waiting[0] ?? opener)?.leader ?? null;
    if (leader === null || leader === opener || !this.openPeriods.has(leader)) return;
    if (
      waiting.every((id) => this.known.get(id)?.leader === leader && this.isConnected(leader, id))
    )
      this.close(election, leader, event, us);
  }

  private onLeadershipEnded(leader: NodeId, event: number, us: Micros): void {
    const period = this.openPeriods.get(leader);
    if (period === undefined) return;
    period.toEvent = event;
    period.toUs = us;
    this.openPeriods.delete(leader);
    this.losses.push({ node: null, leader });
  }

  private onCrash(node: NodeId, us: Micros): void {
    this.endSelfBelief(node, us);
    this.openAttempts.delete(node);
    const crash = (): unknown => this.known.set(node, { up: false, leader: null });
    // In a topology, the crashed node may have been on the only path to the leader.
    if (this.topology && !this.openPeriods.has(node)) this.changeNetwork(crash);
    else crash();
  }

  /** True if the link, or in a topology a path, between the two nodes is up in both directions. */
  private isConnected(a: NodeId, b: NodeId): boolean {
    const { topology, known, cuts } = this;
    if (topology)
      return findReachableNodes(topology, a, (id) => known.get(id)?.up === true, cuts).has(b);
    return !this.cuts.has(`${a}>${b}`) && !this.cuts.has(`${b}>${a}`);
  }

  /** Records a loss for each live node that the change cuts off from its established leader. */
  private changeNetwork(change: () => void): void {
    const canReachLeader = (id: NodeId): boolean => {
      const { up, leader } = this.known.get(id) as CandidateStatus;
      return up && leader !== null && leader !== id && this.isConnected(id, leader);
    };
    const before = this.candidates.filter(canReachLeader);
    change();
    for (const node of before) {
      const leader = this.known.get(node)?.leader ?? null;
      if (leader !== null && this.openPeriods.has(leader) && !canReachLeader(node)) {
        this.losses.push({ node, leader, isCutOff: true });
      }
    }
  }

  private getOpenElection(): ElectionRecord | null {
    const last = this.elections.at(-1);
    return last === undefined || last.endEvent !== null ? null : last;
  }

  /** True if every node that lost this leader can reach an established leader. */
  private isLossCovered({ node, leader }: LeaderLoss): boolean {
    if (node !== null) return this.hasReachableLeader(node, leader);
    if (this.openPeriods.size === 0) return false;
    const affected = this.candidates.filter((id) => {
      const { up, leader: believed } = this.known.get(id) as CandidateStatus;
      return up && (id === leader || believed === leader);
    });
    return affected.every((id) => this.hasReachableLeader(id, leader));
  }

  /**
   * True if the node is down, or can reach an established leader. The leader `lost` counts only if
   * the node still follows it.
   */
  private hasReachableLeader(node: NodeId, lost: NodeId): boolean {
    if (this.known.get(node)?.up !== true) return true;
    const believed = this.known.get(node)?.leader ?? null;
    for (const seated of this.openPeriods.keys()) {
      if (seated !== lost && this.isConnected(seated, node)) return true;
      if (seated === believed && this.isConnected(seated, node)) return true;
    }
    return false;
  }

  private open(startEvent: number, startUs: Micros, opener: NodeId | null): void {
    this.rounds.clear();
    this.hadOutage = false;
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
