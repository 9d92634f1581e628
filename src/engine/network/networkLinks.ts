/**
 * The network links between all actors: their settings, send counts, cuts and message blocks. A
 * directed link is numbered `from * n + to` by actor index. Cuts and blocks take effect at delivery
 * time.
 */
import { hasEdge } from '../../lib/graphs/graphSearch';
import type { NetworkLinkSpec, RunSpec } from '../types/runSpec';
import type { BlockedMessages, LinkName, NodeId, Micros, Topology } from '../protocol';

/** The nodes at one end of a link, as indices. Null matches any node. */
type Endpoints = readonly number[] | null;

/** A filter that drops the given message types between the given actors at delivery time. */
export interface MessageDropFilter {
  readonly types: readonly string[];
  readonly from: Endpoints;
  readonly to: Endpoints;
}

export interface NetworkLinksState {
  readonly counts: readonly number[];
  readonly lastDue: readonly Micros[];
  readonly cuts: Uint8Array;
  readonly broken: Uint8Array;
  readonly blocks: readonly MessageDropFilter[];
  readonly rules: readonly NetworkLinkSpec[];
}

export class NetworkLinks {
  readonly topology: Topology | null;
  /**
   * Settings by directed link. The array is replaced rather than mutated, so snapshots can share
   * it.
   */
  private rules: readonly NetworkLinkSpec[];
  /** The number of messages sent on each link so far. */
  private counts: number[];
  /**
   * The latest scheduled arrival time on each link. On a FIFO link, a new message may not arrive
   * earlier.
   */
  private lastDue: Micros[];
  private cuts: Uint8Array;
  /**
   * One flag per directed link. It is 1 if the connection broke and the receiver has not been told
   * of a new one yet.
   */
  private broken: Uint8Array;
  private blocks: readonly MessageDropFilter[] = [];
  private readonly isCandidate: readonly boolean[];
  private cached: readonly (readonly NodeId[])[] | null = null;

  constructor(
    private readonly ids: readonly NodeId[],
    spec: RunSpec,
  ) {
    const n = ids.length;
    this.topology = spec.topology;
    this.rules =
      spec.links.size === 0
        ? new Array<NetworkLinkSpec>(n * n).fill(spec.link)
        : ids.flatMap((from) => ids.map((to) => spec.links.get(`${from}>${to}`) ?? spec.link));
    this.counts = new Array<number>(n * n).fill(0);
    this.lastDue = new Array<Micros>(n * n).fill(0);
    this.cuts = new Uint8Array(n * n);
    this.broken = new Uint8Array(n * n);
    this.isCandidate = spec.actors.map(({ candidate }) => candidate);
  }

  rulesOf(link: number): NetworkLinkSpec {
    return this.rules[link] as NetworkLinkSpec;
  }

  /** Changes the settings of the given directed links, or of all links if `links` is null. */
  setRules(links: readonly number[] | null, change: Partial<NetworkLinkSpec>): void {
    this.rules = this.rules.map((rules, link) =>
      links === null || links.includes(link) ? { ...rules, ...change } : rules,
    );
  }

  /** Counts a message sent on the link and returns its sequence number, starting at 1. */
  nextNumber(link: number): number {
    const number = (this.counts[link] as number) + 1;
    this.counts[link] = number;
    return number;
  }

  /** Returns the arrival time on a FIFO link: `us`, or later if needed to preserve order. */
  inOrder(link: number, us: Micros): Micros {
    const last = this.lastDue[link] as number;
    const due = us < last ? last : us;
    this.lastDue[link] = due;
    return due;
  }

  /** Records an arrival time on an unordered link, in case the link is later switched to FIFO. */
  noteDue(link: number, us: Micros): Micros {
    if (us > (this.lastDue[link] as number)) this.lastDue[link] = us;
    return us;
  }

  hasEdge(from: number, to: number): boolean {
    return hasEdge(this.topology, this.ids[from] as NodeId, this.ids[to] as NodeId);
  }

  isCut(from: number, to: number): boolean {
    return this.cuts[from * this.ids.length + to] === 1;
  }

  isBlocked(from: number, to: number, type: string): boolean {
    if (this.blocks.length === 0) return false;
    return this.blocks.some(
      (block) =>
        block.types.includes(type) &&
        (block.from === null || block.from.includes(from)) &&
        (block.to === null || block.to.includes(to)),
    );
  }

  /** Marks the connection between two actors as broken, after a lost message or a crash. */
  breakConnection(a: number, b: number): void {
    const n = this.ids.length;
    this.broken[a * n + b] = 1;
    this.broken[b * n + a] = 1;
  }

  /** Marks all connections of an actor as broken. */
  breakAll(actor: number): void {
    for (let other = 0; other < this.ids.length; other++) this.breakConnection(actor, other);
  }

  /**
   * True if the arriving message is the first on a new connection. Clears the flag, so it is true
   * once per connection.
   */
  isNewConnection(from: number, to: number): boolean {
    const link = from * this.ids.length + to;
    const isNew = this.broken[link] === 1;
    this.broken[link] = 0;
    return isNew;
  }

  /** A missing edge is never cut, so that it cannot be mistaken for a fault. */
  setCut(from: number, to: number, cut: boolean): void {
    if (!this.hasEdge(from, to)) return;
    this.cuts[from * this.ids.length + to] = cut ? 1 : 0;
    this.cached = null;
  }

