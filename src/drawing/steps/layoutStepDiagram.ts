/**
 * Lays out the sequence diagram beside rows of steps. The caller places the rows, because their
 * heights depend on their texts.
 */
import type { Fact, NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';
import type { LaneStatus, PlacedRow, StepDiagramLayout, StepMark } from './diagramTypes';
import { layoutArrows } from './layoutArrows';
import { getLanePitch, layoutLanes, layoutPartitions, readLaneStatus } from './layoutLanes';
import type { StepMessage } from './stepMessages';

export interface StepDiagramOptions {
  readonly width: number;
  /** Messages in flight end just above this. */
  readonly height: number;
  /** The event count up to which the run is shown. Messages that end later are in flight. */
  readonly until: number;
  /** Defaults to all actors. */
  readonly nodes?: readonly NodeId[];
  /** The event whose mark gets a ring. The arrows of its row are bold. */
  readonly focusEvent?: number | null;
  /** The node whose messages remain in crowded rows. Defaults to the node of the focused or last event. */
  readonly preferredNode?: NodeId | null;
}

/** Narrower lanes have only plain dots and crowns. */
export const MIN_PITCH_FOR_SYMBOLS = 20;
const SYMBOL_RADIUS = 8;
const FLIGHT_END_MARGIN = 10;

export const getDotRadius = (pitch: number): number => Math.min(5, pitch / 2.6);

const COMMAND_MARKS: { readonly [fact in Fact['fact']]?: StepMark['kind'] } = {
  crashed: 'crash',
  up: 'repair',
  resumed: 'repair',
  paused: 'fault',
  clock: 'fault',
  wiped: 'fault',
  disk: 'fault',
};

interface MarkedEvent {
  readonly event: number;
  readonly node: NodeId;
  readonly kind: StepMark['kind'];
}

function listMarkedNodes(run: RunView, event: number): readonly MarkedEvent[] {
  const kind = run.trace.kind(event);
  if (kind === 'command')
    return getRunHistory(run)
      .factsIn(event, event + 1)
      .flatMap((fact) => {
        const mark = COMMAND_MARKS[fact.fact];
        return mark !== undefined && 'node' in fact ? [{ event, node: fact.node, kind: mark }] : [];
      });
  const node = run.world.ids[run.trace.actorOf(event)];
  // A lost message has its cross.
  if (node === undefined || kind === 'drop') return [];
  return [{ event, node, kind: kind === 'timer' ? 'timer' : 'dot' }];
}

const isLeading = (status: LaneStatus): boolean => status === 'leads' || status === 'claims';

function layoutMarks(
  run: RunView,
  { events, y }: PlacedRow,
  { xs, pitch }: { readonly xs: ReadonlyMap<NodeId, number>; readonly pitch: number },
  focusEvent: number | null,
): readonly StepMark[] {
  const marked = events.flatMap((event) => listMarkedNodes(run, event));
  return [...groupBy(marked, ({ node }) => node)].flatMap(([node, own]) => {
    const x = xs.get(node);
    if (x === undefined) return [];
    const { event, kind: cause } = own[0]!;
    const status = readLaneStatus(run, node, own.at(-1)!.event + 1);
    const isCrowned =
      run.trace.kind(event) !== 'command' &&
      isLeading(status) &&
      !isLeading(readLaneStatus(run, node, event));
    const isPlain = cause === 'timer' && pitch <= MIN_PITCH_FOR_SYMBOLS;
    const kind = isCrowned ? 'crown' : isPlain ? 'dot' : cause;
    const radius = kind === 'dot' ? getDotRadius(pitch) : SYMBOL_RADIUS;
    const isFocused = own.some((one) => one.event === focusEvent);
    return [{ node, x, y, radius, kind, status, isFocused }];
  });
}

/** `messages` come from `listStepMessages`. */
export function layoutStepDiagram(
  run: RunView,
  rows: readonly PlacedRow[],
  messages: readonly StepMessage[],
  options: StepDiagramOptions,
): StepDiagramLayout {
  const { width, height, until, nodes = run.world.ids, focusEvent = null } = options;
  const pitch = getLanePitch(width, nodes.length);
  const lanes = layoutLanes(run, nodes, rows, { pitch, height });
  const xs = new Map(lanes.map(({ node, x }) => [node, x]));
  const marks = rows.flatMap((row) => layoutMarks(run, row, { xs, pitch }, focusEvent));
  const focusedRow = rows.find(({ events }) => focusEvent !== null && events.includes(focusEvent));
  const preferredNode =
    options.preferredNode ??
    (marks.find(({ isFocused }) => isFocused) ?? marks.at(-1))?.node ??
    null;
  const { arrows, isThinned } = layoutArrows(messages, {
    rows,
    marks,
    xs,
    pitch,
    until,
    endY: Math.max(rows.at(-1)?.bottom ?? 0, height - FLIGHT_END_MARGIN),
    boldEvents: new Set(focusedRow?.events),
    preferredNode,
    // The event in which a program failed is not in the trace.
    getUs: (event) => (event < run.trace.length ? run.trace.timeUs(event) : -1),
  });
  const partitions = layoutPartitions(run, lanes, rows, height);
  const onlyNode = isThinned ? preferredNode : null;
  return { width, height, pitch, lanes, partitions, arrows, marks, onlyNode };
}
