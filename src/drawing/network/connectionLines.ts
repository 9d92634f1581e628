/**
 * Builds the lines that show relationships between nodes: watch subscriptions, client connections,
 * ring successors, and the leader that a node follows.
 */
import type { Presentation, NodeId, NodeDecoration, WorldView } from '../../engine/protocol';
import { hasEdge } from '../../lib/graphs/graphSearch';
import { distance, trimSegment } from '../geometry';
import type { NodeLayoutTopology, NodeLayout } from '../layout/nodeLayout';
import type { NodeDrawingData, Point, RingSuccessorArrow, ConnectionLineMark } from '../types';
import { buildWatchArrow } from './watchArrows';

/**
 * How far the line from a watching node to its target curves sideways, as a fraction of the line's
 * length.
 */
const BEND_RATIO = 0.1;
const MAX_BEND = 26;

/** Off the circle, the lines would pass through other nodes. */
function buildVoteLines(
  to: NodeId,
  { voters }: Extract<NodeDecoration, { kind: 'voters' }>,
  positions: ReadonlyMap<NodeId, Point>,
  { nodeRadius, table }: NodeLayout,
): readonly ConnectionLineMark[] {
  return voters.flatMap(({ node: from, vote }): readonly ConnectionLineMark[] => {
    const [a, b] = [positions.get(from), positions.get(to)];
    if (!a || !b || vote !== 'yes' || from === to || table.radius === 0) return [];
    const [start, end] = trimSegment(a, b, nodeRadius);
    return [{ kind: 'vote', from, to, start, bend: start, end, word: '' }];
  });
}

/**
 * Appends the lines for one node's watches, counted votes, subscriptions and client connections. The
 * last two are omitted over a cut network link, so that the cut stays visible.
 */
export function appendConnectionLines(
  connections: ConnectionLineMark[],
  world: WorldView,
  node: NodeId,
  decorations: readonly NodeDecoration[],
  positions: ReadonlyMap<NodeId, Point>,
  plan: NodeLayout,
): void {
  const from = positions.get(node);
  if (from === undefined) return;
  for (const decoration of decorations) {
    if (decoration.kind === 'watch')
      connections.push(buildWatchArrow(world, node, decoration.to, positions, plan));
    if (decoration.kind === 'voters' && decoration.hasLines)
      connections.push(...buildVoteLines(node, decoration, positions, plan));
    if (decoration.kind !== 'sight' && decoration.kind !== 'tie') continue;
    const to = positions.get(decoration.to);
    if (to === undefined || decoration.to === node) continue;
    if (!world.linked(node, decoration.to) || !world.linked(decoration.to, node)) continue;
    const [start, end] = trimSegment(from, to, plan.clearance);
    const dx = end.x - start.x;
    const dy = end.y - start.y;
    const length = Math.hypot(dx, dy) || 1;
    const aside = decoration.kind === 'tie' ? 0 : Math.min(MAX_BEND, length * BEND_RATIO) / length;
    const bend = { x: (start.x + end.x) / 2 - dy * aside, y: (start.y + end.y) / 2 + dx * aside };
    const word = decoration.label ?? '';
    connections.push({
      kind: decoration.kind,
      from: node,
      to: decoration.to,
      start,
      bend,
      end,
      word,
    });
  }
}

/** Appends the arrow from a node to its parent in the spanning tree, unless their edge is cut. */
export function appendParentArrow(
  connections: ConnectionLineMark[],
  { linked }: WorldView,
  from: NodeId,
  to: NodeId,
  positions: ReadonlyMap<NodeId, Point>,
  plan: NodeLayout,
): void {
  const [a, b] = [positions.get(from), positions.get(to)];
  if (!a || !b || from === to || !linked(from, to) || !linked(to, from)) return;
  const [start, end] = trimSegment(a, b, plan.nodeRadius + 2);
  connections.push({ kind: 'parent', from, to, start, bend: start, end, word: '' });
}

/**
 * Returns a node's successor in the ring: the one that the algorithm reports, or else the next live
 * node.
 */
export function findRingSuccessor(
  face: Presentation,
  world: WorldView,
  topology: NodeLayoutTopology,
  index: number,
  up: (id: NodeId) => boolean,
): { readonly to: NodeId | null; readonly closed: boolean } {
  const { main } = topology;
  const id = main[index] as NodeId;
  const declared = face.ring?.next?.(world.node(id).state, world, id);
  if (declared !== undefined) {
    const closed = declared !== null && declared !== main[(index + 1) % main.length];
    return { to: declared, closed };
  }
  for (let step = 1; step < main.length; step++) {
    const to = main[(index + step) % main.length] as NodeId;
    if (up(to)) return { to, closed: step > 1 };
  }
  return { to: null, closed: false };
}

/** Returns an arrow from each live ring node to its current successor. */
export function buildRingSuccessorArrows(
  face: Presentation,
  world: WorldView,
  topology: NodeLayoutTopology,
  positions: ReadonlyMap<NodeId, Point>,
  plan: NodeLayout,
): readonly RingSuccessorArrow[] {
  const steps: RingSuccessorArrow[] = [];
  const bothWays = face.ring?.bothWays?.(world.params) ?? false;
  const up = (id: NodeId): boolean => world.node(id).up;
  topology.main.forEach((from, index) => {
    if (!up(from)) return;
    const { to, closed } = findRingSuccessor(face, world, topology, index, up);
    const a = positions.get(from);
    const b = to === null ? undefined : positions.get(to);
    if (to === null || a === undefined || b === undefined || to === from) return;
    if (!world.linked(from, to) || !hasEdge(plan.graph, from, to)) return;
    const [start, end] = trimSegment(a, b, Math.min(plan.clearance, distance(a, b) / 2 - 4));
    steps.push({ from, to, start, end, bothWays, closed });
  });
  return steps;
}

/** Returns a line from each follower to the node that it believes is the leader, unless its vote is drawn there. */
export function buildFollowerLines(
  { linked, node: getNode }: WorldView,
  nodes: readonly NodeDrawingData[],
  drawn: readonly ConnectionLineMark[],
): readonly ConnectionLineMark[] {
  const votes = drawn.filter(({ kind }) => kind === 'vote');
  return nodes.flatMap((node): readonly ConnectionLineMark[] => {
    const leader = nodes.find(({ id }) => id === node.belief);
    if (leader === undefined || leader === node || !getNode(node.id).candidate) return [];
    if (votes.some(({ from, to }) => from === node.id && to === leader.id)) return [];
    const leads = leader.seated || leader.elected;
    const kind = leads && linked(leader.id, node.id) ? 'follows' : 'followsStale';
    const [start, end] = trimSegment(node, leader, node.radius);
    return [{ kind, from: node.id, to: leader.id, start, bend: start, end, word: '' }];
  });
}
