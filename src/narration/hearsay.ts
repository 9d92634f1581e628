/**
 * Traces from message to message which nodes could have learned of a leadership claim, so that a
 * caption says "has not seen term 2" only if no message the node handled could have carried that
 * information. Node beliefs are not consulted.
 */
import type { Attempt, NodeId } from '../engine/protocol';
import type { RunView } from '../session/types';
import type { Believer } from './chronicle';

/**
 * Tracks how one claim spreads: its attempt number, or the claim itself if attempts are not
 * numbered.
 */
class Hearsay {
  /** For each node, the first event in which it could have learned of the claim. */
  private readonly heard = new Map<NodeId, number>();
  /**
   * For each node, the event in which the claimant first sent it a message after making the claim.
   */
  private readonly told = new Map<NodeId, number>();
  private scanned: number;
  private facts = 0;

  constructor(
    private readonly run: RunView,
    private readonly claim: Believer,
    /** The attempt number that spreads with the claim, or null if only the claim itself spreads. */
    private readonly attempt: Attempt | null,
  ) {
    this.scanned = attempt === null ? claim.since : this.opening(attempt);
  }

  /**
   * Returns the event that first started the attempt, or the event of the claim if no node started
   * it.
   */
  private opening(attempt: Attempt): number {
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
  hasTold(node: NodeId, events: number): boolean {
    this.extend();
    return (this.told.get(node) ?? Infinity) < events;
  }

  private extend(): void {
    const { trace } = this.run;
    for (; this.scanned < trace.length; this.scanned++) {
      this.seed(this.scanned);
      if (trace.kind(this.scanned) === 'deliver') this.deliver(this.scanned);
      this.tell(this.scanned);
    }
  }

  /**
   * The claimant and any node that starts the same attempt know of it without receiving a message.
   */
  private seed(event: number): void {
    const { facts } = this.run;
    for (; this.facts < facts.length; this.facts++) {
      const fact = facts[this.facts];
      if (fact === undefined || fact.event > event) break;
      if (fact.fact === 'attempt' && fact.key === this.attempt) this.know(fact.node, fact.event);
    }
    if (event === this.claim.since) this.know(this.claim.node, event);
  }

  private deliver(event: number): void {
    const index = this.run.trace.messageOf(event);
    if (index < 0) return;
    const { from, to, sentBy } = this.run.trace.sent(index);
    if ((this.heard.get(from) ?? Infinity) <= sentBy) this.know(to, event);
  }

  private tell(event: number): void {
    const { trace } = this.run;
    if (event < this.claim.since) return;
    const { actor, sends } = trace.event(event);
    if (actor !== this.claim.node) return;
    for (let index = sends[0]; index < sends[1]; index++) {
      const { to } = trace.sent(index);
      if (!this.told.has(to)) this.told.set(to, event);
    }
  }

  private know(node: NodeId, event: number): void {
    if (!this.heard.has(node)) this.heard.set(node, event);
  }
}

interface Kept {
  readonly revision: number;
  readonly claims: Map<string, Hearsay>;
}

/** Older claims are evicted from the cache and traced again on demand. */
const CLAIMS_MAX = 8;
const kept = new WeakMap<RunView, Kept>();

/**
 * Returns the tracker for how far a claim has spread. Cheap if the run has not grown since the last
 * call.
 */
export function hearsayOf(run: RunView, claim: Believer, isNumbered: boolean): Hearsay {
  let all = kept.get(run);
  if (all === undefined || all.revision !== run.revision) {
    all = { revision: run.revision, claims: new Map() };
    kept.set(run, all);
  }
  const key = `${claim.node}@${claim.since}`;
  let found = all.claims.get(key);
  if (found === undefined) {
    found = new Hearsay(run, claim, isNumbered ? claim.attempt : null);
    const [oldest] = all.claims.keys();
    if (all.claims.size >= CLAIMS_MAX && oldest !== undefined) all.claims.delete(oldest);
    all.claims.set(key, found);
  }
  return found;
}
