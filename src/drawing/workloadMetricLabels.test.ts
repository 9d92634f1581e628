/**
 * Tests that workload metrics use the workload's own texts, and that alarm metrics appear only when
 * nonzero.
 */
import { expect, it } from 'vitest';
import { createTestSession } from './testing/fixtures';
import type { Scenario } from '../scenario/types';
import { loadWorkload } from '../workloads/registry';
import { getWorkloadMetricLabels } from './workloadMetricLabels';
import { fillTemplate } from '../lib/textFormats';

async function getMetricTexts(
  kind: string,
  preset: string,
  ms: number,
): Promise<readonly string[]> {
  const { presets } = await loadWorkload(kind);
  const scenario = presets.find(({ id }) => id === preset)?.scenario;
  const session = await createTestSession(scenario as Partial<Scenario>);
  session.seekUs(ms * 1000);
  const texts = session.algorithm.presentation.texts.en;
  const translate = (
    key: string,
    values: { readonly [name: string]: string | number } = {},
  ): string => fillTemplate(texts[key] ?? key, values);
  return getWorkloadMetricLabels(session, translate).map(
    (one) => `${one.words}${one.alarm ? '!' : ''}`,
  );
}

it('shows extra charges only when there are any', async () => {
  expect(await getMetricTexts('payments', 'twice', 1275)).toContain('extra charges: 1!');
  expect((await getMetricTexts('payments', 'fenced-bank', 1275)).join()).not.toContain('extra');
  expect(await getMetricTexts('payments', 'fenced-bank', 1275)).toContain('rejected: 1');
});

it('shows uptime as a percentage of elapsed time, and stale reads', async () => {
  expect(await getMetricTexts('orchestrator', 'no-election', 900)).toContain('API uptime: 100 %');
  expect((await getMetricTexts('orchestrator', 'no-election', 3500)).join()).toMatch(
    /API uptime: 7\d/,
  );
  expect((await getMetricTexts('register', 'bully-split', 2000)).join()).toMatch(
    /stale reads: \d+!/,
  );
  expect((await getMetricTexts('register', 'raft-split', 2000)).join()).not.toContain('stale');
});
