/**
 * Builds the mark for a node: glyph, fill, badge, believed leader, log cells and counters. Reads
 * only the state at the playhead, never later events.
 */
import type {
  Face,
  Held,
  NodeId,
  VoterGroups,
  NodeView,
  Ornament,
  TimerView,
  Micros,
  WorldView,
} from '../engine/protocol';
import { chronicleOf } from '../narration/chronicle';
import { heldNow } from '../narration/obstacle';
import { canBothLead } from '../narration/rivals';
import { hasLed } from '../narration/state';
import type { RunView } from '../session/types';
import type { LabelForm } from './labelDetail';
import type { LabelPlace } from './labels';
import { chipsOf, plateOf } from './ornaments';
import { ornamentOf, ringOf } from './rings';
import type { Positions } from './positions';
import type {
  CellsMark,
  FlagMark,
  LabelMark,
  NodeGlyph,
  NodeMark,
  Point,
  SceneView,
} from './types';

/** Number of most recent log entries shown beside a node. */
const CELLS_MAX = 4;
/** Duration of the leader's heartbeat pulse, as a fraction of the heartbeat period. */
const PULSE_SHARE = 0.45;

/** Values that are computed once per scene and shared by all node marks. */
export interface Instant {
  readonly run: RunView;
  readonly world: WorldView;
  readonly us: Micros;
  readonly face: Face;
  readonly seated: ReadonlySet<NodeId>;
  /**
   * For each node, the leader that a majority of the live candidates in its partition believe in.
   * Absent if there is no majority.
   */
  readonly common: ReadonlyMap<NodeId, NodeId | null>;
  readonly detectionUs: Micros;
  readonly routineUs: Micros;
  /** The longest duration among the current countdowns with each timer name. */
  readonly longestUs: ReadonlyMap<string, Micros>;
  /** The countdown timer shown for each live node. */
  readonly countdowns: ReadonlyMap<NodeId, TimerView>;
  /** The wait that must expire before a new leader can take over, or null. */
  readonly held: Held | null;
  /** True while there is no established leader. */
  readonly racing: boolean;
  /** The node that times out next while there is no established leader, otherwise null. */
  readonly first: NodeId | null;
}

/**
 * Returns the timer to show as a node's countdown arc. Failure detection timeouts take priority,
 * then the earliest timer.
 */
function countdownOf(node: NodeView, face: Face): TimerView | null {
  if (face.roles[node.role]?.passive) return null;
  let best: TimerView | null = null;
  let bestDetects = false;
  for (const timer of node.timers) {
    const wait = face.waits[timer.name];
    if (wait === undefined || !wait.arc) continue;
    const detects = wait.detection === true;
    if (
      best === null ||
      (detects && !bestDetects) ||
      (detects === bestDetects && timer.dueUs < best.dueUs)
    ) {
      best = timer;
      bestDetects = detects;
    }
  }
  return best;
}

/**
 * Finds, within each partition group, the leader that more than half of the live candidates believe
 * in.
 */
function commonBeliefs({ groups, node }: WorldView): Instant['common'] {
  const common = new Map<NodeId, NodeId | null>();
  for (const group of groups) {
    const live = group.map(node).filter(({ up, candidate }) => up && candidate);
    const votes = new Map<NodeId | null, number>();
    for (const { belief } of live) votes.set(belief.leader, (votes.get(belief.leader) ?? 0) + 1);
    for (const [leader, count] of votes) {
      if (count * 2 > live.length) for (const { id } of live) common.set(id, leader);
    }
  }
  return common;
}

export function instantOf(run: RunView, nodes: readonly NodeView[]): Instant {
  const { face } = run.algorithm;
  const world = run.world;
  const periods = face.periods(run.params);
  const countdowns = new Map<NodeId, TimerView>();
  const longestUs = new Map<string, Micros>();
  let first: NodeView | null = null;
  for (const node of nodes) {
    if (!node.up) continue;
    const timer = countdownOf(node, face);
    if (timer === null) continue;
    countdowns.set(node.id, timer);
    const spanUs = timer.dueUs - timer.setUs;
    longestUs.set(timer.name, Math.max(spanUs, longestUs.get(timer.name) ?? 0));
    const best = first === null ? undefined : countdowns.get(first.id);
    if (!node.paused && (best === undefined || timer.dueUs < best.dueUs)) first = node;
  }
  const racing = world.seats.length === 0;
  return {
    run,
    world,
    us: run.playhead.us,
    face,
    seated: new Set(world.seats.map((seat) => seat.node)),
    common: commonBeliefs(world),
    detectionUs: periods.detectionUs,
    routineUs: periods.routineUs,
    longestUs,
    countdowns,
    held: heldNow(run),
    racing,
    first: racing && first !== null ? first.id : null,
  };
}

