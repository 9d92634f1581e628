/** Builds the grid of the servers' logs, which is drawn beside the cluster in a run about logs. */
import type { NodeId } from '../engine/protocol';
import { listLogCells, readLogGrid } from '../session/logGrid';
import type { RunView } from '../session/types';
import { estimateTextWidth } from './fontMetrics';
import { LABEL_LINE_HEIGHT, MAX_NODES_FOR_FULL_LABELS } from './labelSizes';
import { getSentMessageAppearance } from './messageAppearance';
import type { LogGridMark, StageViewOptions } from './types';

/** Figure 7 of the Raft paper has 12 columns. A longer log shows its last entries. */
const MAX_COLUMNS = 12;
const MIN_COLUMNS = 4;
const [MIN_CELL_SIZE, MAX_CELL_SIZE] = [19, 32];
/** Space for the lines about the votes. */
const MIN_WIDTH = 190;
const MIN_CLUSTER_WIDTH = 330;
const MARGIN = 12;
/** Replies to a candidate are looked for among this many messages after its requests. */
const MAX_SENDS_SEARCHED = 200;

export interface LogGridSize {
  /** The width that the cluster gives up. */
  readonly width: number;
  readonly nameWidth: number;
  readonly columns: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
}

/**
 * Returns null unless the run starts with logs or has client requests, and the grid fits. The result
 * does not depend on the playhead, so the cluster stays in place.
 */
export function measureLogGrid(
  { algorithm, scenario, commands, world }: RunView,
  { width, height }: Pick<StageViewOptions, 'width' | 'height'>,
): LogGridSize | null {
  const { logs, layout } = algorithm.presentation;
  const { ids } = world;
  if (!logs || layout !== 'circle' || algorithm.workload || ids.length > MAX_NODES_FOR_FULL_LABELS)
    return null;
  const entries =
    Math.max(0, ...Object.values(scenario.initial?.logs ?? {}).map((log) => log.length)) +
    commands.filter(({ command }) => command.do === 'request').length;
  if (entries === 0) return null;
  const columns = Math.max(MIN_COLUMNS, Math.min(MAX_COLUMNS, entries + 1));
  const nameWidth = Math.max(...ids.map((id) => estimateTextWidth(id, 14, true))) + 28;
  // A zxid is wider than a term.
  const ratio = logs.unit === 'epoch' ? 1.5 : 1;
  const free = Math.min(width * 0.46, width - MIN_CLUSTER_WIDTH) - MARGIN;
  const cellHeight = Math.min(
    MAX_CELL_SIZE,
    (free - nameWidth) / columns / ratio,
    (height - 5 * LABEL_LINE_HEIGHT) / ids.length - 4,
  );
  if (cellHeight < MIN_CELL_SIZE || free < MIN_WIDTH) return null;
  const cellWidth = cellHeight * ratio;
  return {
    width: Math.max(MIN_WIDTH, nameWidth + columns * cellWidth) + MARGIN,
    nameWidth,
    columns,
    cellWidth,
    cellHeight,
  };
}

/** Says who has granted and who has refused a vote in the latest election. */
function describeVotes(run: RunView): readonly string[] {
  const { facts, trace, playhead } = run;
  const attempt = facts.findLast(({ fact, event }) => fact === 'attempt' && event < playhead.event);
  if (attempt?.fact !== 'attempt') return [];
  const [granted, refused] = [new Set([attempt.node]), new Set<NodeId>()];
  const [first] = trace.event(attempt.event).sends;
  for (let sent = first; sent < Math.min(trace.sends, first + MAX_SENDS_SEARCHED); sent++) {
    const { from, sentBy } = trace.sent(sent);
    if (sentBy >= playhead.event) break;
    const request = trace.messageOf(sentBy);
    if (request < 0 || trace.sent(request).sentBy !== attempt.event) continue;
    const { shape } = getSentMessageAppearance(run, sent).face;
    if (shape === 'grant') granted.add(from);
    if (shape === 'refusal') refused.add(from);
  }
  const list = (nodes: ReadonlySet<NodeId>): string =>
    run.world.ids.filter((id) => nodes.has(id)).join(', ');
  return [
    `Votes for ${attempt.node} in term ${attempt.key}`,
    `Yes: ${list(granted)}`,
    refused.size > 0 ? `No: ${list(refused)}` : '',
  ];
}

export function buildLogGridMark(
  run: RunView,
  size: LogGridSize,
  view: StageViewOptions,
): LogGridMark | null {
  const grid = readLogGrid(run);
  if (grid === null) return null;
  const { columns, cellWidth, cellHeight } = size;
  const first = Math.max(1, grid.lastIndex - columns + 1);
  const left = view.width - size.width;
  return {
    left,
    x: left + size.nameWidth,
    y: (view.height - grid.rows.length * (cellHeight + 4) - 2 * LABEL_LINE_HEIGHT) / 2,
    cellWidth,
    cellHeight,
    indexes: Array.from({ length: columns }, (_, at) => first + at),
    rows: grid.rows.map((row) => ({
      node: row.node,
      cells: listLogCells(row, first, first + columns - 1),
    })),
    votes: grid.unit === 'term' ? describeVotes(run) : [],
  };
}
