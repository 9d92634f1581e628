/**
 * Traces through messages which nodes could have learned of a new leader. A caption may say "has
 * not seen term 2" only if no message could have told the node.
 */
import type { Attempt, NodeId } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import type { SelfDeclaredLeader } from '../runHistoryIndex';
import { listEventSends } from '../steps/traffic';

/**
 * Tracks which nodes could have learned that a node claims to be the leader. If the algorithm has
 * term or ballot numbers, it tracks the spread of that number.
 */
class ClaimPropagation {
  /** For each node, the first event in which it could have learned of the claim. */
  private readonly heard = new Map<NodeId, number>();
  /** For each node, the first event in which the self-declared leader sent it a message. */
  private readonly firstSends = new Map<NodeId, number>();
  private scanned: number;
  private facts = 0;

  constructor(
    private readonly run: RunView,
    private readonly claim: SelfDeclaredLeader,
    /** The term or ballot number being traced, or null if the algorithm has no such numbers. */
    private readonly attempt: Attempt | null,
  ) {
    this.scanned = attempt === null ? claim.since : this.findAttemptStart(attempt);
  }

  /**
   * Returns the event that started this term or ballot. If there is none, returns the event in
   * which the node claimed leadership.
   */
  private findAttemptStart(attempt: Attempt): number {
    const fact = this.run.facts.find((one) => one.fact === 'attempt' && one.key === attempt);
    return Math.min(fact?.event ?? this.claim.since, this.claim.since);
  }

  /**
   * Returns true if a message that the node handled in the first `events` events could have
   * informed it of the claim.
   */
  canKnow(node: NodeId, events: number): boolean {
    this.extend();
    return (this.heard.get(node) ?? Infinity) < events;
  }

  /** Returns true if the claimant has sent the node any message since making the claim. */
  hasSentTo(node: NodeId, events: number): boolean {
    this.extend();
    return (this.firstSends.get(node) ?? Infinity) < events;
  }

  private extend(): void {
    const { trace } = this.run;
    for (; this.scanned < trace.length; this.scanned++) {
      this.seed(this.scanned);
      if (trace.kind(this.scanned) === 'deliver') this.deliver(this.scanned);
      this.recordSends(this.scanned);
    }
  }

  /**
   * Marks the nodes that need no message to know of the term or ballot: the self-declared leader,
   * and any node that starts the same one.
   */
  private seed(event: number): void {
    const { facts } = this.run;
    for (; this.facts < facts.length; this.facts++) {
      const fact = facts[this.facts];
      if (fact === undefined || fact.event > event) break;
      if (fact.fact === 'attempt' && fact.key === this.attempt)
        this.markInformed(fact.node, fact.event);
    }
    if (event === this.claim.since) this.markInformed(this.claim.node, event);
  }

  private deliver(event: number): void {
    const index = this.run.trace.messageOf(event);
    if (index < 0) return;
    const { from, to, sentBy } = this.run.trace.sent(index);
    if ((this.heard.get(from) ?? Infinity) <= sentBy) this.markInformed(to, event);
  }

  private recordSends(event: number): void {
    if (event < this.claim.since || this.run.trace.event(event).actor !== this.claim.node) return;
    for (const { to } of listEventSends(this.run, event))
      if (!this.firstSends.has(to)) this.firstSends.set(to, event);
  }

  private markInformed(node: NodeId, event: number): void {
    if (!this.heard.has(node)) this.heard.set(node, event);
  }
}

interface PropagationCache {
  readonly revision: number;
  readonly claims: Map<string, ClaimPropagation>;
}

/**
 * The number of leadership claims to keep cached. Older ones are evicted and traced again on
 * demand.
 */
const MAX_CACHED_CLAIMS = 8;
const caches = new WeakMap<RunView, PropagationCache>();

/**
 * Returns the tracker for how far a claim has spread. Cheap if the run has not grown since the last
 * call.
 */
export function getLeaderClaimPropagation(
  run: RunView,
  claim: SelfDeclaredLeader,
  isNumbered: boolean,
): ClaimPropagation {
  let cache = caches.get(run);
  if (cache === undefined || cache.revision !== run.revision) {
    cache = { revision: run.revision, claims: new Map() };
    caches.set(run, cache);
  }
  const key = `${claim.node}@${claim.since}`;
  let found = cache.claims.get(key);
  if (found === undefined) {
    found = new ClaimPropagation(run, claim, isNumbered ? claim.attempt : null);
    const [oldest] = cache.claims.keys();
    if (cache.claims.size >= MAX_CACHED_CLAIMS && oldest !== undefined) cache.claims.delete(oldest);
    cache.claims.set(key, found);
  }
  return found;
}
