/** The figure for setting a question: the initial state alone, with no legend, caption or result. */
import type { Edge } from '../../engine/protocol';
import { formatNameList } from '../../narration/phraseFormat';
import { getNodeCapacity } from '../../session/getNodeCapacity';
import { readLogGrid } from '../../session/logs/logGrid';
import { countStartupEvents } from '../../lib/countStartupEvents';
import { readAtEvent } from '../../session/replay/readAtEvent';
import type { RunView, Session } from '../../session/types';
import type { SvgDrawing } from '../svgDocument';
import { renderSvgDocument } from '../svgDocument';
import { SvgNode, appendSvgNode } from '../svgTree';
import { PAPER, drawFigure } from './drawFigure';
import { drawLogFigure } from './drawLogFigure';
import type { Figure, FigureLayout, FigureNode } from './figureLayout';
import { layOutFigure } from './figureLayout';

/** The number of image pixels per drawing unit in a standalone file. */
const FILE_SCALE = 2;

/** Returns the nodes at the playhead, with no messages. */
export function readFigure(run: RunView): Figure {
  const { world, algorithm } = run;
  const nodes = world.ids.map((id): FigureNode => {
    const { up, belief, priority, candidate, state } = world.node(id);
    const hasRank = algorithm.ranksNodes === true && candidate && String(priority) !== id;
    const parent = (up && algorithm.presentation.treeParent?.(state)) || null;
    const rank = hasRank ? priority : null;
    const capacity = getNodeCapacity(run, id);
    return { id, rank, capacity, isDown: !up, isLeader: belief.leader === id, parent };
  });
  const { topology, linked } = world;
  const isRing = algorithm.presentation.layout === 'ring' && (topology?.kind ?? 'ring') === 'ring';
  if (isRing || !topology) return { nodes, arrows: [], isRing };
  const cutEdges = topology.edges.filter(([a, b]) => !linked(a, b) || !linked(b, a));
  return { nodes, arrows: [], isRing, graph: { topology, cutEdges } };
}

/** Draws the logs at the playhead. Returns null if there are no entries. */
export function drawLogs(run: RunView): SvgDrawing | null {
  const grid = readLogGrid(run);
  return grid === null || grid.lastIndex === 0 ? null : drawLogFigure(grid);
}

/** Returns the nodes before the election. Only a leader that the scenario names is marked. */
export function readInitialFigure(run: Session): Figure {
  const figure = readAtEvent(run, countStartupEvents(run), () => readFigure(run));
  const leader = run.scenario.initial?.leader;
  const nodes = figure.nodes.map((one) => ({ ...one, isLeader: one.id === leader, parent: null }));
  return { ...figure, nodes };
}

/** Draws the initial logs if the scenario gives any, and otherwise the nodes. */
export function drawBareFigure(run: Session): SvgDrawing {
  if (run.scenario.initial?.logs !== undefined) {
    const logs = readAtEvent(run, countStartupEvents(run), () => drawLogs(run));
    if (logs !== null) return logs;
  }
  return drawNodes(run, layOutFigure(readInitialFigure(run)));
}

function describeEdges({ graph }: FigureLayout): readonly string[] {
  const describe = (title: string, edges: readonly Edge[] = []): readonly string[] =>
    edges.length === 0 ? [] : [`${title}: ${edges.map((edge) => edge.join('–')).join(', ')}.`];
  return [...describe('Edges', graph?.topology.edges), ...describe('Cut', graph?.cutEdges)];
}

/** Returns a sentence on the spanning tree for screen readers, if the figure has one. */
export function describeTree({ nodes }: FigureLayout): readonly string[] {
  const pairs = nodes.flatMap(({ id, parent }) =>
    parent && parent !== id ? `${id} to ${parent}` : [],
  );
  return pairs.length === 0 ? [] : [`Spanning tree, from child to parent: ${pairs.join(', ')}.`];
}

/** Draws a figure without messages, and describes it for screen readers. */
export function drawNodes(run: RunView, figure: FigureLayout): SvgDrawing {
  const down = figure.nodes.filter(({ isDown }) => isDown).map(({ id }) => id);
  const names = figure.nodes
    .map(({ id, capacity }) => (capacity === undefined ? id : `${id} (capacity ${capacity})`))
    .join(', ');
  const text = `${figure.isRing ? 'A ring of the nodes' : 'The nodes'} ${names}.${down.length === 0 ? '' : ` Crashed: ${formatNameList(down)}.`}`;
  const isOneWay = run.algorithm.presentation.ring?.bothWays?.(run.params) !== true;
  return drawFigure(
    figure,
    [text, ...describeEdges(figure), ...describeTree(figure)].join(' '),
    isOneWay,
  );
}

/** Returns the bare figure as a standalone SVG document. The run must be computed past time 0. */
export function renderBareFigureSvg(run: Session, { transparent = false } = {}): string {
  const drawing = drawBareFigure(run);
  const { width, height } = drawing;
  const shape = new SvgNode('g');
  if (!transparent) appendSvgNode(shape, 'rect', { width, height, fill: PAPER });
  shape.appendChild(drawing.shape);
  return renderSvgDocument({ ...drawing, shape }, { look: 'paper', transparent: true }, FILE_SCALE);
}
