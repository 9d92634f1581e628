/**
 * Computes the geometry of the leader bar, which shows who led when. Everything is placed on one
 * linear time scale, so nothing moves during playback except when the time span doubles.
 */
import { ticks } from 'd3';
import type { Micros } from '../../engine/protocol';
import {
  EVENT_SYMBOL_STYLES,
  EVENT_SYMBOLS_BY_SEVERITY,
} from '../../narration/key-events/keyEvent';
import type { EventSymbol, KeyEventKind } from '../../narration/key-events/keyEvent';
import type { RunView } from '../../session/types';
import { getKeyEventMarkers } from './keyEventMarkers';
import { layOutStatusBar } from './statusBarLayout';
import type {
  KeyEventMarkerGroup,
  MarkerGroupIcon,
  KeyEventMarker,
  TimeToPixelScale,
  TimeAxisTick,
  LeaderBarLayout,
} from './leaderBarTypes';
import { ROUND_US } from '../../narration/rounds/rounds';
import { getKeyEvents } from '../../narration/key-events/keyEventList';

/** The leader bar's initial time span, which doubles whenever the run reaches its end. */
export const INITIAL_LEADER_BAR_SPAN_US = 500_000;
/** The initial span under textbook timing. */
const INITIAL_ROUNDS = 10;

/**
 * The kinds of event that get an icon above the leader bar. Elections and lost leadership need no
 * icon, because the bar itself shows them.
 */
export const LEADER_BAR_SYMBOLS: readonly EventSymbol[] = [
  'violation',
  'crash',
  'partition',
  'fault',
  'repair',
];

const MINUTE_US = 60_000_000;

/** Event markers that are closer together than this are merged into one group. */
export const EVENT_MARKER_MERGE_DISTANCE_PX = 12;
export const MARKER_ICON_WIDTH_PX = 12;
const COUNT_PX = 20;

/**
 * Returns the time span that the leader bar shows. The initial span is doubled until it covers all
 * of the simulated time.
 */
export function getLeaderBarSpanUs(
  frontierUs: Micros,
  hasRounds = false,
  initialUs = INITIAL_LEADER_BAR_SPAN_US,
): Micros {
  let span = hasRounds ? INITIAL_ROUNDS * ROUND_US : initialUs;
  while (span <= frontierUs) span *= 2;
  return span;
}

/** Only the first `markerCount` key events get a marker. */
export function buildLeaderBarLayout(
  run: RunView,
  spanUs: Micros,
  widthPx: number,
  markerCount = Infinity,
): LeaderBarLayout {
  const x: TimeToPixelScale = (us) => (Math.min(us, spanUs) / spanUs) * widthPx;
  const keyEvents = getKeyEvents(run).all;
  const markers = getKeyEventMarkers(run).flatMap((marker, at) => {
    if (at >= markerCount || !LEADER_BAR_SYMBOLS.includes(marker.kind)) return [];
    // Where the future is hidden, the latest fault does not say what it leads to.
    const phrase = marker.us === keyEvents[markerCount - 1]?.us && keyEvents[at]?.faultPhrase;
    return phrase ? { ...marker, phrase } : marker;
  });
  return {
    bar: layOutStatusBar(run, spanUs, widthPx),
    marks: groupNearbyEventMarkers(markers, x, widthPx),
    ticks: layOutTimeAxis(spanUs, widthPx),
  };
}

/** Places ticks at round times. For long runs they are round numbers of minutes. */
export function layOutTimeAxis(spanUs: Micros, widthPx: number): readonly TimeAxisTick[] {
  const unitUs = spanUs > 4 * MINUTE_US ? MINUTE_US : 1;
  return ticks(0, spanUs / unitUs, Math.max(2, Math.floor(widthPx / 120)))
    .map((at) => at * unitUs)
    .filter((us) => us < spanUs * 0.98)
    .map((us) => ({ us, x: (us / spanUs) * widthPx }));
}

/**
 * A group of merged event markers shows a count beside each icon only if it has at most this many
 * icons.
 */
const MAX_ICONS_WITH_COUNTS = 2;

/**
 * Returns the markers that get an icon when several are merged. These are the markers with `always`
 * set, or all markers if none has it.
 */
const getProminentMarkers = (members: readonly KeyEventMarker[]): readonly KeyEventMarker[] =>
  members.some(({ always }) => always) ? members.filter((one) => one.always) : members;

/**
 * Chooses the icons for a group of merged event markers. Each severe kind of event gets its own
 * icon, and the other events share one. An election's start gets no icon if its outcome is in the
 * same group.
 */
