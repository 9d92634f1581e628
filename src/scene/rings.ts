/**
 * Chooses the one ring drawn around a node. In order of priority: votes, lease, time window, arc,
 * countdown. Remaining time is measured on the clock that the timer runs on, using only the state
 * at the playhead.
 */
import type { NodeView, Ornament, TimerView, Micros } from '../engine/protocol';
import { leftUs, timerOf } from '../narration/left';
import { TAU } from './geometry';
import type { Instant } from './nodeMarks';
import type { RingMark, SegmentMark } from './types';

const TOP = -0.25 * TAU;
/**
 * If the holder's lease outlasts the service's by less than this fraction, the difference is too
 * small to draw.
 */
const DANGER_MIN = 0.004;

type Of<K extends Ornament['kind']> = Extract<Ornament, { kind: K }>;

/** Returns the first decoration of the given kind. */
export function ornamentOf<K extends Ornament['kind']>(
  ornaments: readonly Ornament[],
  kind: K,
): Of<K> | undefined {
  return ornaments.find((one): one is Of<K> => one.kind === kind);
}

function part(left: Micros | null, whole: Micros): number {
  if (left === null || whole <= 0) return 0;
  return Math.max(0, Math.min(1, left / whole));
}

/**
 * Returns the duration that a full circle represents. Timers with the same name share a scale, so a
 * shorter arc expires sooner. The scale is the longest detection timeout or, for much shorter waits
 * such as a ping reply, the longest such wait.
 */
function scaleOf(at: Instant, timer: TimerView): Micros {
  const longest = at.longestUs.get(timer.name) ?? 0;
  return longest * 3 <= at.detectionUs ? longest : Math.max(at.detectionUs, longest);
}

/** More vote segments than this cannot be distinguished around a small node. */
const SEGMENTS_MAX = 15;

/**
 * Builds a ring with one segment per voter, in the same order as the nodes on the stage. With many
 * voters it is a gauge instead, which fills clockwise from the top toward a notch at the quorum.
 * The two are never combined, because a gauge beside the segments of n1 and n2 would suggest that
 * those two had voted.
 */
function votersRing(ornament: Of<'voters'>, named: boolean): RingMark {
  const count = Math.max(1, ornament.voters.length);
  const size = TAU / count;
  const gap = Math.min(0.12, size * 0.16);
  const start = TOP - size / 2;
  const segments = ornament.voters.map((voter, index): SegmentMark => ({
    node: voter.node,
    from: start + index * size + gap / 2,
    to: start + (index + 1) * size - gap / 2,
    vote: voter.vote,
  }));
  let have = 0;
  for (const voter of ornament.voters) if (voter.vote === 'yes') have++;
  return {
    kind: 'voters',
    segments,
    need: ornament.notch,
    have,
    crowd: count > SEGMENTS_MAX,
    filled: TOP + Math.min(count, have) * size,
    notch: TOP + Math.min(count, ornament.notch) * size,
    named,
    word: ornament.label ?? '',
  };
}

function leaseRing(lease: Of<'lease'>, { world, us }: Instant): RingMark | null {
  const holder = lease.holder === null ? null : leftUs(world, us, lease.holder);
  const service = lease.service === null ? null : leftUs(world, us, lease.service);
  const held = holder === null || holder <= 0 ? null : part(holder, lease.wholeUs);
  const waits = service === null || service <= 0 ? null : part(service, lease.wholeUs);
  if (held === null && waits === null) return null;
  const from = waits ?? 0;
  const danger = held !== null && held - from > DANGER_MIN ? ([from, held] as const) : null;
  return { kind: 'lease', holder: held, service: waits, danger, word: lease.label };
}

function windowRing(window: Of<'window'>, node: NodeView, us: Micros): RingMark | null {
  const timer = timerOf(node, window.timer, window.key);
  if (timer === undefined) return null;
  const share = part(timer.dueUs - us, timer.dueUs - timer.setUs);
  return { kind: 'window', share, word: window.label };
}

function arcRing(arc: Of<'arc'>, { world, us }: Instant): RingMark | null {
  const left = leftUs(world, us, arc.until);
  if (left === null || left <= 0) return null;
  const share = part(left, arc.wholeUs);
  return { kind: 'arc', share, danger: arc.danger === true, word: arc.label };
}

/** Returns the ring for a decoration, or null if it has nothing to show now. */
function ringOfOrnament(
  at: Instant,
  node: NodeView,
  ornament: Ornament,
  named: boolean,
): RingMark | null {
  switch (ornament.kind) {
    case 'voters':
      return at.seated.has(node.id) ? null : votersRing(ornament, named);
    case 'lease':
      return leaseRing(ornament, at);
    case 'window':
      return windowRing(ornament, node, at.us);
    case 'arc':
      return arcRing(ornament, at);
    default:
      return null;
  }
}

/** Shows the remaining time on the node that is delaying a leadership takeover. */
function heldRing(at: Instant, node: NodeView): RingMark | null {
  if (at.held === null) return null;
  const { until, wholeUs, label } = at.held;
  const keeper = 'clock' in until ? until.clock : until.of;
  return keeper === node.id ? arcRing({ kind: 'arc', until, wholeUs, label }, at) : null;
}

const ORDER = ['voters', 'lease', 'window', 'arc'] as const;

/** Returns the ring to draw around a node at the playhead, or null. */
export function ringOf(
  at: Instant,
  node: NodeView,
  ornaments: readonly Ornament[],
  named: boolean,
): RingMark | null {
  if (!node.up) return null;
  const held = heldRing(at, node);
  if (held !== null) return held;
  for (const kind of ORDER) {
    for (const one of ornaments) {
      if (one.kind !== kind) continue;
      const ring = ringOfOrnament(at, node, one, named);
      if (ring !== null) return ring;
    }
  }
  const timer = at.countdowns.get(node.id);
  if (timer === undefined) return null;
  return {
    kind: 'countdown',
    share: part(timer.dueUs - at.us, scaleOf(at, timer)),
    racing: at.racing,
    first: at.first === node.id,
    word: at.face.waits[timer.name]?.until ?? '',
  };
}
