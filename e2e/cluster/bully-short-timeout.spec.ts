/**
 * Tests Bully with an answer timeout shorter than a round trip. The page must show that two nodes
 * announce themselves, and explain why.
 */
import { scenarios } from '../../src/algorithms/bully/scenarios';
import type { Scenario } from '../../src/scenario/types';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

const PRESET = scenarios.find(({ id }) => id === 'short-wait');
const scenario = PRESET?.scenario as unknown as Scenario;
const TITLE = 'Timeout shorter than a round trip';

test('the scenario is in the library and shows its description', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.button('Scenarios').click();
  await conclave.dialog.getByRole('searchbox').fill(TITLE);
  await conclave.dialog.getByRole('button', { name: TITLE }).click();
  await expect(conclave.notices).toContainText('The result is two coordinators');
  await expect.poll(() => conclave.getLinkInUrl()?.document['name']).toBe(TITLE);
});

test('two nodes lead briefly, and the Checks panel blames the short timeout', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const over = await findFirstMatchingMoment(scenario, ({ us, world }) => {
    return us >= 600_000 && world.leaderships.some(({ node }) => node === 'n4');
  });
  await conclave.open(over.fragment);
  await conclave.expectLeader('n4');
  await conclave.openPanel('Checks');
  const overlap = conclave.details.getByRole('listitem').filter({ hasText: /B3/ });
  await expect(conclave.details).toContainText(/Safety: \d+ expected violation/);
  await expect(overlap).toContainText('n3 and n4 were both coordinators for 30 ms');
  await expect(overlap).toContainText(
    'a message took 30 ms, so a round trip can exceed the 40 ms reply timeout',
  );
});

test(
  'the caption says how late the reply was and why two nodes announce themselves',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const first = await findFirstMatchingMoment(scenario, ({ us, world }) => {
      return us > 500_000 && world.node('n3').role === 'leader';
    });
    await conclave.open(first.fragment);
    await conclave.expectMs(540_000);
    await expect(conclave.caption).toContainText(
      'n3 receives no OK within 40 ms, so it declares itself coordinator',
    );

    const late = await findFirstMatchingMoment(scenario, ({ us, flights }) => {
      const isInFlight = flights().some(({ name }) => name.startsWith('n4>n3'));
      return us >= 560_000 && !isInFlight;
    });
    await conclave.openWithFullLoad(late.fragment);
    await conclave.expectMs(560_000);
    await expect(conclave.caption).toContainText(
      'The OK from n4 arrives 20 ms after n3 declared itself coordinator.',
    );
    await conclave.openPanel('Why');
    await expect(conclave.details).toContainText('it will do the same');

    const second = await findFirstMatchingMoment(scenario, ({ us, world }) => {
      return us > 560_000 && world.node('n4').role === 'leader';
    });
    await conclave.openWithFullLoad(second.fragment);
    await conclave.expectMs(570_000);
    await expect(conclave.caption).toContainText('n4 receives no OK within 40 ms');
    for (const id of ['n3', 'n4']) {
      await expect(conclave.node(id)).toHaveAccessibleName(/leader/);
    }
  },
);
