/** Translates and formats the text in exported files. Works in both the browser and the CLI. */
import type { TOptions } from 'i18next';
import { createInstance } from 'i18next';
import type { Micros, TranslatablePhrase } from '../engine/protocol';
import { narrationTexts as narration } from '../narration/narrationTexts';
import { NARRATION_NAMESPACE, applyLeaderWord, formatPhrase } from '../narration/phraseFormat';
import type { StageViewOptions } from '../scene/types';
import { formatLeaderBarAxisTick, formatTime } from '../i18n/formatNumbersAndTimes';
import { legendTexts } from '../i18n/en/legend';
import { initialPageTexts } from '../i18n/en/initialPage';
import { timeNavigationTexts } from '../i18n/en/timeNavigation';
import { timelineTexts } from '../i18n/en/timeline';
import { formatZoomedAxisTick } from '../i18n/formatAxisTick';
import { TIME_UNIT_OPTIONS, getRunLanguage, timeUnitPostProcessor } from '../i18n/timeUnit';
import type { RunView } from '../session/types';

/** English is the only language so far. */
const LANGUAGE = 'en';

const UI_TEXTS = { ...initialPageTexts, ...legendTexts, ...timeNavigationTexts, ...timelineTexts };

export interface ExportTextFormatter {
  /** Translates a UI text key. */
  readonly t: StageViewOptions['words'];
  /** Translates one of the algorithm's text keys. */
  readonly words: StageViewOptions['words'];
  readonly say: (phrase: TranslatablePhrase) => string;
  readonly instant: (us: Micros) => string;
  readonly axis: (us: Micros, lastUs: Micros) => string;
  /** Formats an axis label with enough decimals to distinguish ticks that are `stepUs` apart. */
  readonly fineAxis: (us: Micros, stepUs: Micros, lastUs: Micros) => string;
}

/** `lazyTexts` are texts of the algorithm that load separately, such as its vote predictor's. */
export function createExportTextFormatter(
  { algorithm: { presentation }, scenario }: Pick<RunView, 'algorithm' | 'scenario'>,
  lazyTexts: { readonly [key: string]: string } = {},
): ExportTextFormatter {
  const language = getRunLanguage(scenario, LANGUAGE);
  const i18n = createInstance().use(timeUnitPostProcessor);
  void i18n.init({
    ...TIME_UNIT_OPTIONS,
    lng: language,
    resources: {
      [LANGUAGE]: {
        page: UI_TEXTS,
        face: { ...presentation.texts.en, ...lazyTexts },
        [NARRATION_NAMESPACE]: applyLeaderWord(narration, presentation.texts.en['leaderWord']),
      },
    },
    keySeparator: false,
    nsSeparator: ':',
    interpolation: { escapeValue: false },
    initAsync: false,
  });
  const createTranslator =
    (ns: string): StageViewOptions['words'] =>
    (key, values: TOptions = {}) =>
      i18n.t(key, { ns, ...values });
  const words = createTranslator('face');
  return {
    t: createTranslator('page'),
    words,
    say: (phrase) => formatPhrase(phrase, words),
    instant: (us) => formatTime(us, language),
    axis: (us, lastUs) => formatLeaderBarAxisTick(us, lastUs, language),
    fineAxis: (us, stepUs, lastUs) => formatZoomedAxisTick(us, stepUs, lastUs, language),
  };
}
