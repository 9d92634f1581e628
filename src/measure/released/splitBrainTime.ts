/** The released fields `splitBrainMs` and `splitAuthorityMs`. */
import type { LeadershipRule, Micros, NodeId } from '../../engine/protocol';
import type { LeadershipClaim, LeadershipPeriod } from '../../session/types';

/** Returns the total time covered by at least two spans. */
export function computeOverlapUs(
  spans: readonly { readonly fromUs: Micros; readonly toUs: Micros | null }[],
  endUs: Micros,
): Micros {
  const edges = spans.flatMap(({ fromUs, toUs }) => [
    { us: fromUs, change: 1 },
    { us: toUs ?? endUs, change: -1 },
  ]);
  edges.sort((a, b) => a.us - b.us || a.change - b.change);
  let open = 0;
  let since = 0;
  let total = 0;
  for (const { us, change } of edges) {
    if (open >= 2) total += us - since;
    open += change;
    since = us;
  }
  return total;
}

/**
 * Merges each node's touching or overlapping spans, so that a leader's new attempt does not count
 * as a second leader.
 */
function mergeSpansByNode(
  spans: readonly {
    readonly node: NodeId;
    readonly fromUs: Micros;
    readonly toUs: Micros | null;
  }[],
  endUs: Micros,
): { fromUs: Micros; toUs: Micros }[] {
  const merged: { node: NodeId; fromUs: Micros; toUs: Micros }[] = [];
  for (const { node, fromUs, toUs } of spans) {
    const last = merged.findLast((span) => span.node === node);
    const to = toUs ?? endUs;
    if (last !== undefined && last.toUs >= fromUs) last.toUs = Math.max(last.toUs, to);
    else merged.push({ node, fromUs, toUs: to });
  }
  return merged;
}

/** True if any two spans overlap. The spans must be sorted by start time. */
function hasOverlap(spans: readonly LeadershipClaim[]): boolean {
  let lastUs = 0;
  for (const { fromUs, toUs } of spans) {
    if (fromUs < lastUs) return true;
    lastUs = toUs ?? Infinity;
  }
  return false;
}

export function computeSplitBrainUs(
  selfBeliefs: readonly LeadershipClaim[],
  endUs: Micros,
): Micros {
  if (!hasOverlap(selfBeliefs)) return 0;
  return computeOverlapUs(mergeSpansByNode(selfBeliefs, endUs), endUs);
}

/**
 * Returns the time during which two or more leaders could make their operations take effect. This
 * is only possible if each side of a partition can have its own leader (the `component` rule).
 */
export function computeMultipleEffectiveLeadersUs(
  leadershipPeriods: readonly LeadershipPeriod[],
  leadershipRule: LeadershipRule,
  endUs: Micros,
): Micros {
  if (leadershipRule !== 'component') return 0;
  const spans = leadershipPeriods.map(({ leader, fromUs, toUs }) => ({
    node: leader,
    fromUs,
    toUs,
  }));
  return computeOverlapUs(mergeSpansByNode(spans, endUs), endUs);
}
