/**
 * Fills placeholders in lesson text with metrics from the run: `{{downtimeMs}}` becomes `287 ms`.
 * Reading the values from the run keeps the text consistent with what actually happened.
 */
import type { Micros } from '../engine/protocol';
import { figureNames, figureOver } from '../session/figures';
import type { Judged } from '../session/goals';
import { leaderlessSpans, sharedUs } from '../session/leaderless';
import type { Playhead, Reign } from '../session/types';

/** Matches a `{{name}}` placeholder. */
const SLOT = /\{\{\s*([A-Za-z]+)\s*\}\}/g;

/** Examples: `0 ms`, `9.5 ms`, `287 ms`, `1.2 s`, `12 s`. */
export function duration(ms: number): string {
  if (ms < 10) return `${Math.round(ms * 10) / 10} ms`;
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  const seconds = ms / 1000;
  return `${seconds < 9.95 ? Math.round(seconds * 10) / 10 : Math.round(seconds)} s`;
}

type Tell = (run: Judged, from: Playhead, to: Playhead) => string;

function reignAt({ reigns }: Judged, us: Micros): Reign | undefined {
  return reigns.findLast(({ fromUs, toUs }) => fromUs <= us && (toUs === null || toUs > us));
}

const leaderAt = (run: Judged, us: Micros): string => reignAt(run, us)?.leader ?? 'nobody';

/** Formats the term, ballot or epoch of the leader at the given time. */
const attemptAt = (run: Judged, us: Micros): string => String(reignAt(run, us)?.attempt ?? 'none');

/** Placeholders that are available in addition to the run's metrics. */
const WORDS: Readonly<Record<string, Tell>> = {
  /** The leader at the end of the time range. */
  leader: (run, _from, to) => leaderAt(run, to.us),
  /** The leader at the start of the scene. */
  oldLeader: (run, from) => leaderAt(run, from.us),
  /** The leader's term, ballot or epoch. */
  attempt: (run, _from, to) => attemptAt(run, to.us),
  oldAttempt: (run, from) => attemptAt(run, from.us),
  /** Time without a leader during the last election that ended in the time range. */
  downtimeMs: (run, from, to) => {
    const last = run.elections.findLast(
      ({ endUs }) => endUs !== null && endUs > from.us && endUs <= to.us,
    );
    const spans = leaderlessSpans(run.reigns, to.us);
    return duration(last ? sharedUs(spans, last.startUs, last.endUs ?? to.us) / 1000 : 0);
  },
  /** The duration of the time range. */
  lengthMs: (_run, from, to) => duration((to.us - from.us) / 1000),
};

export const WORD_NAMES: readonly string[] = Object.keys(WORDS);

/** Returns the placeholder names that lesson text may use with this run. */
export function slotNames(run: Judged): readonly string[] {
  return [...WORD_NAMES, ...figureNames(run)];
}

/** Returns the names of the placeholders that appear in `text`. */
export function slotsOf(text: string): readonly string[] {
  return [...text.matchAll(SLOT)].map(([, name = '']) => name);
}

function valueOf(name: string, run: Judged, from: Playhead, to: Playhead): string | null {
  if (Object.hasOwn(WORDS, name)) return WORDS[name]?.(run, from, to) ?? null;
  const value = figureOver(run, name, from, to);
  if (value === null) return null;
  return name.endsWith('Ms') ? duration(value) : String(Math.round(value * 100) / 100);
}

/**
 * Replaces placeholders with values measured between `from` and `to`. Unknown placeholders are left
 * unchanged.
 */
export function fillText(text: string, run: Judged, from: Playhead, to: Playhead): string {
  return text.replace(SLOT, (slot, name: string) => valueOf(name, run, from, to) ?? slot);
}

/**
 * Rewrites each `{{name}}` that is not in `names` as `{name}`, so that it is no longer treated as a
 * placeholder.
 */
export function withSlots(text: string, names: readonly string[]): string {
  return text.replace(SLOT, (slot, name: string) => (names.includes(name) ? slot : `{${name}}`));
}
