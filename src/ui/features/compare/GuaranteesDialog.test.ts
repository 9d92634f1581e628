/** Tests the sentences that explain a cell of the Guarantees dialog. */
import { t } from 'i18next';
import { expect, it } from 'vitest';
import { FAULT_TABLE } from '../../../experiments/faultTable';
import { compareTexts } from '../../../i18n/en/compare';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { initTranslations, registerUiTranslations } from '../../../i18n/initTranslations';
import { narrationTexts } from '../../../narration/narrationTexts';
import { createSession } from '../../../session/createSession';
import { loadAlgorithmWithProperties } from '../../state/persistence/loadAlgorithm';
import { describeOutcome } from './GuaranteesDialog';

initTranslations(initialPageTexts, narrationTexts);
registerUiTranslations(compareTexts);

it.each([
  ['bully', 'crash and restart', /^For a while there are two active leaders\.$/],
  ['successor-watch', 'crash and restart', /two active leaders\. Violated: “At most one/],
  ['raft', 'symmetric partition', /stale leader, which cannot commit\.$/],
])('describes %s under %s', async (algorithm, fault, text) => {
  const loaded = await loadAlgorithmWithProperties(algorithm);
  const run = createSession({ v: 2, algorithm, nodes: 5 }, loaded!);
  const row = FAULT_TABLE.find(({ name }) => name === fault)!;
  expect(describeOutcome(t, row, run)).toMatch(text);
});
