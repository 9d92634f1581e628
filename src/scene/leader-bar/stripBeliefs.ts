/**
 * Computes the leader bar's lines and labels for nodes that believe they lead but are not the
 * established leader.
 */
import type { Fact, NodeId, Micros } from '../../engine/protocol';
import type { Reign } from '../../session/types';
import type { Band, BeliefLine, Scale, StripInput } from './stripTypes';

/**
 * Returns the times when a node believed it led, minus its actual leadership periods. If the node
 * crashed with that belief, a hatched line continues until its restart.
 */
export function beliefLines(input: StripInput, x: Scale): BeliefLine[] {
  const { reigns, selfBeliefs, facts, spanUs, nodes } = input;
  const known = new Set(nodes);
  const rowOf = new Map<NodeId, number>();
  const lines: BeliefLine[] = [];
  const draw = (node: NodeId, fromUs: Micros, toUs: Micros, down: boolean): void => {
    if (toUs <= fromUs || !known.has(node)) return;
    const row = rowOf.get(node) ?? rowOf.size % 2;
    rowOf.set(node, row);
    lines.push({ node, x: x(fromUs), width: Math.max(2, x(toUs) - x(fromUs)), down, row });
  };
  const reignsOf = byLeader(reigns);
  const backOf = falls(facts, spanUs);
  for (const belief of selfBeliefs) {
    const { node } = belief;
    const endUs = belief.toUs ?? spanUs;
    let { fromUs } = belief;
    const own = reignsOf.get(node) ?? [];
    for (let i = firstAfter(own, fromUs, spanUs); i < own.length; i++) {
      const reign = own[i]!;
      if (reign.fromUs >= endUs) break;
      draw(node, fromUs, reign.fromUs, false);
      fromUs = Math.max(fromUs, reign.toUs ?? spanUs);
    }
    draw(node, fromUs, endUs, false);
    const backUs = belief.toUs === null ? undefined : backOf.get(node)?.get(endUs);
    if (fromUs < endUs && backUs !== undefined) draw(node, endUs, backUs, true);
  }
  return lines;
}

/**
 * Groups leadership periods by node. One node's periods never overlap, so each list is sorted by
 * both start and end.
 */
function byLeader(reigns: readonly Reign[]): ReadonlyMap<NodeId, readonly Reign[]> {
  const byNode = new Map<NodeId, Reign[]>();
  for (const reign of reigns) {
    const own = byNode.get(reign.leader);
    if (own === undefined) byNode.set(reign.leader, [reign]);
    else own.push(reign);
  }
  return byNode;
}

/** Returns the index of the first leadership period that ends after `us`. */
function firstAfter(reigns: readonly Reign[], us: Micros, spanUs: Micros): number {
  let low = 0;
  let high = reigns.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((reigns[middle]!.toUs ?? spanUs) <= us) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Maps each node and crash time to the restart time, or to the end of the bar if the node never
 * restarted. Relies on facts being in event order, because a crash and a restart can share a
 * timestamp.
 */
function falls(facts: readonly Fact[], spanUs: Micros) {
  const backOf = new Map<NodeId, Map<Micros, Micros>>();
  const since = new Map<NodeId, Micros>();
  for (const fact of facts) {
    if (fact.fact !== 'crashed' && fact.fact !== 'up') continue;
    const known = backOf.get(fact.node) ?? new Map<Micros, Micros>();
    backOf.set(fact.node, known);
    if (fact.fact === 'crashed') {
      since.set(fact.node, fact.us);
      known.set(fact.us, spanUs);
    } else {
      const crashedUs = since.get(fact.node);
      if (crashedUs !== undefined) known.set(crashedUs, fact.us);
    }
  }
  return backOf;
}

/**
 * A label for a node that believes it leads, placed after the actual leader's name in that leader's
 * band.
 */
export interface Believer {
  readonly node: NodeId;
  readonly x: number;
  /** X coordinate at which the node's belief ends. */
  readonly endX: number;
}

/** Widths reserved for the actual leader's label and for the self-declared leader's label. */
const NAME_PX = 140;
const BELIEVES_PX = 192;

/**
 * Labels each belief line once, in the first band that has enough space after the leader's name.
 */
export function believersOf(
  lines: readonly BeliefLine[],
  bands: readonly Band[],
  knownX: number,
): readonly Believer[] {
  return lines.flatMap(({ node, x: fromX, width, down }): readonly Believer[] => {
    const endX = fromX + width;
    for (const band of down ? [] : bands) {
      const x = Math.max(fromX + 6, band.x + NAME_PX);
      const roomPx = Math.min(endX, knownX, band.x + band.width) - x;
      if (band.rows === 1 && roomPx >= BELIEVES_PX) return [{ node, x, endX }];
    }
    return [];
  });
}
