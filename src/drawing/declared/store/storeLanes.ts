/** Draws what runs between the candidates and a store's card: lanes, watch arrows and their tears. */
import type { NodeId, StorePanel } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { FigureLineMark, FigureTagMark } from '../../figureTypes';
import { MIN_FONT_PX } from '../../fontMetrics';
import { distance, trimSegment, getPointBetween } from '../../geometry';
import { findNodeDecoration } from '../../nodes/timerAndVoteRingMarks';
import type { NetworkLinkMark, Point, StageScene, StageViewOptions } from '../../types';
import { areApart, buildLink, buildTag, buildTear, getWatchStyle } from '../figures';
import type { StoreArrangement } from './storeGeometry';
import type { Slot } from './storeSlots';
import { FOLD } from './storeSlots';

/** Returns the server that a candidate is connected to, if any, and the row that it watches. */
export function getConnection({ world, algorithm }: RunView, { nodes }: StorePanel, id: NodeId) {
  const { up, state } = world.node(id);
  const decorations = up ? algorithm.presentation.decorations(state, world, id) : [];
  const ties = decorations.flatMap((one) => (one.kind === 'tie' ? one.to : []));
  return {
    server: ties.find((to) => nodes.includes(to)),
    watched: findNodeDecoration(decorations, 'watchRow')?.row,
  };
}

/** A lane is gold if its node holds the leading row or believes so, and dashed if it is not running or has lost its row. */
export function getLaneStyle(
  { world, algorithm }: RunView,
  { card }: StorePanel,
  id: NodeId,
): Omit<FigureLineMark, 'points'> {
  const { up, paused, role } = world.node(id);
  const rows = card.rows.filter(({ owner }) => owner === id);
  const owned = rows.filter(({ status }) => status !== 'deleted');
  const holds = owned.some(({ status }) => status === 'leading');
  const claims = up && ['crown', 'keeps'].includes(algorithm.presentation.roles[role]?.glyph ?? '');
  return {
    tone: holds || claims ? 'leading' : 'plain',
    isDashed: !up || paused || (owned.length === 0 && rows.length > 0) || (claims && !holds),
    ...(owned.length > 0 && { end: 'dot', legend: 'owns' }),
  };
}

/** Collects the marks of one frame. */
export class LaneMarks {
  readonly lines: FigureLineMark[] = [];
  readonly arrows: FigureLineMark[] = [];
  readonly tags: FigureTagMark[] = [];
  readonly links: NetworkLinkMark[] = [];
  readonly tears: (readonly [Point, Point])[] = [];

  constructor(
    private readonly run: RunView,
    private readonly view: StageViewOptions,
    private readonly store: StorePanel,
    private readonly slots: readonly Slot[],
    private readonly layout: StoreArrangement,
  ) {}

  addCandidate(id: NodeId, at: Point, { messages }: StageScene): void {
    const { run, store } = this;
    const { server: connected, watched } = getConnection(run, store, id);
    // A candidate that is still looking for a server asks one after the other.
    const server = connected ?? messages.findLast(({ from }) => from === id)?.to;
    const points = this.layout.getLane(id, at);
    const isPartitioned = this.addLane([id], server, { ...getLaneStyle(run, store, id), points });
    if (server !== undefined && server !== store.leader && store.nodes.length > 1)
      this.tags.push({
        ...buildTag(server, trimSegment(...points, this.layout.ruleBox ? 19 : 10)[1], MIN_FONT_PX),
        legend: 'via',
      });
    if (watched !== undefined) this.addWatch([id], at, watched, isPartitioned);
  }

  /** The folded candidates share one lane, and one arrow to the leading row or the row above them. */
  addFold(ids: readonly NodeId[], at: Point): void {
    const { run, store, layout } = this;
    const points = layout.getLane(ids[0] as NodeId, at);
    const isDashed = ids.every((id) => getLaneStyle(run, store, id).isDashed);
    const isPartitioned = this.addLane(ids, undefined, { tone: 'plain', isDashed, points });
    this.tags.push(buildTag(`${ids.length} more`, at, layout.ruleBox ? 16 : MIN_FONT_PX));
    const watched = ids.map((id) => getConnection(run, store, id).watched);
    for (const [line, { row }] of this.slots.entries()) {
      if (!row || !(row.isShared || row.status === 'leading' || this.slots[line + 1] === FOLD))
        continue;
      const watchers = ids.filter((_, index) => watched[index] === row.id);
      if (watchers.length > 0) this.addWatch(watchers, at, row.id, isPartitioned);
    }
  }

  /** Returns true if a partition tears the lane. */
  private addLane(
    ids: readonly NodeId[],
    connected: NodeId | undefined,
    line: FigureLineMark,
  ): boolean {
    const { run, store } = this;
    const server =
      connected ??
      store.leader ??
      store.nodes.find((id) => run.world.node(id).up) ??
      (store.nodes[0] as NodeId);
    const [start, end] = line.points as [Point, Point];
    const link = buildLink(run, this.view, ids[0] as NodeId, server, start, end);
    const partitionedCount = ids.filter((id) => areApart(run.world, id, server)).length;
    this.links.push({ ...link, carries: ids });
    // A link that is cut by itself has its own picture.
    if (link.state === 'whole' || link.crossesPartition)
      this.lines.push(run.world.node(server).up ? line : { ...line, isDashed: true });
    if (partitionedCount > 0) this.tears.push(buildTear(start, end, 0.5, 26));
    if (partitionedCount > 0 && partitionedCount < ids.length)
      this.tags.push(
        buildTag(`×${partitionedCount}`, getPointBetween(start, end, 0.75), MIN_FONT_PX),
      );
    return partitionedCount === ids.length;
  }

  private addWatch(ids: readonly NodeId[], at: Point, rowId: string, isPartitioned: boolean): void {
    const { slots, layout } = this;
    const { cardBox, headingHeight, rowHeight, plan } = layout;
    const line = slots.findIndex((slot) => slot.row?.id === rowId);
    const row = slots[line]?.row;
    // The row is folded, or it is gone and the notification is on its way.
    if (!row) return;
    const y = cardBox.y + headingHeight + (line + 0.5) * rowHeight;
    const rowsAway = (at.y - y) / rowHeight;
    // Arrows end beside the owner's lane. At a lock, which has none, they spread out.
    const offset = row.isShared
      ? (0.9 * rowsAway) / slots.length - 0.45
      : 0.28 * Math.sign(rowsAway);
    const end = { x: cardBox.x - 2, y: y + offset * rowHeight };
    const start = {
      x: at.x + 0.95 * plan.nodeRadius,
      y: at.y - 0.55 * plan.nodeRadius * Math.sign(rowsAway),
    };
    // The eye stays between two lanes.
    const share = Math.min(
      0.5,
      (rowHeight / 2 - 0.55 * plan.nodeRadius) / Math.abs(end.y - start.y),
    );
    const eye = getPointBetween(
      start,
      end,
      Math.max(isPartitioned ? share / 2 : share, 22 / distance(start, end)),
    );
    const style = getWatchStyle(this.run.world, ids[0] as NodeId, row.owner);
    this.arrows.push({ ...style, points: [start, end], eye, legend: 'watch' });
    if (isPartitioned) this.tears.push(buildTear(start, end, 0.68, 20));
    if (ids.length > 1)
      this.tags.push(buildTag(`×${ids.length}`, { x: eye.x + 34, y: eye.y }, MIN_FONT_PX));
  }
}
