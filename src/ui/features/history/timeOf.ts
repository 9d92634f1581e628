/** When something may be done in a run, as a person types it. */
import type { Micros } from '../../../engine/protocol';
import { untilUsOf } from '../../../scenario/shift';
import type { Scenario } from '../../../scenario/types';
import { figureIn } from '../../../scenario/figure';
import { usIn } from '../../lib/typed';

/** What a typed time means, or the key of the sentence that says why it cannot be; `us`: the time in that sentence. */
export type Typed =
  | { readonly ok: true; readonly us: Micros }
  | { readonly ok: false; readonly key: string; readonly us: Micros };

/** `fromUs`: nothing can be done before it. */
export function timeOf(text: string, scenario: Scenario, fromUs: Micros): Typed {
  const us = usIn(text);
  const refused = (key: string, at: Micros = 0): Typed => ({ ok: false, key, us: at });
  if (us === null) {
    const [digits = ''] = /^[^a-z]*/i.exec(text) ?? [];
    return refused((figureIn(digits) ?? 0) < 0 ? 'done.below0' : 'done.bad');
  }
  const endUs = untilUsOf(scenario);
  if (endUs !== null && us > endUs) return refused('done.late', endUs);
  return us < fromUs ? refused('done.early', fromUs) : { ok: true, us };
}
