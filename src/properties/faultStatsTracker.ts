/**
 * Tracks what actually happened to delays, links, nodes, clocks and disks in a run, from observed
 * events rather than settings. Verdicts use these statistics to decide whether assumptions held.
 */
import type { Fact, NodeId, Step, Micros } from '../engine/protocol';
import type { CommandAction } from '../scenario/types';
import type { FaultStats } from './types';

/** The part of the packed trace that the tracker reads. */
export interface SentMessageLookup {
  sentUsOf(sent: number): Micros;
  fateOf(sent: number): string;
  isCopy(sent: number): boolean;
  linkOf(sent: number): number;
}

/** Commands that do not count as faults. */
const NON_FAULT_COMMANDS: readonly CommandAction['do'][] = ['request'];

/** True if the command tells a node to skip a safety measure. */
function isCareless(command: CommandAction): boolean {
  if (command.do !== 'act' || typeof command.args !== 'object' || command.args === null)
    return false;
  return 'careless' in command.args && command.args.careless === true;
}

type MutableFaultStats = { -readonly [K in keyof FaultStats]: FaultStats[K] };

interface FaultStatsMark {
  readonly stats: MutableFaultStats;
  /**
   * The last message delivered on each link, as alternating link and message indices. A typed array
   * keeps snapshots small.
   */
  readonly lastOnLink: Int32Array;
  readonly pausedSince: readonly (readonly [NodeId, Micros])[];
  readonly forced: readonly NodeId[];
}

/** A stuck disk is tracked as a pause, under this key. */
const getStuckDiskKey = (node: NodeId): string => `disk of ${node}`;

export class FaultStatsTracker {
  private stats: MutableFaultStats;
  /**
   * The index of the newest message delivered on each link. An older message delivered after it
   * counts as reordered.
   */
  private lastOnLink = new Map<number, number>();
  private pausedSince = new Map<NodeId, Micros>();
  /**
   * Nodes whose timer a `timeout` command is about to fire. These timers are counted separately
   * from other manually scheduled events.
   */
  private forced = new Set<NodeId>();

  constructor(clockPpm: readonly number[]) {
    this.stats = {
      delayUsMax: 0,
      lost: 0,
      duplicated: 0,
      cut: 0,
      blocked: 0,
      crashes: 0,
      restarts: 0,
      pauseUsMax: 0,
      partitions: 0,
      cutNow: false,
      reordered: 0,
      slowestPpm: 1_000_000 + Math.min(0, ...clockPpm),
      fastestPpm: 1_000_000 + Math.max(0, ...clockPpm),
      jumpUsMax: 0,
      wiped: 0,
      careless: 0,
      timersForced: 0,
      byHand: 0,
      lastFaultUs: null,
      writeUsMax: 0,
    };
  }

  /**
   * Returns the fault statistics at time `us`, including any pause or message delay still in
   * progress. `oldestUs` is the send time of the oldest message in flight, or null if there is
   * none.
   */
  at(us: Micros, oldestUs: Micros | null = null): FaultStats {
    let { pauseUsMax, delayUsMax } = this.stats;
    for (const since of this.pausedSince.values()) pauseUsMax = Math.max(pauseUsMax, us - since);
    if (oldestUs !== null) delayUsMax = Math.max(delayUsMax, us - oldestUs);
    return { ...this.stats, pauseUsMax, delayUsMax };
  }

  /** Records one step and the facts that it emitted. */
  see(step: Step, facts: readonly Fact[], sends: SentMessageLookup): void {
    const { event } = step;
    if (event.kind === 'deliver') this.recordDelivery(event.message, event.us, sends);
    if (event.kind === 'drop') this.recordDrop(event.message, sends);
    if (step.byHand && event.kind !== 'arrive') this.recordManualEvent(step);
    for (const effect of step.effects) {
      if (effect.do === 'persist') {
        this.stats.writeUsMax = Math.max(this.stats.writeUsMax, effect.writeUs);
      }
      if (effect.do === 'send' && effect.sent >= 0 && sends.isCopy(effect.sent)) {
        this.stats.duplicated += 1;
      }
    }
    for (const fact of facts) this.recordFact(fact, step);
  }

