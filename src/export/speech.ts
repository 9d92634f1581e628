/**
 * Translates and formats the text of exports, using the UI, narration and algorithm texts. Works in
 * both the browser and the CLI.
 */
import type { TOptions } from 'i18next';
import { createInstance } from 'i18next';
import type { Algorithm, Micros, Phrase } from '../engine/protocol';
import { texts as narration } from '../narration/texts';
import { NAMESPACE, say } from '../narration/words';
import type { SceneView } from '../scene/types';
import { axis, instant } from '../i18n/format';
import { legendTexts } from '../i18n/en/legend';
import { page } from '../i18n/en/page';
import { timeTexts } from '../i18n/en/time';
import { timelineTexts } from '../i18n/en/timeline';
import { fineAxis } from '../i18n/axis';

/** English is the only language so far. */
const LANGUAGE = 'en';

export interface Speech {
  /** Translates a UI text key. */
  readonly t: SceneView['words'];
  /** Translates one of the algorithm's text keys. */
  readonly words: SceneView['words'];
  readonly say: (phrase: Phrase) => string;
  readonly instant: (us: Micros) => string;
  readonly axis: (us: Micros) => string;
  /** Formats an axis label with enough decimals to distinguish ticks that are `stepUs` apart. */
  readonly fineAxis: (us: Micros, stepUs: Micros) => string;
}

export function speechOf({ face }: Pick<Algorithm, 'face'>): Speech {
  const i18n = createInstance();
  const ofPage = { ...page, ...legendTexts, ...timeTexts, ...timelineTexts };
  void i18n.init({
    lng: LANGUAGE,
    resources: { [LANGUAGE]: { page: ofPage, face: face.texts.en, [NAMESPACE]: narration } },
    keySeparator: false,
    nsSeparator: ':',
    interpolation: { escapeValue: false },
    initAsync: false,
  });
  const from =
    (ns: string): SceneView['words'] =>
    (key, values: TOptions = {}) =>
      i18n.t(key, { ns, ...values });
  const words = from('face');
  return {
    t: from('page'),
    words,
    say: (phrase) => say(phrase, words),
    instant: (us) => instant(us, LANGUAGE),
    axis: (us) => axis(us, LANGUAGE),
    fineAxis: (us, stepUs) => fineAxis(us, stepUs, LANGUAGE),
  };
}
