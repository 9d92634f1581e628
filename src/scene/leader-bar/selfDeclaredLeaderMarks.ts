/**
 * Computes the leader bar's lines and labels for nodes that believe they lead but are not the
 * established leader.
 */
import type { NodeId, Micros } from '../../engine/protocol';
import type { LeadershipPeriod } from '../../session/types';
import type {
  LeadershipBand,
  SelfDeclaredLeaderLine,
  TimeToPixelScale,
  LeaderBarInput,
} from './leaderBarTypes';
import { estimateNounWidth } from './leadershipBands';

/**
 * A node's unconfirmed claim to leadership is drawn only if its line is at least this wide. Every
 * election winner makes such a claim briefly.
 */
const MIN_LINE_PX = 8;

/**
 * Returns lines for the periods in which a node believed it was the leader but was not the
 * established leader.
 */
export function buildSelfDeclaredLeaderLines(
  input: LeaderBarInput,
  x: TimeToPixelScale,
): SelfDeclaredLeaderLine[] {
  const { leadershipPeriods, selfBeliefs, spanUs, nodes } = input;
  const known = new Set(nodes);
  const rowOf = new Map<NodeId, number>();
  const lines: SelfDeclaredLeaderLine[] = [];
  const addLine = (node: NodeId, fromUs: Micros, toUs: Micros): void => {
    if (x(toUs) - x(fromUs) < MIN_LINE_PX || !known.has(node)) return;
    const row = rowOf.get(node) ?? rowOf.size % 2;
    rowOf.set(node, row);
    lines.push({ node, x: x(fromUs), width: x(toUs) - x(fromUs), row });
  };
  const periodsByLeader = groupByLeader(leadershipPeriods);
  for (const belief of selfBeliefs) {
    const { node } = belief;
    const endUs = belief.toUs ?? spanUs;
    let { fromUs } = belief;
    const own = periodsByLeader.get(node) ?? [];
    for (let i = findFirstEndingAfter(own, fromUs, spanUs); i < own.length; i++) {
      const period = own[i]!;
      if (period.fromUs >= endUs) break;
      addLine(node, fromUs, period.fromUs);
      fromUs = Math.max(fromUs, period.toUs ?? spanUs);
    }
    addLine(node, fromUs, endUs);
  }
  return lines;
}

/**
 * Groups leadership periods by node. One node's periods never overlap, so each list is sorted by
 * both start and end.
 */
function groupByLeader(
  leadershipPeriods: readonly LeadershipPeriod[],
): ReadonlyMap<NodeId, readonly LeadershipPeriod[]> {
  const byNode = new Map<NodeId, LeadershipPeriod[]>();
  for (const period of leadershipPeriods) {
    const own = byNode.get(period.leader);
    if (own === undefined) byNode.set(period.leader, [period]);
    else own.push(period);
  }
  return byNode;
}

/** Returns the index of the first leadership period that ends after `us`. */
function findFirstEndingAfter(
  leadershipPeriods: readonly LeadershipPeriod[],
  us: Micros,
  spanUs: Micros,
): number {
  let low = 0;
  let high = leadershipPeriods.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((leadershipPeriods[middle]!.toUs ?? spanUs) <= us) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * The label for a node that wrongly believes it leads. It is drawn after the actual leader's name.
 */
export interface SelfDeclaredLeaderLabel {
  readonly node: NodeId;
  readonly x: number;
  /** X coordinate of the time at which the node stops believing that it leads. */
  readonly endX: number;
}

/** Width reserved for the actual leader's label. */
const LEADER_LABEL_PX = 140;
const BELIEF_LABEL_PX = 192;

/**
 * Places a label for each node that wrongly believes it leads. The label goes after the actual
 * leader's name, at the first place with enough space.
 */
export function placeSelfDeclaredLeaderLabels(
  lines: readonly SelfDeclaredLeaderLine[],
  bands: readonly LeadershipBand[],
  knownX: number,
): readonly SelfDeclaredLeaderLabel[] {
  return lines.flatMap(({ node, x: fromX, width }): readonly SelfDeclaredLeaderLabel[] => {
    const endX = fromX + width;
    for (const band of bands) {
      const x = Math.max(fromX + 6, band.x + LEADER_LABEL_PX + estimateNounWidth(band.node));
      const freePx = Math.min(endX, knownX, band.x + band.width) - x;
      if (band.rows === 1 && freePx >= BELIEF_LABEL_PX + estimateNounWidth(node))
        return [{ node, x, endX }];
    }
    return [];
  });
}
