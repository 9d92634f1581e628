/**
 * Records each node's status (leader, candidate, down or paused) and its term or ballot over time,
 * for the timeline.
 */
import type { Attempt, Fact, NodeId, Micros } from '../../engine/protocol';
import { hasPrimary } from '../../measure/clusterStatus';
import type { RunView } from '../../session/types';

/**
 * A node's status on the timeline. `leads` is an established leader, `claims` only believes that it
 * leads, and `stands` is a candidate.
 */
export type TimelineNodeStatus = 'leads' | 'claims' | 'stands' | 'plain' | 'down';

export interface NodeStatusSpan {
  readonly fromUs: Micros;
  readonly look: TimelineNodeStatus;
  readonly paused: boolean;
}

/** The time at which a node moved to a new term, ballot or epoch. */
export interface NodeTermChange {
  readonly us: Micros;
  readonly attempt: Attempt;
}

interface NodeRecord {
  up: boolean;
  paused: boolean;
  role: string;
  belief: NodeId | null;
  leaderships: number;
  readonly spans: NodeStatusSpan[];
  readonly tries: NodeTermChange[];
}

export function getNodeStatus(
  run: RunView,
  node: NodeId,
  { up, role, belief, leaderships }: Pick<NodeRecord, 'up' | 'role' | 'belief' | 'leaderships'>,
): TimelineNodeStatus {
  const glyph = run.algorithm.presentation.roles[role]?.glyph;
  if (!up) return 'down';
  // A lock's holder leads, and the master that grants the lock is only a server.
  if (glyph === 'keeps') return 'plain';
  if (leaderships > 0 || (glyph === 'crown' && hasPrimary(run))) return 'leads';
  if (belief === node || glyph === 'crown') return 'claims';
  return glyph === 'hand' || glyph === 'electing' ? 'stands' : 'plain';
}

/** Counts the items at or before `us` in a list that is sorted by time. */
function countUntil<T>(list: readonly T[], us: Micros, getTime: (one: T) => Micros): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (getTime(list[middle] as T) <= us) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class NodeStatusHistory {
  private readonly records = new Map<NodeId, NodeRecord>();

  constructor(private readonly run: RunView) {
    for (const id of run.world.ids) {
      const spans: NodeStatusSpan[] = [{ fromUs: 0, look: 'plain', paused: false }];
      const record = {
        up: true,
        paused: false,
        role: '',
        belief: null,
        leaderships: 0,
        spans,
        tries: [],
      };
      this.records.set(id, record);
    }
    for (const fact of run.facts) this.applyFact(fact);
  }

  /**
   * Visits each period of constant status that a node had within [fromUs, toUs]. The last period
   * ends at `endUs`.
   */
  visit(
    node: NodeId,
    fromUs: Micros,
    toUs: Micros,
    endUs: Micros,
    callback: (span: NodeStatusSpan, toUs: Micros) => void,
  ): void {
    const spans = this.records.get(node)?.spans ?? [];
    const first = Math.max(0, countUntil(spans, fromUs, (span) => span.fromUs) - 1);
    for (let at = first; at < spans.length; at++) {
      const span = spans[at] as NodeStatusSpan;
      if (span.fromUs > toUs) break;
      callback(span, spans[at + 1]?.fromUs ?? endUs);
    }
  }

  /** Returns a node's status span at the given time. */
  at(node: NodeId, us: Micros): NodeStatusSpan {
    const spans = this.records.get(node)?.spans ?? [];
    return spans[Math.max(0, countUntil(spans, us, (span) => span.fromUs) - 1)] as NodeStatusSpan;
  }

  /**
   * Returns a node's term or ballot changes in [fromUs, toUs], plus the last one before that range.
   */
  getAttempts(node: NodeId, fromUs: Micros, toUs: Micros): readonly NodeTermChange[] {
    const tries = this.records.get(node)?.tries ?? [];
    const first = Math.max(0, countUntil(tries, fromUs, (one) => one.us) - 1);
    return tries.slice(
      first,
      countUntil(tries, toUs, (one) => one.us),
    );
  }

  private applyFact(fact: Fact): void {
    if (!('node' in fact)) return;
    const record = this.records.get(fact.node);
    if (record === undefined) return;
    switch (fact.fact) {
      case 'role':
        record.role = fact.role;
        break;
      case 'belief':
        record.belief = fact.leader;
        if (fact.attempt !== null) this.recordAttempt(record, fact.us, fact.attempt);
        break;
      case 'attempt':
        this.recordAttempt(record, fact.us, fact.key);
        return;
      case 'crashed':
        Object.assign(record, { up: false, paused: false, role: '', belief: null });
        break;
      case 'up':
        Object.assign(record, { up: true, role: '' });
        break;
      case 'paused':
      case 'resumed':
        record.paused = fact.fact === 'paused';
        break;
      case 'seated':
        record.leaderships += 1;
        break;
      case 'unseated':
        record.leaderships -= 1;
        break;
      default:
        return;
    }
    this.updateStatus(record, fact.node, fact.us);
  }

  private recordAttempt(record: NodeRecord, us: Micros, attempt: Attempt): void {
    if (record.tries.at(-1)?.attempt === attempt) return;
    if (record.tries.at(-1)?.us === us) record.tries.pop();
    record.tries.push({ us, attempt });
  }

  private updateStatus(record: NodeRecord, node: NodeId, us: Micros): void {
    const look = getNodeStatus(this.run, node, record);
    const { spans, paused } = record;
    if (spans.at(-1)?.fromUs === us && spans.length > 1) spans.pop();
    const last = spans.at(-1);
    if (last?.look === look && last.paused === paused) return;
    if (last?.fromUs === us) spans.pop();
    spans.push({ fromUs: us, look, paused });
  }
}
