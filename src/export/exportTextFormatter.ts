/** Translates and formats the text in exported files. Works in both the browser and the CLI. */
import type { TOptions } from 'i18next';
import { createInstance } from 'i18next';
import { narrationTexts as narration } from '../narration/narrationTexts';
import { NARRATION_NAMESPACE, formatPhrase, getSharedValues } from '../narration/phraseFormat';
import type { PhraseFormatter } from '../narration/phraseFormat';
import type { StageViewOptions } from '../drawing/types';
import { diagramTexts } from '../i18n/en/diagrams';
import { legendTexts } from '../i18n/en/legend';
import { initialPageTexts } from '../i18n/en/initialPage';
import { stepsTexts } from '../i18n/en/steps';
import { stepsImageTexts } from '../i18n/en/stepsImage';
import { storyboardTexts } from '../i18n/en/storyboard';
import { timeNavigationTexts } from '../i18n/en/timeNavigation';
import { timelineTexts } from '../i18n/en/timeline';
import type { RunView } from '../session/types';
import { getTimeUnit } from '../scenario/displayUnit';
import { createPlaceholderFormatter } from '../i18n/placeholderFormatter';
import type { TimeFormatter } from '../i18n/timeFormatter';
import { getTimeFormatter } from '../i18n/timeFormatter';

/** English is the only language so far. */
const LANGUAGE = 'en';

const UI_TEXTS = {
  ...initialPageTexts,
  ...diagramTexts,
  ...legendTexts,
  ...timeNavigationTexts,
  ...timelineTexts,
  ...stepsTexts,
  ...stepsImageTexts,
  ...storyboardTexts,
};

export interface ExportTextFormatter extends TimeFormatter {
  /** Translates a UI text key. */
  readonly t: StageViewOptions['words'];
  /** Translates one of the algorithm's text keys. */
  readonly words: StageViewOptions['words'];
  readonly say: PhraseFormatter;
}

/** `lazyTexts` are texts of the algorithm that load separately, such as its vote predictor's. */
export function createExportTextFormatter(
  run: Pick<RunView, 'algorithm' | 'scenario' | 'nodeWord'>,
  lazyTexts: { readonly [key: string]: string } = {},
): ExportTextFormatter {
  const { algorithm, scenario, nodeWord } = run;
  const texts = algorithm.presentation.texts.en;
  const formats = createPlaceholderFormatter(() => getTimeUnit(scenario), nodeWord);
  const i18n = createInstance().use(formats);
  void i18n.init({
    lng: LANGUAGE,
    resources: {
      [LANGUAGE]: {
        page: UI_TEXTS,
        face: { ...texts, ...lazyTexts },
        [NARRATION_NAMESPACE]: narration,
      },
    },
    keySeparator: false,
    nsSeparator: ':',
    interpolation: { escapeValue: false, defaultVariables: getSharedValues(texts) },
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
    ...getTimeFormatter(scenario),
  };
}
