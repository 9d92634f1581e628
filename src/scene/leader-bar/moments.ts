/** The marks of the strip: each beat of a run as one. */
import { BEATS, staysMarked } from '../../narration/beat';
import type { Beat } from '../../narration/beat';
import { beatsOf } from '../../narration/beats';
import type { RunView } from '../../session/types';
import type { Moment } from './stripTypes';

const known = new WeakMap<readonly Beat[], readonly Moment[]>();

/** Beats do not change once told: a long run grows by the few that are new. */
const ofBeat = new WeakMap<Beat, Moment>();

/** The marks of the run so far; the same list while nothing was added. */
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
