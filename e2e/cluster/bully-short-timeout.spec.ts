/**
 * Tests Bully with an answer timeout shorter than a round trip. The page must show that two nodes
 * announce themselves, and explain why.
 */
import { Library } from '../support/libraryPageObject';
import { getBullyScenario, openRun } from '../support/openRun';
import { openMoment } from '../support/openRunInPlace';
import { ChecksPanel, StepCard } from '../support/panelPageObjects';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import type { MomentPredicateInput } from '../support/runMomentShareLinks';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

test.use(PAUSED);

const TITLE = 'Timeout shorter than a round trip';

test('the page explains why a short timeout gives two coordinators', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  const openWhen = async (predicate: (state: MomentPredicateInput) => boolean): Promise<void> =>
    openMoment(conclave, await findFirstMatchingMoment(getBullyScenario('short-wait'), predicate));

  await test.step('the library describes the scenario', async () => {
    await new Library(conclave).openScenario(TITLE);
    await expect(conclave.about).toContainText('The result is two coordinators');
    await expect.poll(() => conclave.getLinkInUrl()?.document['name']).toBe(TITLE);
  });

  await test.step('n3 gives up waiting', async () => {
    await openWhen(({ us, world }) => us > 500_000 && world.node('n3').role === 'leader');
    await conclave.expectMs(540_000);
    await expect(conclave.caption).toContainText(
      'n3 receives no OK within 40 ms, so it declares itself coordinator',
    );
  });

  await test.step('the reply arrives late', async () => {
    await openWhen(
      ({ us, flights }) => us >= 560_000 && !flights().some(({ name }) => name.startsWith('n4>n3')),
    );
    await conclave.expectMs(560_000);
    await expect(conclave.caption).toContainText(
      'The OK from n4 arrives 20 ms after n3 declared itself coordinator.',
    );
    await expect((await new StepCard(conclave).open()).card).toContainText(
      'Was it waiting for an OK? No',
    );
  });

  await test.step('n4 announces itself too', async () => {
    await openWhen(({ us, world }) => us > 560_000 && world.node('n4').role === 'leader');
    await conclave.expectMs(570_000);
    await expect(conclave.caption).toContainText('n4 receives no OK within 40 ms');
    for (const id of ['n3', 'n4']) await expect(conclave.node(id)).toHaveAccessibleName(/leader/);
  });

  await test.step('the Checks panel blames the timeout', async () => {
    await openWhen(
      ({ us, world }) => us >= 600_000 && world.leaderships.some(({ node }) => node === 'n4'),
    );
    await conclave.expectLeader('n4');
    const checks = await new ChecksPanel(conclave).open();
    await expect(checks.body).toContainText(/Safety: \d+ expected violation/);
    await expect(checks.property('B3')).toContainText(
      'n3 and n4 were both coordinators for at least 30 ms',
    );
    await expect(checks.property('B3')).toContainText(
      'a message took 30 ms, so a round trip can exceed the reply timeout of 40 ms',
    );
  });
});
