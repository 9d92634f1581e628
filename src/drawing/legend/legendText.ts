/**
 * Formats the text of a legend entry. An algorithm's own wording takes priority over the generic
 * wording.
 */
import type { Algorithm } from '../../engine/protocol';
import type { StageLegendContent } from './buildLegend';
import type { LegendKey } from './legendSymbolIds';
import type { StageViewOptions } from '../types';

/** The legend entries that an algorithm can reword by defining a `mark.<key>` translation. */
const OVERRIDABLE_KEYS: readonly LegendKey[] = ['leader', 'claims', 'cells', 'ringStep'];

/** An entry lists up to this many meanings. With more, it uses the generic text. */
const MAX_MEANINGS = 3;

/**
 * Matches the explanation at the end of a legend text, which starts with a parenthesis or a colon.
 */
const DETAILS = /( \(|: ).*/;

/**
 * Returns the text of a legend entry. `translateUi` looks up the app's texts, and
 * `translateAlgorithm` looks up the algorithm's texts.
 */
export function formatLegendEntry(
  key: LegendKey,
  { legendWords, areClaimsStale }: StageLegendContent,
  { leadershipRule, presentation }: Pick<Algorithm, 'leadershipRule' | 'presentation'>,
  translateUi: StageViewOptions['words'],
  translateAlgorithm: StageViewOptions['words'],
  length: 'full' | 'short' = 'full',
): string {
  const shorten = (text: string): string => (length === 'full' ? text : text.replace(DETAILS, ''));
  const label = (id: string): string =>
    Object.hasOwn(presentation.messages, id) ? id : translateAlgorithm(id);
  const hasOverride = OVERRIDABLE_KEYS.includes(key) && `mark.${key}` in presentation.texts.en;
  const textKeys = legendWords[key] ?? (hasOverride ? `mark.${key}` : '');
  // One symbol can have several meanings, which are stored as space-separated translation keys.
  const meanings = textKeys === '' ? [] : [...new Set(textKeys.split(' ').map(label).map(shorten))];
  if (meanings.length > 0 && meanings.length <= MAX_MEANINGS) {
    const names = meanings.join(translateUi('legend.or'));
    // One type of reply can carry either answer.
    if ((key === 'grant' || key === 'refusal') && /Reply$/.test(names))
      return `${names} (${translateUi(`legend.${key}`)})`;
    return key === 'heartbeat' && !/heartbeat/i.test(names)
      ? `${names} ${translateUi('legend.asHeartbeat', { context: leadershipRule })}`
      : names;
  }
  if (key === 'claims' && areClaimsStale === true) return shorten(translateUi('legend.stale'));
  return shorten(translateUi(`legend.${key}`, { context: leadershipRule }));
}

/** A periodic message can be drawn both as a heart and as a pill. The legend lists its name once. */
export function omitRepeatedMessage<
  Row extends { readonly icon: { readonly of: LegendKey }; readonly text: string },
>(rows: readonly Row[]): readonly Row[] {
  const tickNames = rows.find(({ icon }) => icon.of === 'heartbeat')?.text.split(' ') ?? [];
  return rows.filter(({ icon, text }) => icon.of !== 'routine' || !tickNames.includes(text));
}
