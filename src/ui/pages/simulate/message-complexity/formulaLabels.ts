/** The text of each line's label, and its place beside the chart. */
import type { TFunction } from 'i18next';
import { wrapGreedily } from '../../../../export/imageCaption';
import type { MeasuredLine } from './measureLines';

/** The widths of the classes `batch__name`, `batch__case` and `batch__condition`, as sizes of regular text. */
const FONT_PX = { name: 18, case: 15, condition: 13 };

export interface LabelRow {
  readonly kind: keyof typeof FONT_PX;
  readonly text: string;
}

/** A label states everything that its formula assumes, because the lines of a chart differ in that. */
export function listLabelRows(
  t: TFunction,
  line: MeasuredLine,
  showsName: boolean,
  widthPx: number,
): readonly LabelRow[] {
  const { name, when, types, topology } = line;
  const wrap = (kind: LabelRow['kind'], whole: string): readonly LabelRow[] =>
    wrapGreedily(whole, FONT_PX[kind], widthPx, 0).map((text) => ({ kind, text }));
  const formulaKind = showsName ? 'case' : 'name';
  const parts = [`${t(`batch.formulas.${line.case}`)}:`, line.text];
  const joined = wrap(formulaKind, parts.join(' '));
  const conditions = [
    t('complexity.when', { when }),
    types && t('complexity.types', { types }),
    topology && t('complexity.topology', { topology }),
  ];
  return [
    ...(showsName ? wrap('name', name) : []),
    // A line break never falls inside the formula.
    ...(joined.length === 1
      ? joined
      : parts.map((text): LabelRow => ({ kind: formulaKind, text }))),
    ...wrap('condition', conditions.filter(Boolean).join('; ')),
  ];
}

/** Moves labels until none overlap and all lie between 0 and `bottom`. Returns their tops. */
export function separateLabels(
  labels: readonly { readonly top: number; readonly height: number }[],
  bottom: number,
): readonly number[] {
  const tops = labels.map(() => 0);
  let free = 0;
  let remaining = labels.reduce((sum, { height }) => sum + height, 0);
  for (const [index, { top, height }] of [...labels.entries()].toSorted(
    (a, b) => a[1].top - b[1].top,
  )) {
    const placed = Math.max(free, Math.min(top, bottom - remaining));
    tops[index] = placed;
    free = placed + height;
    remaining -= height;
  }
  return tops;
}
