/** Converts network link rules to form fields, and edited fields to the rules to set. */
import { figureIn } from '../../../scenario/figure';
import type { Delay, LinkRules } from '../../../scenario/types';

export interface Fields {
  readonly loss: string;
  readonly duplicate: string;
  readonly from: string;
  readonly to: string;
  readonly fifo: boolean;
}

/** Holds the i18n key of a validation error. */
export type Refused = { readonly refused: string };

const MOST_MS = 14_400_000;

const percent = (share = 0): string => String(Math.round(share * 100_000) / 1000);

/** For a distribution, the range is from its minimum to its 99th percentile. */
function endsOf(delay: Delay | undefined): readonly [number, number] {
  if (delay === undefined) return [5, 15];
  if (typeof delay === 'number') return [delay, delay];
  return 'dist' in delay ? [delay.min, delay.p99] : delay;
}

export function fieldsOf(rules: LinkRules): Fields {
  const [from, to] = endsOf(rules.delayMs);
  return {
    loss: percent(rules.loss),
    duplicate: percent(rules.duplicate),
    from: String(from),
    to: String(to),
    fifo: rules.fifo === true,
  };
}

/** Rounds to three decimals. Returns null if the text is not a number within the range. */
function figure(text: string, least: number, most: number): number | null {
  const value = figureIn(text) ?? NaN;
  return value >= least && value <= most ? Math.round(value * 1000) / 1000 : null;
}

/** Returns null if the text is not a valid delay. */
export const delayMsIn = (text: string): number | null => figure(text, 0.001, MOST_MS);

/** Returns only the rules that the user changed, or a validation error. */
export function changes(before: Fields, after: Fields): LinkRules | Refused {
  const loss = figure(after.loss, 0, 100);
  const duplicate = figure(after.duplicate, 0, 100);
  if (loss === null || duplicate === null) return { refused: 'rules.refused.percent' };
  const from = delayMsIn(after.from);
  const to = delayMsIn(after.to);
  if (from === null || to === null) return { refused: 'rules.refused.delay' };
  if (from > to) return { refused: 'rules.refused.order' };
  const delayed = after.from !== before.from || after.to !== before.to;
  return {
    ...(after.loss !== before.loss && { loss: loss / 100 }),
    ...(after.duplicate !== before.duplicate && { duplicate: duplicate / 100 }),
    ...(delayed && { delayMs: from === to ? from : ([from, to] as const) }),
    ...(after.fifo !== before.fifo && { fifo: after.fifo }),
  };
}
