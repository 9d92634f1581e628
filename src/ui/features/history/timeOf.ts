/** Parses and validates the time that a user types for a command. */
import type { Micros } from '../../../engine/protocol';
import { untilUsOf } from '../../../scenario/shift';
import type { Scenario } from '../../../scenario/types';
import { figureIn } from '../../../scenario/figure';
import { usIn } from '../../lib/typed';

/**
 * The parsed time, or the i18n key of an error. In an error, `us` is the limit that the message
 * mentions.
 */
export type Typed =
  | { readonly ok: true; readonly us: Micros }
  | { readonly ok: false; readonly key: string; readonly us: Micros };

/** `fromUs` is the earliest allowed time. */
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
