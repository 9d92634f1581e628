/**
 * Positions the nodes of a topology in a rectangle. The same graph and size always give the same
 * drawing. Algorithms bring this code with them, so it is not part of the page's first load.
 */
import { findDistances } from '../graphs/graphSearch';
import type { Pair } from '../graphs/randomPlanarGraph';
import { RandomStream } from '../seededRandomStream';
import type { GraphLayout, Topology } from '../graphs/topologyTypes';
import {
  countCrossings,
  getSquaredDistance,
  listDirections,
  measureGaps,
  stretchPoints,
} from './planeGeometry';
import type { Point } from './planeGeometry';
import { listBarycentricLayouts } from './barycentricLayout';
import type { RefinedLayout } from './refineLayout';
import { refineLayout } from './refineLayout';
import { placeGrid, placeLine, placeRing, placeStar } from './regularShapes';
import { computeStressLayout } from './stressLayout';

/** A planar graph has fewer edges per node than this. Denser graphs are clearest on a circle. */
const DENSE_EDGES_PER_NODE = 3;
const STRESS_STARTS = 8;
/** Refining is the slow step, so the number of drawings refined is this divided by n + m. */
const REFINEMENT_BUDGET = 160;
/** Searches are made for these aspect ratios only, so that resizing does not shuffle the nodes. */
const ASPECT_RATIOS = [0.6, 1, 1.6, 2.4, 3.6];
/** A crossing is better than an edge that passes this close to a node, as a fraction of the height. */
const MIN_EDGE_GAP = 0.06;
/** In a larger graph, a barycentric drawing crowds the nodes in its middle. */
const MAX_NODES_FOR_BARYCENTRIC = 20;
const LABEL_DIRECTIONS = listDirections(6);

/** Searched layouts by aspect ratio. Dragging a node asks for the layout in every frame. */
const searchResults = new WeakMap<Topology, Map<number, readonly Point[]>>();

/** Returns rough drawings to refine, those with the fewest crossings first. */
function listStartingPoints(topology: Topology, edges: readonly Pair[]): readonly Point[][] {
  const { positions, neighbors } = topology;
  if (positions) return [[...positions.values()].map(([x, y]) => ({ x, y }))];
  const ids = [...neighbors.keys()];
  const hops = ids.map((id) => {
    const distances = findDistances(id, (node) => neighbors.get(node) ?? []);
    return ids.map((other) => distances.get(other) ?? ids.length);
  });
  const random = new RandomStream('layout');
  return Array.from({ length: STRESS_STARTS }, () => computeStressLayout(hops, random))
    .map((points) => ({ points, crossings: countCrossings(points, edges) }))
    .sort((a, b) => a.crossings - b.crossings)
    .slice(0, Math.ceil(REFINEMENT_BUDGET / (ids.length + edges.length)))
    .map(({ points }) => points);
}

function searchLayout(
  topology: Topology,
  edges: readonly Pair[],
  wantedRatio: number,
): readonly Point[] {
  const getError = (ratio: number): number => Math.max(ratio / wantedRatio, wantedRatio / ratio);
  const ratio = ASPECT_RATIOS.reduce((a, b) => (getError(b) < getError(a) ? b : a));
  const results = searchResults.get(topology) ?? new Map<number, readonly Point[]>();
  searchResults.set(topology, results);
  const refine = (starts: readonly Point[][]): readonly RefinedLayout[] =>
    starts
      .map((start) => (ratio < 1 ? start.map(({ x, y }) => ({ x: y, y: x })) : start))
      .map((start) => refineLayout(stretchPoints(start, ratio, 1), edges, ratio, 1))
      .toSorted((a, b) => a.cost - b.cost);
  const isPlanar = (points: readonly Point[]): boolean => countCrossings(points, edges) === 0;
  const findPlanar = (layouts: readonly RefinedLayout[]): RefinedLayout | undefined =>
    layouts.find(
      ({ points }) => isPlanar(points) && measureGaps(points, edges).toEdge > MIN_EDGE_GAP,
    );
  const search = (): readonly Point[] => {
    const layouts = refine(listStartingPoints(topology, edges));
    const best = findPlanar(layouts) ?? (layouts[0] as RefinedLayout);
    const { size } = topology.neighbors;
    if (isPlanar(best.points) || size > MAX_NODES_FOR_BARYCENTRIC) return best.points;
    const starts = listBarycentricLayouts(size, edges).filter(isPlanar).slice(0, STRESS_STARTS);
    return (findPlanar(refine(starts)) ?? best).points;
  };
  const points = results.get(ratio) ?? search();
  results.set(ratio, points);
  return points;
}

function placeNodes(
  topology: Topology,
  edges: readonly Pair[],
  width: number,
  height: number,
): readonly Point[] {
  const { kind, columns, neighbors } = topology;
  const count = neighbors.size;
  if (count <= 2 || kind === 'line') return placeLine(count, width, height);
  if (columns !== undefined) return placeGrid(count, columns, width, height);
  if (kind === 'star') return placeStar(count, width, height);
  const isComplete = 2 * edges.length === count * (count - 1);
  if (kind === 'ring' || isComplete || edges.length > DENSE_EDGES_PER_NODE * count) {
    return placeRing(count, width, height);
  }
  return stretchPoints(searchLayout(topology, edges, width / height), width, height);
}

/** Returns the unit vector into the widest angle between a node's edges, where its label fits best. */
function findFreeDirection(node: Point, neighbors: readonly Point[]): Point {
  const getCloseness = (direction: Point): number =>
    Math.max(
      ...neighbors.map(
        (next) =>
          ((next.x - node.x) * direction.x + (next.y - node.y) * direction.y) /
          Math.sqrt(getSquaredDistance(node, next)),
      ),
    );
  return LABEL_DIRECTIONS.reduce((a, b) => (getCloseness(b) < getCloseness(a) - 1e-6 ? b : a));
}

/** Lays out the graph with at least `padX` and `padY` px between node centers and the border. */
export function layOutGraph(
  topology: Topology,
  width: number,
  height: number,
  padX: number,
  padY: number,
): GraphLayout {
  const ids = [...topology.neighbors.keys()];
  const edges = topology.edges.map(([a, b]): Pair => [ids.indexOf(a), ids.indexOf(b)]);
  const [innerWidth, innerHeight] = [
    Math.max(width - 2 * padX, width / 2),
    Math.max(height - 2 * padY, height / 2),
  ];
  const points = placeNodes(topology, edges, innerWidth, innerHeight).map(({ x, y }) => ({
    x: x + (width - innerWidth) / 2,
    y: y + (height - innerHeight) / 2,
  }));
  const getPoint = (id: string): Point => points[ids.indexOf(id)] as Point;
  const { toNode, toEdge } = measureGaps(points, edges);
  return {
    positions: [...topology.neighbors].map(([id, neighbors]) => ({
      id,
      ...getPoint(id),
      out: findFreeDirection(getPoint(id), neighbors.map(getPoint)),
    })),
    spacing: Math.min(toNode, 2 * toEdge),
  };
}