  /**
   * Partitions the network. `groupOf` gives the side that each node is on, or null for a node that
   * can reach every side. Links within a side are restored.
   */
  partition(groupOf: readonly (number | null)[]): void {
    const n = this.ids.length;
    for (let from = 0; from < n; from++) {
      for (let to = 0; to < n; to++) {
        const [a, b] = [groupOf[from], groupOf[to]];
        this.setCut(from, to, a !== b && a !== null && b !== null);
      }
    }
  }

  /** Restores every link and removes all message blocks. */
  heal(): void {
    this.cuts.fill(0);
    this.blocks = [];
    this.cached = null;
  }

  addBlock(block: MessageDropFilter): void {
    this.blocks = [...this.blocks, block];
  }

  /**
   * Unblocks the given message types between the given endpoints. Returns false if none of them was
   * blocked.
   */
  removeBlocks(lifted: MessageDropFilter): boolean {
    const kept = this.blocks.map((block) => this.subtractBlock(block, lifted));
    const isLifted = kept.some((rest) => rest !== null);
    this.blocks = this.blocks.flatMap((block, index) => kept[index] ?? [block]);
    return isLifted;
  }

  /**
   * Returns the parts of the message filter `block` that `lifted` does not cover. Returns null if
   * the two filters do not overlap.
   */
  private subtractBlock(
    block: MessageDropFilter,
    lifted: MessageDropFilter,
  ): readonly MessageDropFilter[] | null {
    const types = block.types.filter((type) => lifted.types.includes(type));
    const from = this.intersect(block.from, lifted.from);
    const to = this.intersect(block.to, lifted.to);
    if (types.length === 0 || from?.length === 0 || to?.length === 0) return null;
    const others = block.types.filter((type) => !types.includes(type));
    return [
      { ...block, types: others },
      { ...block, types, from: this.subtract(block.from, from) },
      { types, from, to: this.subtract(block.to, to) },
    ].filter((rest) => rest.types.length > 0 && rest.from?.length !== 0 && rest.to?.length !== 0);
  }

  /** Returns the actors in both sets. Null stands for all actors. */
  private intersect(a: Endpoints, b: Endpoints): Endpoints {
    if (a === null || b === null) return a ?? b;
    return a.filter((actor) => b.includes(actor));
  }

  /** Returns the actors in `of` that are not in `others`. */
  private subtract(of: Endpoints, others: Endpoints): readonly number[] {
    if (others === null) return [];
    return (of ?? [...this.ids.keys()]).filter((actor) => !others.includes(actor));
  }

  /**
   * Returns the sides of the current network partition: sets of candidates connected by two-way
   * links, with the other nodes that they can reach. A non-candidate can appear in several sets
   * without merging them.
   */
  groups(): readonly (readonly NodeId[])[] {
    if (this.cached !== null) return this.cached;
    const all = [...this.ids.keys()];
    const groups = this.findComponents(all.filter((index) => this.isCandidate[index] === true));
    const others = all.filter((index) => this.isCandidate[index] !== true);
    const apart = others.filter((other) => !groups.some((group) => this.reaches(group, other)));
    for (const group of groups) {
      for (const other of others) if (this.reaches(group, other)) group.push(other);
    }
    for (const set of this.findComponents(apart)) {
      const near = groups.filter((group) => set.some((index) => this.reaches(group, index)));
      for (const group of near) group.push(...set);
      if (near.length === 0) groups.push(set);
    }
    this.cached = groups.map((group) =>
      group.sort((a, b) => a - b).map((index) => this.ids[index]!),
    );
    return this.cached;
  }

  /** Returns the connected components of the given actors, using only two-way links among them. */
  private findComponents(among: readonly number[]): number[][] {
    const left = new Set(among);
    const sets: number[][] = [];
    for (const start of among) {
      if (!left.delete(start)) continue;
      const set = [start];
      // Breadth-first search: the array grows during iteration.
      for (const a of set) {
        for (const b of left) if (this.isLinked(a, b) && left.delete(b)) set.push(b);
      }
      sets.push(set);
    }
    return sets;
  }

  private isLinked(a: number, b: number): boolean {
    return !this.isCut(a, b) && !this.isCut(b, a) && (a === b || this.hasEdge(a, b));
  }

  private reaches(group: readonly number[], index: number): boolean {
    return group.some((member) => this.isLinked(member, index));
  }

  /** Returns the names of all directed links that are cut. */
  getCutLinkNames(): ReadonlySet<LinkName> {
    const names = new Set<LinkName>();
    this.cuts.forEach((cut, link) => {
      if (cut === 1) names.add(this.nameOf(link));
    });
    return names;
  }

  nameOf(link: number): LinkName {
    const n = this.ids.length;
    return `${this.ids[Math.floor(link / n)] ?? ''}>${this.ids[link % n] ?? ''}`;
  }

  /** Returns the filters that currently drop messages, with node IDs instead of indices. */
  blocked(): readonly BlockedMessages[] {
    const names = (indices: readonly number[] | null): readonly NodeId[] | null =>
      indices?.map((index) => this.ids[index] as NodeId) ?? null;
    return this.blocks.map(({ types, from, to }) => ({ types, from: names(from), to: names(to) }));
  }

  save(): NetworkLinksState {
    return {
      counts: this.counts.slice(),
      lastDue: this.lastDue.slice(),
      cuts: this.cuts.slice(),
      broken: this.broken.slice(),
      blocks: this.blocks,
      rules: this.rules,
    };
  }

  load(state: NetworkLinksState): void {
    this.counts = state.counts.slice();
    this.lastDue = state.lastDue.slice();
    this.cuts = state.cuts.slice();
    this.broken = state.broken.slice();
    this.blocks = state.blocks;
    this.rules = state.rules;
    this.cached = null;
  }
}
