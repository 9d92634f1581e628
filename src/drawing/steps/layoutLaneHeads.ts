/** Lays out the names above the lanes of a diagram of steps. */
import type { NodeId } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import type { LaneStatus } from './diagramTypes';
import { getLanePitch, getLaneX, readLaneStatus } from './layoutLanes';

export const LANE_HEADS_HEIGHT = 48;

export interface LaneHead {
  readonly node: NodeId;
  /** The name, shortened if it does not fit. */
  readonly text: string;
  readonly x: number;
  readonly status: LaneStatus;
  /** The size of the disc around the name, or null if there is no room for one. */
  readonly disc: { readonly width: number; readonly height: number } | null;
  /** True if the name is turned on its side. */
  readonly isTurned: boolean;
}

const MAX_DISC_SIZE = 30;
const MIN_PITCH = { forDiscs: 27, forEveryName: MIN_FONT_PX };
/** Narrower lanes are named only at this interval. */
const NAMED_LANE_INTERVAL = 10;

const measure = (text: string): number => estimateTextWidth(text, MIN_FONT_PX, true);

/** Keeps the end of a name if its number is there, and otherwise its start. */
export function shortenName(name: string, width: number): string {
  if (measure(name) <= width) return name;
  const keep = (count: number): string =>
    /\d$/.test(name) ? `…${name.slice(-count)}` : `${name.slice(0, count)}…`;
  let count = name.length;
  while (count > 1 && measure(keep(count)) > width) count--;
  return keep(count);
}

/** The statuses are those after `events` events. */
export function layoutLaneHeads(
  run: RunView,
  width: number,
  events: number,
  nodes: readonly NodeId[] = run.world.ids,
): readonly LaneHead[] {
  const pitch = getLanePitch(width, nodes.length);
  const widest = Math.max(...nodes.map(measure));
  const interval = pitch < MIN_PITCH.forEveryName ? NAMED_LANE_INTERVAL : 1;
  const hasDiscs = pitch >= Math.max(MIN_PITCH.forDiscs, widest + 9);
  const isTurned = interval === 1 && pitch < widest + 2;
  const height = Math.min(MAX_DISC_SIZE, pitch - 2);
  const room = isTurned ? LANE_HEADS_HEIGHT - 4 : pitch * interval;
  return nodes.flatMap((node, lane) => {
    if (lane % interval !== 0) return [];
    const disc = hasDiscs ? { width: Math.max(height, measure(node) + 8), height } : null;
    const [x, status] = [getLaneX(pitch, lane), readLaneStatus(run, node, events)];
    return [{ node, text: shortenName(node, room), x, status, disc, isTurned }];
  });
}
