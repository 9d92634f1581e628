/** Tests the first ten seconds of a visit: the initial view, a crash of the leader and the next election. */
import { getAlgorithmPicker } from '../support/algorithmPicker';
import { ClusterAppearance } from '../support/clusterAppearance';
import { ClusterView } from '../support/clusterViewPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { MessageCard } from '../support/faultsPageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { FirstScreen } from '../support/firstScreenPageObject';
import { getBox, getCenter, getPageOverflow } from '../support/geometry';
import { openRun } from '../support/openRun';
import { openMoment } from '../support/openRunInPlace';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { toFrame } from '../support/runMomentShareLinks';
import { DESKTOP, formatScreen, FULL_HD, LAPTOP, resize } from '../support/screens';
import { SuggestionsPage } from '../support/suggestionsPageObject';

test('the first frame shows a playing cluster, which replaces a crashed leader', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  const screen = new FirstScreen(conclave);
  await page.goto('./');
  await expect(conclave.nodes).toHaveCount(5);
  expect(await conclave.leaders.count(), 'a leader in the first picture').toBe(1);
  await conclave.expectPlaying(true);
  await expect(page).toHaveTitle(/Conclave/);
  await expect(conclave.logo.getByText('leader election')).toBeVisible();
  await expect(conclave.title).toHaveText('Conclave: leader election');
  await expect(getAlgorithmPicker(page)).toContainText('Raft');
  await expect(conclave.pageLink('Learn')).toBeVisible();
  await expect(conclave.leaderBar).toBeVisible();
  await screen.expectTab('Overview');

  await test.step('playback at Auto speed elects a new leader', async () => {
    const old = await conclave.leader();
    await screen.crashLeader.click();
    await conclave.expectCrashed(old);
    await expect(conclave.leaders).toHaveCount(1);
    expect(await conclave.leader()).not.toBe(old);
    await expect(new SuggestionsPage(conclave).seeWhy).toBeVisible();
  });
});

test(
  'keys and clicks replace the leader, in a view that fills the window',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(page);

    await test.step('one key crashes the leader and another skips to the next leader', async () => {
      const old = await conclave.leader();
      await page.keyboard.press('c');
      await conclave.expectCrashed(old);
      await conclave.expectNoLeader();
      await page.keyboard.press('n');
      const next = await conclave.leader();
      expect(next).not.toBe(old);
      await conclave.expectPlaying(false);
      await expect(conclave.caption).toContainText(next);
    });

    await test.step('the toolbar crashes the leader and a menu item skips to the next', async () => {
      const old = await conclave.leader();
      await new ClusterView(conclave).act(old, 'Crash');
      await conclave.expectCrashed(old);
      await new FirstScreen(conclave).skipToNextLeader();
      expect(await conclave.leader()).not.toBe(old);
    });

    for (const screen of [FULL_HD, LAPTOP, DESKTOP]) {
      await test.step(`the cluster view takes 60% of the height at ${formatScreen(screen)}`, async () => {
        await resize(page, screen);
        expect((await getBox(conclave.stage)).height).toBeGreaterThanOrEqual(0.6 * screen.height);
        expect(await getPageOverflow(page)).toEqual({ x: 0, y: 0 });
      });
    }

    await test.step('clicking a message opens its card', async () => {
      await openMoment(
        conclave,
        await toFrame(await findMomentInClusterState('election', 'raft', 5)),
      );
      const { x, y } = getCenter(
        await getBox(new ClusterAppearance(conclave).message('RequestVote')),
      );
      await page.mouse.click(x, y);
      await expect(new MessageCard(conclave).card).toBeVisible();
    });
  },
);
