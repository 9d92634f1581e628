/**
 * Records each node's status over time for the timeline (leader, candidate, down, paused), and the
 * attempts (terms or ballots) that it started or accepted. The history grows with the run's facts.
 * A fork needs a new history.
 */
import type { Attempt, Fact, NodeId, Micros } from '../../engine/protocol';
import type { RunView } from '../../session/types';

/**
 * `leads` is an established leader, `claims` believes it leads without meeting the leadership rule,
 * and `stands` is a candidate.
 */
export type Standing = 'leads' | 'claims' | 'stands' | 'plain' | 'down';

export interface Span {
  readonly fromUs: Micros;
  readonly look: Standing;
  readonly paused: boolean;
}

/** The time at which a node moved to a new attempt. */
export interface Try {
  readonly us: Micros;
  readonly attempt: Attempt;
}

interface Stand {
  up: boolean;
  paused: boolean;
  role: string;
  belief: NodeId | null;
  seats: number;
  readonly spans: Span[];
  readonly tries: Try[];
}

/** Counts the items at or before `us` in a list that is sorted by time. */
function until<T>(list: readonly T[], us: Micros, usOf: (one: T) => Micros): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (usOf(list[middle] as T) <= us) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class TimelineSpans {
  private readonly stands = new Map<NodeId, Stand>();
  private facts = 0;

  constructor(private readonly run: RunView) {
    for (const id of run.world.ids) {
      const spans: Span[] = [{ fromUs: 0, look: 'plain', paused: false }];
      const stand = { up: true, paused: false, role: '', belief: null, seats: 0, spans, tries: [] };
      this.stands.set(id, stand);
    }
  }

  /** Processes the facts that the run has added since the last call. */
  extend(): void {
    const { facts } = this.run;
    for (; this.facts < facts.length; this.facts++) this.take(facts[this.facts] as Fact);
  }

  /** Visits a node's spans that overlap [fromUs, toUs]. The node's final span ends at `endUs`. */
  visit(
    node: NodeId,
    fromUs: Micros,
    toUs: Micros,
    endUs: Micros,
    see: (span: Span, toUs: Micros) => void,
  ): void {
    const spans = this.stands.get(node)?.spans ?? [];
    const first = Math.max(0, until(spans, fromUs, (span) => span.fromUs) - 1);
    for (let at = first; at < spans.length; at++) {
      const span = spans[at] as Span;
      if (span.fromUs > toUs) break;
      see(span, spans[at + 1]?.fromUs ?? endUs);
    }
  }

  /** Returns a node's status span at the given time. */
  at(node: NodeId, us: Micros): Span {
    const spans = this.stands.get(node)?.spans ?? [];
    return spans[Math.max(0, until(spans, us, (span) => span.fromUs) - 1)] as Span;
  }

  /** Returns a node's attempt changes in [fromUs, toUs], plus the last one before that range. */
  tries(node: NodeId, fromUs: Micros, toUs: Micros): readonly Try[] {
    const tries = this.stands.get(node)?.tries ?? [];
    const first = Math.max(0, until(tries, fromUs, (one) => one.us) - 1);
    return tries.slice(
      first,
      until(tries, toUs, (one) => one.us),
    );
  }

  private take(fact: Fact): void {
    if (!('node' in fact)) return;
    const stand = this.stands.get(fact.node);
    if (stand === undefined) return;
    switch (fact.fact) {
      case 'role':
        stand.role = fact.role;
        break;
      case 'belief':
        stand.belief = fact.leader;
        if (fact.attempt !== null) this.attempt(stand, fact.us, fact.attempt);
        break;
      case 'attempt':
        this.attempt(stand, fact.us, fact.key);
        return;
      case 'crashed':
        Object.assign(stand, { up: false, paused: false, role: '', belief: null });
        break;
      case 'up':
        Object.assign(stand, { up: true, role: '' });
        break;
      case 'paused':
      case 'resumed':
        stand.paused = fact.fact === 'paused';
        break;
      case 'seated':
        stand.seats += 1;
        break;
      case 'unseated':
        stand.seats -= 1;
        break;
      default:
        return;
    }
    this.look(stand, fact.node, fact.us);
  }

  private attempt(stand: Stand, us: Micros, attempt: Attempt): void {
    if (stand.tries.at(-1)?.attempt === attempt) return;
    if (stand.tries.at(-1)?.us === us) stand.tries.pop();
    stand.tries.push({ us, attempt });
  }

  private look(stand: Stand, node: NodeId, us: Micros): void {
    const glyph = this.run.algorithm.face.roles[stand.role]?.glyph;
    let look: Standing = 'plain';
    if (!stand.up) look = 'down';
    else if (stand.seats > 0) look = 'leads';
    else if (stand.belief === node || glyph === 'crown') look = 'claims';
    else if (glyph === 'hand' || glyph === 'electing') look = 'stands';
    const { spans, paused } = stand;
    if (spans.at(-1)?.fromUs === us && spans.length > 1) spans.pop();
    const last = spans.at(-1);
    if (last?.look === look && last.paused === paused) return;
    if (last?.fromUs === us) spans.pop();
    spans.push({ fromUs: us, look, paused });
  }
}
