/**
 * The reign strip as numbers: what is drawn where, from the facts of the run. Pure; the component only
 * paints it. Everything is placed on one linear scale from 0 to the span; nothing here moves while
 * the playhead does, except when the span doubles.
 */
import { ticks } from 'd3';
import type { Micros } from '../../engine/protocol';
import { SIGNS, SIGN_NAMES } from '../../narration/beat';
import type { Sign } from '../../narration/beat';
import { bandsOf, crowdsOf, cutPieces, gapsOf, isInside, sharedOf } from './stripBands';
import { beliefLines } from './stripBeliefs';
import type { Mark, MarkSign, Moment, Scale, StripInput, StripPicture } from './stripTypes';

/** The first span; it doubles when the run reaches its end. */
export const FIRST_SPAN_US = 2_000_000;

const MINUTE_US = 60_000_000;

/** Marks nearer than this become one; further signs and a count take more room. */
export const MERGE_PX = 12;
export const SIGN_PX = 10;
const COUNT_PX = 20;

/** The smallest doubled span that the run has not outgrown. */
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

/** About so many round instants; of a long run, round in minutes. */
function ticksOf(spanUs: Micros, count: number): Micros[] {
  const unitUs = spanUs > 4 * MINUTE_US ? MINUTE_US : 1;
  return ticks(0, spanUs / unitUs, count).map((at) => at * unitUs);
}

/** With more signs than this side by side, none has its count: they would take too much of the strip. */
const COUNTED_SIGNS = 2;

/** Those of a group that have a sign: what is always marked, else all. */
const toldOf = (members: readonly Moment[]): readonly Moment[] =>
  members.some(({ always }) => always) ? members.filter((one) => one.always) : members;

/**
 * What a group shows: a sign for each grave kind, and one for the rest: its own if it is of one kind, else the one
 * for anything. The tries of an election are not told apart from what they led to.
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

/** Room of a group on the strip: its signs side by side, with their counts. */
function widthOf(signs: readonly MarkSign[]): number {
  const last = signs.at(-1);
  return MERGE_PX + (last === undefined ? 0 : last.dx + (last.counted ? COUNT_PX : 0));
}

/** Marks within the room of a group, 12 px at least, join it; grave kinds stay visible. */
export function mergeMarks(moments: readonly Moment[], x: Scale, widthPx: number): Mark[] {
  // Whole at both ends of the strip.
  const placeOf = ({ us }: Moment): number =>
    Math.min(widthPx - MERGE_PX / 2, Math.max(MERGE_PX / 2, x(us)));
  /** Where the first of them stands that has a sign. */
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
    // Whole at the right end too, with all its signs.
    const end = Math.max(MERGE_PX / 2, widthPx - widthOf(signs) + MERGE_PX / 2);
    return { x: Math.min(beginOf(members), end), signs, moments: members };
  });
}

/** How much of a sideways move counts: all of it on the strip, less the further up the finger is. */
export function scrubShare(risePx: number): number {
  const beyond = Math.max(0, risePx - 24);
  return 1 / (1 + beyond / 32);
}
