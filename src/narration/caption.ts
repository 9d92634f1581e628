/**
 * What stands under the stage while the run plays: the gravest beat of the last moments, or else how
 * things stand. Paused or stepping, `stepSentence.ts` speaks instead.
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

/** Wall seconds for which a beat stays in the caption. */
export const CAPTION_SECONDS = 1.8;

export interface Caption {
  readonly phrase: Phrase;
  /** Why, in a sentence behind it where there is room; null where the first one says it. */
  readonly more: Phrase | null;
  /** The instant of the beat; null for a sentence about how things stand. */
  readonly us: Micros | null;
  readonly beat: Beat | null;
}

const last = new WeakMap<RunView, Caption>();

/**
 * The caption at `us` when virtual time runs at `pace`: Auto, or virtual ms per wall second. Returns the
 * same object while it says the same, so that it can be compared by identity.
 */
export function captionAt(run: RunView, us: Micros, pace: number | 'auto'): Caption {
  const fromUs =
    pace === 'auto' ? secondsBefore(run, us, CAPTION_SECONDS) : us - CAPTION_SECONDS * pace * 1000;
  // The first beat of a run lies at 0 and is part of any window that reaches back to it.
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
 * True if the cluster at `us` contradicts what a beat says about it in the present tense: a node has stopped believing
 * that it leads, or the beat counts followers and their number has changed.
 */
function isOutdated(
  run: RunView,
  { kind, node, phrase, until, us: beatUs }: Beat,
  us: Micros,
): boolean {
  // Violations and a scenario's highlight report an event, and need their time to be read.
  if (beatUs === us || kind === 'broken' || kind === 'ended' || phrase.key === POINT) return false;
  const { believers } = chronicleOf(run);
  const current = believers.at(us).map((believer) => believer.node);
  if (believers.after(until).some((believer) => !current.includes(believer.node))) return true;
  if (node === null || !/:(accepted(In)?|takesLeadUnheard(In)?)$/.test(phrase.key)) return false;
  return followersOf(run, node, until) !== followersOf(run, node, run.trace.countAt(us));
}

/** How things stand at `us`; at the playhead with what stands in the way of a leader. */
function standing(run: RunView, us: Micros): Phrase {
  return (us === run.playhead.us ? obstacle(run) : null) ?? stateSentence(run, us);
}

function same(a: Caption, b: Caption): boolean {
  return (
    a.phrase.key === b.phrase.key &&
    JSON.stringify(a.phrase.values) === JSON.stringify(b.phrase.values)
  );
}
