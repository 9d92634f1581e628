/**
 * Tests finding lessons and scenarios by browsing, by search and from the command palette, and showing their
 * descriptions.
 */
import { listSeeds } from '../../src/lib/testing/testDepth';
import { chooseAlgorithm, getAlgorithmPicker } from '../support/algorithmPicker';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import { Library } from '../support/libraryPageObject';
import { openRun } from '../support/openRun';
import { closeNotices } from '../support/openRunInPlace';
import { OverviewPanel } from '../support/panelPageObjects';
import { pickBySeed } from '../support/pickBySeed';
import { BEFORE_NOTICE_EXPIRES, FULL, expect, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { RunSetup } from '../support/settingsPageObject';

test('finds a scenario, and shows its name in the header and the tab', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  await expect(page).toHaveTitle('Raft – Conclave');
  await conclave.pause();
  const library = await new Library(conclave).open();

  await test.step('browse', async () => {
    await expect(library.ownHeading).toBeInViewport();
    await expect(library.ownCards.first()).toContainText('Raft, beginner');
    await expect(library.thumbnailNodes(library.ownCards.first())).toHaveCount(5);
    await library.expectLastThumbnailNotDrawn();
    await expect(library.thumbnailTextsAndTabStops).toHaveCount(0);
  });

  await test.step('search', async () => {
    await library.search.fill('split vote');
    await expect(library.cards.first()).toContainText('Split vote');
    await library.choose(library.cards.first());
    await expect(conclave.title).toHaveText('Split vote');
    await expect(page).toHaveTitle('Split vote – Conclave');
    await expect(conclave.about).toContainText('n1 and n2 become candidates at the same moment');
  });

  await test.step('the command palette', async () => {
    await new CommandPalettePage(conclave).run('fencing', /^Fencing at the bank/);
    await expect(conclave.title).toHaveText('Fencing at the bank');
  });

  await test.step('another node count is another run, without the name', async () => {
    await new RunSetup(conclave).chooseNodeCount(4);
    await expect(conclave.title).toHaveText('Conclave: leader election');
  });
});

test('library scenarios open, run and show their description', FULL, async ({ page }) => {
  test.slow();
  const conclave = await openRun(page);
  await conclave.pause();
  const library = await new Library(conclave).open();
  await library.waitForAllCards();
  const cards = (await library.cards.allInnerTexts()).map((text, index) => ({
    index,
    lines: text.split('\n').filter(Boolean),
  }));
  expect(cards.length).toBeGreaterThanOrEqual(8);
  for (const { lines } of cards) {
    expect(lines.length, lines.join()).toBeGreaterThanOrEqual(2);
    expect(lines.join(), 'no key is left untranslated').not.toMatch(/preset\./);
  }
  await page.keyboard.press('Escape');

  // Unit tests run every scenario, so the page opens only a sample.
  for (const seed of listSeeds(12, 50)) {
    await test.step(`seed ${seed}`, async () => {
      await closeNotices(conclave);
      await library.open();
      // The open algorithm's section comes first, so the order changes each time.
      const card = library.cards.nth(pickBySeed(cards, seed).index);
      const [title = ''] = (await card.innerText()).split('\n').filter(Boolean);
      await library.choose(card);
      await expect(conclave.title).toContainText(title);
      // An exercise shows its question instead.
      const { showAnswer } = new OverviewPanel(conclave);
      await expect(conclave.about.or(showAnswer).last()).toBeVisible();
      // Stepping also pauses. A short run may end before a click reaches the Pause button.
      // The first steps may all be at time zero.
      await expect
        .poll(async () => {
          await page.keyboard.press('ArrowRight');
          return conclave.clock.textContent();
        })
        .toMatch(/[1-9][\d,.]* (ms|s|delay)/);
      await conclave.expectPlaying(false);
      await expect(conclave.alerts).toHaveCount(0);
    });
  }
});

test('shortcuts work again after choosing from a dialog or a dropdown', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  await conclave.pause();
  const library = await new Library(conclave).open();
  await library.search.fill('charged twice');
  await library.choose(library.cards.first());
  await expect(conclave.node('b1')).toBeVisible();
  await conclave.expectPlaying(true);
  await page.keyboard.press('Space');
  await conclave.expectPlaying(false);
  await expect(conclave.dialog).toHaveCount(0);

  // The picker keeps focus, but letter keys still trigger the app's keyboard shortcuts.
  const algorithm = getAlgorithmPicker(page);
  await chooseAlgorithm(page, 'Bully');
  await expect(algorithm).toContainText('Bully');
  await expect(conclave.node('b1'), 'the new run has no bank').toHaveCount(0);
  await conclave.expectPlaying(false);
  await page.keyboard.press('n');
  const leader = await conclave.leader();
  await expect(algorithm).toBeFocused();
  await page.keyboard.press('c');
  await conclave.expectCrashed(leader);
  await page.keyboard.press('q');
  await expect(algorithm).toContainText('Bully');
});

test('a scenario shows its description and its hints', FULL, async ({ page }) => {
  const link = await createShareLink({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed: '1',
    name: 'Lesson four',
    about: 'Three nodes, one leader.',
    watch: [{ beat: 2, say: 'Look who asks first.' }],
  });
  const conclave = await openRun(page, link);
  const library = new Library(conclave);
  await expect(conclave.about).toContainText('Three nodes, one leader.');
  await expect(conclave.notices).not.toContainText('Three nodes', BEFORE_NOTICE_EXPIRES);
  await conclave.about.getByRole('button', { name: 'More' }).click();
  await expect(conclave.about).toContainText('Look who asks first.');
  await conclave.about.getByRole('button', { name: 'Less' }).click();
  await expect(conclave.about).not.toContainText('Look who asks first.');
  await conclave.openPanel('Steps');
  await library.openDescription('Lesson four');
  await expect(conclave.about).toContainText('Look who asks first.');
  await library.goToHint(1);
  await conclave.expectPlaying(false);
  await expect(conclave.notices).toContainText('Look who asks first.');
  await conclave.notices.getByRole('button', { name: 'Close' }).last().click();
  await expect(conclave.notices).not.toContainText('Look who asks first.', BEFORE_NOTICE_EXPIRES);
  await library.goToHint(1);
  await expect(conclave.notices.getByText('Look who asks first.')).toHaveCount(1);
});
