/**
 * Computes the leader bar's geometry from the facts of a run. Everything is placed on one linear
 * time scale, so nothing moves during playback except when the time span doubles.
 */
import { ticks } from 'd3';
import type { Micros } from '../../engine/protocol';
import { SIGNS, SIGN_NAMES } from '../../narration/beat';
import type { Sign } from '../../narration/beat';
import { bandsOf, crowdsOf, cutPieces, gapsOf, isInside, sharedOf } from './stripBands';
import { beliefLines } from './stripBeliefs';
import type { Mark, MarkSign, Moment, Scale, StripInput, StripPicture } from './stripTypes';

/** The leader bar's initial time span, which doubles whenever the run reaches its end. */
export const FIRST_SPAN_US = 2_000_000;

const MINUTE_US = 60_000_000;

/** Markers closer than this are grouped. Extra icons and counts widen a group. */
export const MERGE_PX = 12;
export const SIGN_PX = 10;
const COUNT_PX = 20;

/** Returns the smallest doubling of the initial span that extends past the simulated time. */
export function spanFor(frontierUs: Micros): Micros {
  let span = FIRST_SPAN_US;
  while (span <= frontierUs) span *= 2;
  return span;
}

export function stripPicture(input: StripInput): StripPicture {
  const { spanUs, widthPx } = input;
  const x: Scale = (us) => (Math.min(us, spanUs) / spanUs) * widthPx;
  const crowds = crowdsOf(input.reigns, input);
  const pieces = cutPieces(input.reigns, spanUs).filter(
    ({ fromUs, toUs }) => !isInside(crowds, x(fromUs), x(toUs)),
  );
  return {
    bands: bandsOf(pieces, input, x),
    shared: sharedOf(pieces, input, x),
    gaps: gapsOf(pieces, input, x),
    crowds,
    lines: beliefLines(input, x).filter((line) => !isInside(crowds, line.x, line.x + line.width)),
    marks: mergeMarks(input.moments, x, widthPx),
    ticks: ticksOf(spanUs, Math.max(2, Math.floor(widthPx / 120)))
      .filter((us) => us < spanUs * 0.98)
      .map((us) => ({ us, x: x(us) })),
  };
}

/** Returns about `count` round tick times. For long runs they are round numbers of minutes. */
function ticksOf(spanUs: Micros, count: number): Micros[] {
  const unitUs = spanUs > 4 * MINUTE_US ? MINUTE_US : 1;
  return ticks(0, spanUs / unitUs, count).map((at) => at * unitUs);
}

/** A group with more icons than this omits their counts, which would take too much of the bar. */
const COUNTED_SIGNS = 2;

/**
 * Returns the markers that determine a group's icons: those flagged `always`, or all of them if
 * none is.
 */
const toldOf = (members: readonly Moment[]): readonly Moment[] =>
  members.some(({ always }) => always) ? members.filter((one) => one.always) : members;

/**
 * Builds a group's icons: one per severe kind, and one for the rest, which is generic if their
 * kinds differ. Election attempts get no icon of their own next to their outcome.
 */
function signsOf(members: readonly Moment[]): readonly MarkSign[] {
  const told = toldOf(members);
  const kinds = SIGN_NAMES.filter((kind) => told.some((one) => one.kind === kind));
  const isGrave = (kind: Sign): boolean => SIGNS[kind].grave === true;
  const others = kinds.filter((kind) => !isGrave(kind));
  const count = (kind: Sign): number => told.filter((one) => one.kind === kind).length;
  const shown = kinds.filter(isGrave).map((kind) => ({ kind, count: count(kind) }));
  const [rest] = others;
  if (rest !== undefined) {
    const sum = others.reduce((all, kind) => all + count(kind), 0);
    shown.push({ kind: others.length === 1 ? rest : 'other', count: sum });
  }
  const isShort = shown.length <= COUNTED_SIGNS;
  let dx = 0;
  return shown.map((sign) => {
    const counted = isShort && sign.count > 1;
    const at = dx;
    dx += SIGN_PX + (counted ? COUNT_PX : 0);
    return { ...sign, look: SIGNS[sign.kind], dx: at, counted };
  });
}

/** Returns the width of a group's icons and counts, in px. */
function widthOf(signs: readonly MarkSign[]): number {
  const last = signs.at(-1);
  return MERGE_PX + (last === undefined ? 0 : last.dx + (last.counted ? COUNT_PX : 0));
}

/**
 * Merges each marker into the previous group if it falls within that group's width (at least 12
 * px). Severe kinds keep their own icon.
 */
export function mergeMarks(moments: readonly Moment[], x: Scale, widthPx: number): Mark[] {
  // Clamps the position so that the marker is not clipped at either end of the bar.
  const placeOf = ({ us }: Moment): number =>
    Math.min(widthPx - MERGE_PX / 2, Math.max(MERGE_PX / 2, x(us)));
  /** A group is positioned at its first marker that has an icon. */
  const beginOf = (members: readonly Moment[]): number => {
    const [first] = toldOf(members);
    return first === undefined ? 0 : placeOf(first);
  };
  const groups: Moment[][] = [];
  for (const moment of [...moments].sort((a, b) => a.us - b.us || a.event - b.event)) {
    const group = groups.at(-1);
    const isNear =
      group !== undefined && placeOf(moment) - beginOf(group) < widthOf(signsOf(group));
    if (isNear) group.push(moment);
    else groups.push([moment]);
  }
  return groups.map((members) => {
    const signs = signsOf(members);
    // Keeps all of the group's icons inside the right end of the bar.
    const end = Math.max(MERGE_PX / 2, widthPx - widthOf(signs) + MERGE_PX / 2);
    return { x: Math.min(beginOf(members), end), signs, moments: members };
  });
}

/**
 * Returns the fraction of a horizontal drag that moves the playhead: 1 on the bar, and less as the
 * pointer moves above it.
 */
export function scrubShare(risePx: number): number {
  const beyond = Math.max(0, risePx - 24);
  return 1 / (1 + beyond / 32);
}
