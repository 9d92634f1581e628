/**
 * Chooses the caption shown during playback: the most important recent key event, or else the state
 * of the cluster. While paused or stepping, `describeEvent` provides the caption instead.
 */
import type { Phrase, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import type { Beat } from './beat';
import { POINT, beatsOf } from './beats';
import { chronicleOf } from './chronicle';
import { inPlay } from './inPlay';
import { obstacle } from './obstacle';
import { secondsBefore } from './pace';
import { stateSentence } from './state';
import { followersOf } from './turnPhrase';

/** How long a key event stays in the caption, in wall-clock seconds. */
export const CAPTION_SECONDS = 1.8;

export interface Caption {
  readonly phrase: Phrase;
  /**
   * A second sentence giving the reason, shown if it fits. Null if the first sentence already gives
   * the reason.
   */
  readonly more: Phrase | null;
  /** Time of the key event, or null if the caption describes the state of the cluster. */
  readonly us: Micros | null;
  readonly beat: Beat | null;
}

const last = new WeakMap<RunView, Caption>();

/**
 * Returns the caption at `us`. `pace` is 'auto' or a speed in virtual ms per wall-clock second. The
 * same object is returned while the text is unchanged, so callers can compare by identity.
 */
export function captionAt(run: RunView, us: Micros, pace: number | 'auto'): Caption {
  const fromUs =
    pace === 'auto' ? secondsBefore(run, us, CAPTION_SECONDS) : us - CAPTION_SECONDS * pace * 1000;
  // The first key event of a run is at time 0, and must be included in any window that reaches back
  // to 0.
  const beats = beatsOf(run);
  let beat = beats.gravest(fromUs === 0 ? -1 : fromUs, us);
  while (beat !== null && isOutdated(run, beat, us)) beat = beats.gravest(beat.us, us);
  const before = last.get(run);
  if (beat !== null && before?.beat === beat) return before;
  const said: Caption =
    beat === null
      ? { phrase: standing(run, us), more: null, us: null, beat: null }
      : { ...inPlay(run, beat), us: beat.us, beat };
  if (before !== undefined && beat === null && before.beat === null && same(before, said)) {
    return before;
  }
  last.set(run, said);
  return said;
}

/**
 * Returns true if the cluster at `us` contradicts a key event's present-tense caption: a node no
 * longer believes that it is the leader, or the caption counts followers and their number has
 * changed.
 */
function isOutdated(
  run: RunView,
  { kind, node, phrase, until, us: beatUs }: Beat,
  us: Micros,
): boolean {
  // Violations and scenario highlights report an event rather than a state, so they stay long
  // enough to be read.
  if (beatUs === us || kind === 'broken' || kind === 'ended' || phrase.key === POINT) return false;
  const { believers } = chronicleOf(run);
  const current = believers.at(us).map((believer) => believer.node);
  if (believers.after(until).some((believer) => !current.includes(believer.node))) return true;
  if (node === null || !/:(accepted(In)?|takesLeadUnheard(In)?)$/.test(phrase.key)) return false;
  return followersOf(run, node, until) !== followersOf(run, node, run.trace.countAt(us));
}

/**
 * Describes the state of the cluster at `us`. At the playhead, anything that blocks an election or
 * the leader takes precedence.
 */
function standing(run: RunView, us: Micros): Phrase {
  return (us === run.playhead.us ? obstacle(run) : null) ?? stateSentence(run, us);
}

function same(a: Caption, b: Caption): boolean {
  return (
    a.phrase.key === b.phrase.key &&
    JSON.stringify(a.phrase.values) === JSON.stringify(b.phrase.values)
  );
}
