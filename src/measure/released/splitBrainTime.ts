/** The lesson metrics `splitBrainMs` and `splitAuthorityMs`, and the goals on the same overlaps. */
import type { LeadershipRule, Micros, NodeId } from '../../engine/protocol';
import type { LeadershipPeriod } from '../types';
import type { TimeSpan } from '../statusHistory';
import { sumSpansInRange } from './leaderlessTime';

interface NodeTimeRange {
  readonly node: NodeId;
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
}

/**
 * Returns the time ranges in which at least `minNodes` different nodes overlap. If `named` is not
 * null, one of those nodes must be among them. A node's adjacent ranges count as one.
 */
export function findConcurrentRanges(
  all: readonly NodeTimeRange[],
  minNodes: number,
  named: readonly NodeId[] | null,
  endUs: Micros,
): readonly TimeSpan[] {
  const edges: { readonly node: NodeId; readonly us: Micros; readonly change: number }[] = [];
  for (const { node, fromUs, toUs } of all) {
    if (fromUs < (toUs ?? endUs))
      edges.push({ node, us: fromUs, change: 1 }, { node, us: toUs ?? endUs, change: -1 });
  }
  edges.sort((a, b) => a.us - b.us);
  const holders = new Map<NodeId, number>();
  const spans: TimeSpan[] = [];
  let sinceUs: Micros | null = null;
  for (let at = 0; at < edges.length;) {
    const { us } = edges[at] as (typeof edges)[number];
    for (let edge = edges[at]; edge?.us === us; edge = edges[++at]) {
      const times = (holders.get(edge.node) ?? 0) + edge.change;
      if (times === 0) holders.delete(edge.node);
      else holders.set(edge.node, times);
    }
    const isMet =
      holders.size >= minNodes && (named === null || named.some((node) => holders.has(node)));
    if (isMet) sinceUs ??= us;
    else if (sinceUs !== null) {
      spans.push({ fromUs: sinceUs, toUs: us });
      sinceUs = null;
    }
  }
  return spans;
}

export const computeSplitBrainUs = (claims: readonly NodeTimeRange[], endUs: Micros): Micros =>
  sumSpansInRange(findConcurrentRanges(claims, 2, null, endUs), 0, Infinity);

/** Two leaders' operations can take effect only if each side of a partition can have its own leader. */
export function computeMultipleEffectiveLeadersUs(
  periods: readonly LeadershipPeriod[],
  rule: LeadershipRule,
  endUs: Micros,
): Micros {
  const spans = periods.map(({ leader, fromUs, toUs }) => ({ node: leader, fromUs, toUs }));
  return rule === 'component' ? computeSplitBrainUs(spans, endUs) : 0;
}