/** True if a node is down and its disk has been erased. */
export function isWiped(run: RunView, { id, up }: NodeView): boolean {
  return !up && chronicleOf(run).node(id).wiped.after(run.playhead.event);
}

/**
 * Returns 1 just after the leader sends heartbeats, fading to 0. The send time is inferred from
 * when the next heartbeat timer was set.
 */
export function pulseOf(at: Instant, node: NodeView): number {
  if (!node.up || node.paused || !at.seated.has(node.id)) return 0;
  let age = Infinity;
  for (const timer of node.timers) {
    if (at.face.waits[timer.name]?.heartbeat === true) age = Math.min(age, at.us - timer.setUs);
  }
  const whole = at.routineUs * PULSE_SHARE;
  return whole > 0 && age < whole ? 1 - age / whole : 0;
}

export function glyphOf(at: Instant, node: NodeView): NodeGlyph {
  return node.up ? (at.face.roles[node.role]?.glyph ?? 'plain') : 'crashed';
}

/**
 * Returns the flag that shows which leader a node follows. A node that believes in itself has a
 * crown instead.
 */
export function flagOf(at: Instant, node: NodeView): FlagMark | null {
  if (!node.up || !node.candidate || node.belief.leader === node.id) return null;
  const leader = node.belief.leader;
  const common = at.common.get(node.id);
  return { leader, differs: common !== undefined && common !== null && leader !== common };
}

export function cellsOf(node: NodeView, ornaments: readonly Ornament[]): CellsMark | null {
  const log = ornamentOf(ornaments, 'log');
  if (log === undefined || log.cells.length === 0 || !node.up) return null;
  const skipped = Math.max(0, log.cells.length - CELLS_MAX);
  return {
    terms: log.cells.slice(skipped),
    committed: Math.max(0, log.committed - Math.max(0, log.first - 1) - skipped),
    before: Math.max(0, log.first - 1) + skipped,
  };
}

/** Returns whether a live node's clock runs fast or slow, or null if it is accurate. */
export function clockOf({ up, clock }: NodeView): NodeMark['clock'] {
  if (!up || clock.ppm === 0) return null;
  return clock.ppm > 0 ? 'fast' : 'slow';
}

/** True if one of the node's timers is overdue because timers are being held. */
export function holdsTimer({ world, us }: Instant, node: NodeView): boolean {
  if (!node.up || node.paused || !world.holding.includes('timers')) return false;
  return node.timers.some((timer) => timer.dueUs < us);
}

/** Smallest node radius, in px, at which names on the vote ring are readable. */
const NAMED_RING_MIN = 25;

const NOTHING: readonly Ornament[] = [];

/** Returns the decorations that the algorithm gives a node. A crashed node has none. */
export function wornBy(at: Instant, node: NodeView): readonly Ornament[] {
  return node.up ? at.face.ornaments(node.state, at.world, node.id) : NOTHING;
}

/**
 * Counts supporters against the majority needed. With several voter groups, reports the group that
 * is furthest from a majority.
 */
function shareOf(some: readonly NodeId[], groups: VoterGroups) {
  const shares = groups.map((group) => ({
    have: group.filter((id) => some.includes(id)).length,
    need: (group.length >> 1) + 1,
  }));
  return shares.reduce((least, one) =>
    one.have - one.need < least.have - least.need ? one : least,
  );
}

/**
 * Formats "have/need": the reachable nodes that accept this node as leader, out of those that its
 * leadership rule requires. Shown if support is too low (a paused leader stays established while
 * the others elect a new one) or if some nodes are unreachable. Empty otherwise.
 */
function agreed({ run, world, seated }: Instant, { id, belief }: NodeView): string {
  const { mandate } = run.algorithm;
  if (belief.leader !== id || mandate === 'granted') return '';
  const up = world.candidates.map((one) => world.node(one)).filter((one) => one.up);
  const near = up.filter((one) => world.linked(id, one.id) && world.linked(one.id, id));
  if (mandate !== 'majority' && seated.has(id) && near.length === up.length) return '';
  const believers = near.filter((one) => one.belief.leader === id).map((one) => one.id);
  if (mandate !== 'majority') return `${believers.length}/${near.length}`;
  const { have, need } = shareOf(
    believers,
    run.algorithm.voters?.(world, id) ?? [world.candidates],
  );
  return have >= need ? '' : `${have}/${need}`;
}

/**
 * True if the node has just won and the others have not heard yet: enough of them are reachable and
 * none knows of a newer attempt. This distinguishes it from a stale leader.
 */