  /** Records an event whose timing was decided by the user or by the release of a hold. */
  private recordManualEvent({ event, node }: Step): void {
    this.stats.lastFaultUs = event.us;
    if (event.kind === 'timer' && node !== null && this.forced.delete(node)) return;
    this.stats.byHand += 1;
  }

  private recordDelivery(sent: number | null, us: Micros, sends: SentMessageLookup): void {
    if (sent === null || sent < 0) return;
    this.stats.delayUsMax = Math.max(this.stats.delayUsMax, us - sends.sentUsOf(sent));
    const link = sends.linkOf(sent);
    const last = this.lastOnLink.get(link) ?? -1;
    if (sent < last) this.stats.reordered += 1;
    else this.lastOnLink.set(link, sent);
  }

  private recordDrop(sent: number | null, sends: SentMessageLookup): void {
    if (sent === null || sent < 0) return;
    const fate = sends.fateOf(sent);
    if (fate === 'lost') this.stats.lost += 1;
    if (fate === 'cut') this.stats.cut += 1;
    if (fate === 'blocked') this.stats.blocked += 1;
  }

  private recordFact(fact: Fact, step: Step): void {
    const { stats } = this;
    switch (fact.fact) {
      case 'crashed':
        stats.crashes += 1;
        this.forced.delete(fact.node);
        this.endPause(fact.node, fact.us);
        break;
      case 'up':
        stats.restarts += 1;
        break;
      case 'paused':
        this.pausedSince.set(fact.node, fact.us);
        break;
      case 'resumed':
        this.endPause(fact.node, fact.us);
        break;
      case 'clock':
        stats.slowestPpm = Math.min(stats.slowestPpm, 1_000_000 + fact.ppm);
        stats.fastestPpm = Math.max(stats.fastestPpm, 1_000_000 + fact.ppm);
        if (fact.readsWall) stats.jumpUsMax = Math.max(stats.jumpUsMax, Math.abs(fact.jumpUs));
        break;
      case 'disk':
        // A node that must write to a stuck disk blocks, as if it were paused.
        if (!fact.stuck) this.endPause(getStuckDiskKey(fact.node), fact.us);
        else if (!this.pausedSince.has(getStuckDiskKey(fact.node))) {
          this.pausedSince.set(getStuckDiskKey(fact.node), fact.us);
        }
        break;
      case 'wiped':
        stats.wiped += 1;
        break;
      case 'links': {
        const { ids, linked } = step.world;
        stats.cutNow = ids.some((a) => ids.some((b) => !linked(a, b)));
        if (stats.cutNow) stats.partitions += 1;
        break;
      }
      case 'command': {
        if (fact.effect === 'missed') break;
        const { do: command } = fact.deed;
        if (command === 'timeout') {
          stats.timersForced += 1;
          for (const node of fact.targets) this.forced.add(node);
        }
        if (isCareless(fact.deed)) stats.careless += 1;
        if (!NON_FAULT_COMMANDS.includes(command)) stats.lastFaultUs = fact.us;
        break;
      }
      default:
        break;
    }
  }

  private endPause(node: NodeId, us: Micros): void {
    const since = this.pausedSince.get(node);
    if (since === undefined) return;
    this.stats.pauseUsMax = Math.max(this.stats.pauseUsMax, us - since);
    this.stats.lastFaultUs = us;
    this.pausedSince.delete(node);
  }

  mark(): FaultStatsMark {
    const lastOnLink = new Int32Array(2 * this.lastOnLink.size);
    let at = 0;
    for (const [link, sent] of this.lastOnLink) {
      lastOnLink[at++] = link;
      lastOnLink[at++] = sent;
    }
    return {
      stats: { ...this.stats },
      lastOnLink,
      pausedSince: [...this.pausedSince],
      forced: [...this.forced],
    };
  }

  rewind(mark: FaultStatsMark): void {
    this.stats = { ...mark.stats };
    this.lastOnLink = new Map();
    for (let at = 0; at < mark.lastOnLink.length; at += 2) {
      this.lastOnLink.set(mark.lastOnLink[at] as number, mark.lastOnLink[at + 1] as number);
    }
    this.pausedSince = new Map(mark.pausedSince);
    this.forced = new Set(mark.forced);
  }
}
