/** Measures the time from "Find a counterexample" to its explanation, for every What if? switch. */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { reportBenchmarkResult } from './frameTiming';

const MAX_SECONDS = 10;
const MAX_MEDIAN_SECONDS = 2;

const SETTINGS: readonly Pick<Scenario, 'algorithm' | 'params' | 'network'>[] = [
  { algorithm: 'raft' },
  { algorithm: 'bully' },
  { algorithm: 'ring', network: { fifo: true } },
  { algorithm: 'paxos', params: { variant: 'single' } },
  { algorithm: 'zookeeper' },
];

test('every switch is found quickly on the page', async ({ page }) => {
  test.setTimeout(600_000);
  const conclave = new ConclavePage(page);
  const buttons = conclave.dialog.getByRole('button', { name: /^Find a counterexample/ });
  const times: number[] = [];
  for (const settings of SETTINGS) {
    const link = await createShareLink({ v: 2, nodes: 5, ...settings });
    for (let index = 0, count = 1; index < count; index++) {
      await conclave.openWithFullLoad(link);
      await conclave.chooseFromMenu('What if?');
      await expect(buttons.first()).toBeVisible();
      count = await buttons.count();
      const question = await conclave.dialog.locator('li h3').nth(index).innerText();
      const startMs = performance.now();
      await buttons.nth(index).click();
      await conclave.button('With the bug').waitFor({ timeout: 30_000 });
      const seconds = (performance.now() - startMs) / 1000;
      times.push(seconds);
      const isMet = seconds <= MAX_SECONDS;
      reportBenchmarkResult(question, seconds, 's', `<= ${MAX_SECONDS}`, isMet);
    }
  }
  const median = times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? NaN;
  const isMet = median <= MAX_MEDIAN_SECONDS;
  reportBenchmarkResult('counterexamples/median', median, 's', `<= ${MAX_MEDIAN_SECONDS}`, isMet);
});
