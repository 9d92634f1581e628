/** Measures the time from "Find a counterexample" to its explanation, for every What if? switch. */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { measureReferenceTaskMs } from './references';
import { median, reportResult, reportTime } from './report';

const MAX_RATIO = 50;
const MAX_MEDIAN_RATIO = 25;

const SETTINGS: readonly Pick<Scenario, 'algorithm' | 'params' | 'network'>[] = [
  { algorithm: 'raft' },
  { algorithm: 'bully' },
  { algorithm: 'ring', network: { fifo: true } },
  { algorithm: 'ring', params: { variant: 'highest-id' }, network: { fifo: true } },
  { algorithm: 'successor-watch', params: { variant: 'announce' } },
  { algorithm: 'successor-watch', params: { variant: 'majority' } },
  { algorithm: 'chubby', params: { clients: 0 } },
  { algorithm: 'paxos', params: { variant: 'single' } },
  { algorithm: 'zookeeper' },
];

test('every switch is found quickly on the page', async ({ browser, page }) => {
  test.setTimeout(600_000);
  const conclave = new ConclavePage(page);
  const button = page.getByRole('button', { name: /^Find a counterexample/, includeHidden: true });
  // The switches of other variants are listed without a button.
  const cards = conclave.dialog.getByRole('listitem').filter({ has: button });
  const times: number[] = [];
  for (const settings of SETTINGS) {
    const link = await createShareLink({ v: 2, nodes: 5, ...settings });
    for (let index = 0, count = 1; index < count; index++) {
      await conclave.openWithFullLoad(link);
      await conclave.chooseFromMenu('What if?');
      await expect(cards.first()).toBeVisible();
      count = await cards.count();
      const question = await cards.nth(index).getByRole('heading').innerText();
      await cards.nth(index).locator('summary').click();
      const startMs = performance.now();
      await cards.nth(index).locator(button).click();
      await conclave.button('With the bug').waitFor({ timeout: 30_000 });
      const ms = performance.now() - startMs;
      times.push(ms);
      reportResult(question, ms / 1000, 's');
    }
  }
  const referenceMs = await measureReferenceTaskMs(browser);
  reportTime('counterexamples/median', median(times), referenceMs, MAX_MEDIAN_RATIO);
  reportTime('counterexamples/slowest', Math.max(...times), referenceMs, MAX_RATIO);
});