function buildGroupIcons(members: readonly KeyEventMarker[]): readonly MarkerGroupIcon[] {
  const prominent = getProminentMarkers(members);
  const kinds = EVENT_SYMBOLS_BY_SEVERITY.filter((kind) =>
    prominent.some((one) => one.kind === kind),
  );
  const isSevere = (kind: EventSymbol): boolean => EVENT_SYMBOL_STYLES[kind].isCritical === true;
  const others = kinds.filter((kind) => !isSevere(kind));
  const count = (kind: EventSymbol): number => prominent.filter((one) => one.kind === kind).length;
  const shown = kinds.filter(isSevere).map((kind) => ({ kind, count: count(kind) }));
  const [rest] = others;
  if (rest !== undefined) {
    const sum = others.reduce((all, kind) => all + count(kind), 0);
    shown.push({ kind: others.length === 1 ? rest : 'other', count: sum });
  }
  // The markers are in time order, and so are the icons and their labels.
  const findFirst = (kind: EventSymbol): number =>
    prominent.findIndex((one) => (kind === 'other' ? !isSevere(one.kind) : one.kind === kind));
  shown.sort((a, b) => findFirst(a.kind) - findFirst(b.kind));
  const isShort = shown.length <= MAX_ICONS_WITH_COUNTS;
  let dx = 0;
  return shown.map((sign) => {
    const counted = isShort && sign.count > 1;
    const at = dx;
    dx += MARKER_ICON_WIDTH_PX + (counted ? COUNT_PX : 0);
    return { ...sign, look: EVENT_SYMBOL_STYLES[sign.kind], dx: at, counted };
  });
}

/** Returns the total width of a row of event icons and their counts, in px. */
function getGroupWidth(signs: readonly MarkerGroupIcon[]): number {
  const last = signs.at(-1);
  return (
    EVENT_MARKER_MERGE_DISTANCE_PX +
    (last === undefined ? 0 : last.dx + (last.counted ? COUNT_PX : 0))
  );
}

/**
 * Merges event markers that would overlap on the leader bar. Severe events keep their own icons.
 */
export function groupNearbyEventMarkers(
  moments: readonly KeyEventMarker[],
  x: TimeToPixelScale,
  widthPx: number,
): KeyEventMarkerGroup[] {
  // Clamps the position so that the marker is not clipped at either end of the bar.
  const getMarkerX = ({ us }: KeyEventMarker): number =>
    Math.min(
      widthPx - EVENT_MARKER_MERGE_DISTANCE_PX / 2,
      Math.max(EVENT_MARKER_MERGE_DISTANCE_PX / 2, x(us)),
    );
  /**
   * Returns the x coordinate for a group of merged markers, which is that of the first marker with
   * an icon.
   */
  const getGroupX = (members: readonly KeyEventMarker[]): number => {
    const [first] = getProminentMarkers(members);
    return first === undefined ? 0 : getMarkerX(first);
  };
  const groups: KeyEventMarker[][] = [];
  for (const marker of [...moments].sort((a, b) => a.us - b.us || a.event - b.event)) {
    const group = groups.at(-1);
    const isNear =
      group !== undefined &&
      getMarkerX(marker) - getGroupX(group) < getGroupWidth(buildGroupIcons(group));
    if (isNear) group.push(marker);
    else groups.push([marker]);
  }
  const placed = groups.map((members) => {
    const signs = buildGroupIcons(members);
    // Keeps the icons from overflowing the right end of the bar.
    const end = Math.max(
      EVENT_MARKER_MERGE_DISTANCE_PX / 2,
      widthPx - getGroupWidth(signs) + EVENT_MARKER_MERGE_DISTANCE_PX / 2,
    );
    return { x: Math.min(getGroupX(members), end), signs, moments: members };
  });
  return placed.map((group, at) => {
    const dx = getGroupWidth(group.signs) - 1;
    const nextX =
      (placed[at + 1]?.x ?? widthPx + EVENT_MARKER_MERGE_DISTANCE_PX) -
      EVENT_MARKER_MERGE_DISTANCE_PX;
    return { ...group, labelSpace: { dx, width: nextX - group.x - dx } };
  });
}

/** Key events whose label is more specific than the label of their symbol. */
const LABELED_EVENT_KINDS: readonly (KeyEventKind | 'expected')[] = [
  'expected',
  'twoLeaders',
  'pause',
  'resume',
  'restart',
  'cut',
  'heal',
];

/** Returns the most specific label that is true of all markers with this symbol, or null if none has it. */
export function getMarkerLabelKey(
  symbol: EventSymbol,
  markers: readonly KeyEventMarker[],
): EventSymbol | KeyEventKind | 'expected' | null {
  const matching = markers.filter(({ kind }) => kind === symbol);
  if (matching.length === 0) return null;
  return (
    LABELED_EVENT_KINDS.find((kind) => matching.every(({ eventKind }) => eventKind === kind)) ??
    symbol
  );
}

/**
 * Returns how strongly dragging moves the playhead. The factor is 1 on the bar and decreases as the
 * pointer moves above it.
 */
export function getScrubSensitivity(risePx: number): number {
  const beyond = Math.max(0, risePx - 24);
  return 1 / (1 + beyond / 32);
}
