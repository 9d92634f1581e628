/** Tests that a screen reader gets what the arrows, bars and card show. */
import type { TFunction } from 'i18next';
import { expect, it } from 'vitest';
import { createExportTextFormatter } from '../../../export/exportTextFormatter';
import { screenReaderTexts } from '../../../i18n/en/screenReader';
import type { Scenario } from '../../../scenario/types';
import { createTestSession } from '../../../drawing/testing/fixtures';
import { describeRecords } from './describeRecords';
import { fillTemplate } from '../../../lib/textFormats';

async function describeRun(scenario: Partial<Scenario>) {
  const run = await createTestSession({ nodes: 3, initial: { leader: 'n3' }, ...scenario });
  run.seekUs(550_000);
  const { words } = createExportTextFormatter(run);
  const t = (key: keyof typeof screenReaderTexts, values = {}) =>
    fillTemplate(screenReaderTexts[key], values);
  return describeRecords(run, t as TFunction, words);
}

it('says who watches whom', async () => {
  expect(await describeRun({ algorithm: 'successor-watch' })).toEqual([
    'n1: watches n2',
    'n2: watches n3',
  ]);
});

it('reads the card and the countdowns', async () => {
  const [card, first] = await describeRun({ algorithm: 'chubby', params: { clients: 0 } });
  expect(card).toMatch(/^Master lease: n3, 2\.\d s left$/);
  expect(first).toMatch(/^n1: Promised to n3, 2\.\d s left$/);
});
