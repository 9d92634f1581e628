/** Tests that shared captions use the algorithm's word for its leader. */
import i18next from 'i18next';
import { expect, it } from 'vitest';
import { createExportTextFormatter } from '../../export/exportTextFormatter';
import { initTranslations } from '../../i18n/initTranslations';
import { narrationTexts } from '../../narration/narrationTexts';
import { createNarrationPhrase, formatPhrase } from '../../narration/phraseFormat';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { createPhraseTranslator } from './translateCaptions';

it.each([
  ['master', { algorithm: 'chubby', params: { clients: 0 } }],
  ['master', { algorithm: 'chubby' }],
  ['leader', { algorithm: 'raft' }],
])('says "%s" in the shared captions of %j, on the page and in exports', async (word, setup) => {
  initTranslations({}, narrationTexts);
  const run = await openScenarioDocument({ nodes: 3, ...setup });
  const phrase = createNarrationPhrase('stateSomeBelieveDown', { leader: 'n1', nodes: 'n2, n3' });
  const text = formatPhrase(phrase, createPhraseTranslator(i18next, run.algorithm));
  expect(text).toContain(`There is no ${word} because n1 is down`);
  expect(createExportTextFormatter(run).say(phrase)).toBe(text);
});
