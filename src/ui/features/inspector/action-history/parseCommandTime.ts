/** Parses and validates the time that a user types for a command. */
import type { Micros } from '../../../../engine/protocol';
import { getRunEndUs } from '../../../../scenario/editing/commandTimeShift';
import type { Scenario } from '../../../../scenario/types';
import { parseTypedNumber } from '../../../../scenario/parsing/parseTypedNumber';
import { parseTimeInput } from '../../../lib/timeInput';

/**
 * The parsed time, or the i18n key of an error message. For an error, `us` is the time limit that
 * the message mentions.
 */
export type ParsedCommandTime =
  | { readonly ok: true; readonly us: Micros }
  | { readonly ok: false; readonly key: string; readonly us: Micros };

/** Parses the time typed for a command. `fromUs` is the earliest allowed time. */
export function parseCommandTime(
  text: string,
  scenario: Scenario,
  fromUs: Micros,
): ParsedCommandTime {
  const us = parseTimeInput(text);
  const fail = (key: string, at: Micros = 0): ParsedCommandTime => ({ ok: false, key, us: at });
  if (us === null) {
    const [digits = ''] = /^[^a-z]*/i.exec(text) ?? [];
    return fail((parseTypedNumber(digits) ?? 0) < 0 ? 'done.below0' : 'done.bad');
  }
  const endUs = getRunEndUs(scenario);
  if (endUs !== null && us > endUs) return fail('done.late', endUs);
  return us < fromUs ? fail('done.early', fromUs) : { ok: true, us };
}
