/** Converts each key event of a run into a marker for the leader bar. */
import { BEATS, staysMarked } from '../../narration/beat';
import type { Beat } from '../../narration/beat';
import { beatsOf } from '../../narration/beats';
import type { RunView } from '../../session/types';
import type { Moment } from './stripTypes';

const known = new WeakMap<readonly Beat[], readonly Moment[]>();

/** Key events are immutable, so a growing run needs markers only for its new events. */
const ofBeat = new WeakMap<Beat, Moment>();

/**
 * Returns the markers for the run so far. The array keeps its identity until a key event is added.
 */
export function moments(run: RunView): readonly Moment[] {
  const beats = beatsOf(run).all;
  let marks = known.get(beats);
  if (marks === undefined) known.set(beats, (marks = beats.map(momentOf)));
  return marks;
}

function momentOf(beat: Beat): Moment {
  let moment = ofBeat.get(beat);
  if (moment === undefined) {
    const { us, until, phrase } = beat;
    const { sign } = BEATS[beat.kind];
    moment = { kind: sign, us, event: until, always: staysMarked(beat), phrase };
    ofBeat.set(beat, moment);
  }
  return moment;
}
