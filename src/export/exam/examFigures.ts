/** The figures of an exam question: the state in which its scene opens, and nothing of what follows. */
import { movePoint } from '../../drawing/arrows/curves';
import type { NodeId } from '../../engine/protocol';
import { logGridTexts } from '../../i18n/en/logGrid';
import { getOptionLetter } from '../../lessons/answerOptionLetters';
import { readLogGrid } from '../../session/logs/logGrid';
import type { Playhead, Session } from '../../session/types';
import { listInitiators } from '../../session/exercises/describeExercise';
import { countStartupEvents } from '../../lib/countStartupEvents';
import { readAtEvent } from '../../session/replay/readAtEvent';
import { drawNodes, readFigure, readInitialFigure } from '../solution/bareFigure';
import { drawLogFigure } from '../solution/drawLogFigure';
import { INK, PAPER } from '../solution/drawFigure';
import type { Figure, FigureLayout } from '../solution/figureLayout';
import { ORIGIN, layOutFigure } from '../solution/figureLayout';
import type { SvgNode } from '../svgTree';
import { appendSvgNode as add } from '../svgTree';
import type { ExamFigure } from './examTypes';

type Sides = readonly (readonly NodeId[])[];

const round = (value: number): number => Math.round(value * 10) / 10;

const isFullMesh = ({ world }: Session, { isRing }: Figure): boolean =>
  !isRing && world.topology === null;

/** Draws a dashed line from the center to each gap between two sides. */
function drawSideBorders(shape: SvgNode, { nodes, frame }: FigureLayout, sides: Sides): void {
  let count = 0;
  for (const side of sides) {
    count += side.length;
    const angle = (2 * Math.PI * (count - 0.5)) / nodes.length - Math.PI / 2;
    const { x, y } = movePoint(ORIGIN, angle, frame.height / 2);
    const style = { stroke: INK, 'stroke-width': 1.8, 'stroke-dasharray': '6 4' };
    add(shape, 'path', { d: `M0 0L${round(x)} ${round(y)}`, ...style });
  }
}

function drawSideLetters(shape: SvgNode, { nodes, frame }: FigureLayout, sides: Sides): void {
  for (const node of nodes) {
    const [x, y] = [round(node.x + frame.nodeRadius), round(node.y + frame.nodeRadius)];
    add(shape, 'rect', { x: x - 6, y: y - 6, width: 12, height: 12, fill: PAPER, stroke: INK });
    const letter = getOptionLetter(sides.findIndex((side) => side.includes(node.id)));
    add(shape, 'text', { x, y: y + 3.5, fill: INK, 'font-size': 10, 'font-weight': 700 }, letter);
  }
}

function drawCluster(
  run: Session,
  figure: Figure,
  sides: Sides,
  starters: readonly NodeId[],
): ExamFigure {
  const isPartitioned = sides.length > 1;
  // In a full mesh, a node's position means nothing, so each side can be drawn together.
  const canRegroup = isFullMesh(run, figure);
  const nodes =
    isPartitioned && canRegroup
      ? sides.flatMap((side) => figure.nodes.filter(({ id }) => side.includes(id)))
      : figure.nodes;
  const layout = layOutFigure({ ...figure, nodes });
  const drawing = drawNodes(run, layout);
  const { shape } = drawing;
  for (const { x, y } of layout.nodes.filter(({ id }) => starters.includes(id))) {
    const circle = { cx: round(x), cy: round(y), r: layout.frame.nodeRadius + 3.5 };
    add(shape, 'circle', { ...circle, fill: 'none', stroke: INK, 'stroke-width': 1.8 });
  }
  if (isPartitioned) (canRegroup ? drawSideBorders : drawSideLetters)(shape, layout, sides);
  const leaders = nodes.filter(({ isLeader, isDown }) => isLeader && !isDown).map(({ id }) => id);
  const caption = [
    starters.length > 0 && 'Double circle: starts an election.',
    nodes.some(({ isDown }) => isDown) && 'Crossed out: down.',
    figure.graph?.cutEdges[0] && 'Gap: cut edge.',
    nodes.some(({ parent }) => parent) && 'Gray arrow: points to the parent.',
    leaders.length > 0 && 'Filled: considers itself the leader.',
    isPartitioned && (canRegroup ? 'Dashed line: partition.' : 'Letter: side of the partition.'),
  ];
  const text = [
    drawing.text,
    starters.length > 0 && `Starting an election: ${starters.join(', ')}.`,
    leaders.length > 0 && `Leading: ${leaders.join(', ')}.`,
    isPartitioned && `Sides of the partition: ${sides.map((side) => side.join(', ')).join('; ')}.`,
  ];
  return {
    drawing: { ...drawing, text: text.filter(Boolean).join(' ') },
    // Lines break only between the items.
    caption: caption.flatMap((item) => (item ? item.replaceAll(' ', '\u00A0') : [])).join(' '),
  };
}

/** Among held messages, much can happen at time 0. */
export const isRunStart = ({ commands }: Session, { event, us }: Playhead): boolean =>
  us === 0 && (event === 0 || !commands.some((one) => one.us === 0 && one.command.do === 'hold'));

/** The run must be computed to the scene's end. `from` is where the scene opens. */
export function drawExamFigures(run: Session, from: Playhead): readonly ExamFigure[] {
  const isAtStart = isRunStart(run, from);
  // Faults at time 0 are givens. Beliefs and logs at time 0 can already reveal the outcome.
  const faultsEvent = isAtStart ? run.trace.countAt(0) : from.event;
  const [faulty, sides] = readAtEvent(
    run,
    faultsEvent,
    () => [readFigure(run), run.world.groups] as const,
  );
  const base = isAtStart ? readInitialFigure(run) : faulty;
  const nodes = base.nodes.map((node, at) => ({
    ...node,
    isDown: faulty.nodes[at]?.isDown ?? false,
  }));
  const starters = isAtStart ? listInitiators(run) : [];
  const cluster = drawCluster(run, { ...faulty, nodes }, sides, starters);
  const logs = readAtEvent(run, isAtStart ? countStartupEvents(run) : from.event, () => {
    const grid = readLogGrid(run);
    if (grid === null || grid.lastIndex === 0) return null;
    const rows = grid.rows.map((row) => ({
      ...row,
      isUp: !nodes.some(({ id, isDown }) => isDown && id === row.node),
    }));
    const isEveryoneStarting = nodes.every(({ id, isDown }) => isDown || starters.includes(id));
    const drawing = drawLogFigure({ ...grid, rows }, isEveryoneStarting ? [] : starters);
    return {
      figure: { drawing, caption: logGridTexts[`logs.note.${grid.unit}`] },
      rows: rows.length,
    };
  });
  if (logs === null) return [cluster];
  // The rows of the logs already say who is down and who starts.
  const isClusterRedundant =
    sides.length <= 1 && isFullMesh(run, base) && logs.rows === nodes.length;
  return isClusterRedundant ? [logs.figure] : [cluster, logs.figure];
}
