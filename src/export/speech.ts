/** The words of what is taken along: those of the page, of narration and of the algorithm, wherever it is made. */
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

/** The one language that there is so far. */
const LANGUAGE = 'en';

export interface Speech {
  /** A text of the page. */
  readonly t: SceneView['words'];
  /** A text of the algorithm. */
  readonly words: SceneView['words'];
  readonly say: (phrase: Phrase) => string;
  readonly instant: (us: Micros) => string;
  readonly axis: (us: Micros) => string;
  /** With as many decimals as ticks that far apart need. */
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
