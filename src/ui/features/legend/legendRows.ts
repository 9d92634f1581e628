/** Gives a legend entry its icon and its text. */
import i18next from 'i18next';
import type { LegendEntry } from '../../../drawing/legend/buildLegend';
import { formatLegendEntry } from '../../../drawing/legend/legendText';
import type { StageScene, StageViewOptions } from '../../../drawing/types';
import type { Algorithm } from '../../../engine/protocol';
import { legendTexts } from '../../../i18n/en/legend';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { LegendIconProps } from '../../../render/LegendIcon';

registerUiTranslations(legendTexts);

export interface LegendRow {
  readonly icon: LegendIconProps;
  readonly text: string;
}

export function buildLegendRows(
  entries: readonly LegendEntry[],
  scene: StageScene,
  algorithm: Algorithm,
  words: StageViewOptions['words'],
  length: 'full' | 'short',
): readonly LegendRow[] {
  const dots = scene.messages.some(({ form }) => form === 'dot');
  const translate: typeof words = (id, values = {}) => i18next.t(id, values);
  return entries.map(({ key, of }) => ({
    icon: { of: key, initial: of.legendInitials[key], dots },
    text: formatLegendEntry(key, of, algorithm, translate, words, length),
  }));
}