function isElected({ run, world, us, seated }: Instant, { id, belief }: NodeView): boolean {
  const { mandate } = run.algorithm;
  if (belief.leader !== id || seated.has(id) || mandate === 'granted') return false;
  if (mandate === 'majority' && hasLed(run, id, belief.attempt, us)) return false;
  const near = world.candidates
    .filter((one) => one !== id && world.linked(id, one) && world.linked(one, id))
    .map((one) => world.node(one))
    .filter((one) => one.up);
  const groups = run.algorithm.voters?.(world, id) ?? [world.candidates];
  const { have, need } = shareOf([id, ...near.map((one) => one.id)], groups);
  const isNewest = near.every(
    (one) => one.belief.leader === id || (one.belief.attempt ?? -1) < (belief.attempt ?? 0),
  );
  return (mandate !== 'majority' || have >= need) && isNewest;
}

/** True if the node is one of several simultaneous leaders that can each make decisions. */
function isSplit({ run, world, seated }: Instant, { id, up }: NodeView): boolean {
  return up && seated.has(id) && canBothLead(run, world.seats);
}

function isSuperseded({ run, world, seated }: Instant, { id, belief }: NodeView): boolean {
  if (run.algorithm.mandate !== 'majority' || !seated.has(id)) return false;
  return world.seats.some(({ attempt }) => attempt > (belief.attempt ?? 0));
}

function badgeOf(at: Instant, node: NodeView, view: SceneView): string {
  if (!node.up) return '';
  const badge = (at.face.kinds?.[node.kind]?.badge ?? at.face.badge)(node.state);
  return badge === null ? '' : `${view.words(badge.word)} ${badge.value}`;
}

/** True for label formats with space for the badge, flag and chips. */
function hasRows(form: LabelForm): boolean {
  return form === 'rows' || form === 'short';
}

/**
 * True if the node has voted for a candidate. Such a node has no leader yet, but is not shown with
 * a "?" flag.
 */
function backs(ornaments: readonly Ornament[]): boolean {
  return ornamentOf(ornaments, 'backs') !== undefined;
}

/** Builds a node's label with as much content as its format allows. */
function labelMark(
  at: Instant,
  node: NodeView,
  point: Point,
  place: LabelPlace,
  words: { readonly badge: string; readonly tally: string },
  ornaments: readonly Ornament[],
  view: SceneView,
): LabelMark {
  const { form } = place;
  const nameOnly = form === 'name' || form === 'small';
  const rows = hasRows(form);
  // A one-line label has space for the vote tally or the term, but not both.
  const badge = nameOnly || (form === 'line' && words.tally !== '') ? '' : words.badge;
  return {
    box: { x: point.x + place.dx, y: point.y + place.dy, w: place.w, h: place.h },
    stageWidth: view.width,
    form,
    align: place.align,
    badge,
    flag:
      !rows || words.tally !== '' || (node.belief.leader === null && backs(ornaments))
        ? null
        : flagOf(at, node),
    tally: nameOnly ? '' : words.tally,
    cells: form === 'rows' ? cellsOf(node, ornaments) : null,
    chips: rows ? chipsOf(ornaments, view.words) : [],
  };
}

export function nodeMark(
  at: Instant,
  node: NodeView,
  ornaments: readonly Ornament[],
  point: Point,
  plan: Positions,
  place: LabelPlace | undefined,
  view: SceneView,
): NodeMark {
  const badge = badgeOf(at, node, view);
  const named = plan.detail === 'words' && plan.nodeRadius >= NAMED_RING_MIN;
  const ring = ringOf(at, node, ornaments, named);
  const elected = node.up && isElected(at, node);
  const isAlone = !node.up || elected;
  const tally =
    ring?.kind === 'voters' ? `${ring.have}/${ring.need}` : isAlone ? '' : agreed(at, node);
  const kind = at.face.kinds?.[node.kind];
  const queue = ornamentOf(ornaments, 'queue');
  const role = at.face.roles[node.role];
  const roleWord = role?.word ?? '';
  return {
    id: node.id,
    x: point.x,
    y: point.y,
    radius: plan.nodeRadius,
    glyph: glyphOf(at, node),
    kind: kind?.glyph ?? 'server',
    kindWord: kind?.word ?? '',
    roleWord,
    roleDoes: role?.does ?? roleWord,
    roleSaid: roleWord === '' ? '' : view.words(roleWord),
    seated: node.up && at.seated.has(node.id),
    superseded: isSuperseded(at, node),
    elected,
    split: isSplit(at, node),
    up: node.up,
    paused: node.up && node.paused,
    writing: node.up && node.writingUntilUs !== null,
    clock: clockOf(node),
    diskStuck: node.up && node.diskStuck,
    heldTimer: holdsTimer(at, node),
    wiped: isWiped(at.run, node),
    belief: node.up ? node.belief.leader : null,
    badge,
    // A ring would hide the pulse.
    pulse: ring === null ? pulseOf(at, node) : 0,
    ring,
    plate: plateOf(ornaments),
    place: queue?.place ?? 0,
    label:
      place === undefined
        ? null
        : labelMark(at, node, point, place, { badge, tally }, ornaments, view),
    selected: view.selected === node.id,
    gathered: view.gathered.includes(node.id),
  };
}
