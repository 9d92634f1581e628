/**
 * Tests the embed code on a third-party site. The iframe's sandbox allows only scripts, and the
 * host allows no cross-origin reads.
 */
import type { Page } from 'playwright/test';
import { algorithmRegistry } from '../../src/algorithms/registry';
import type { Scenario } from '../../src/scenario/types';
import { workloadKinds } from '../../src/workloads/registry';
import { ConclavePage } from '../support/conclavePageObject';
import { EmbedPage } from '../support/embedPageObject';
import { getOverflow } from '../support/geometry';
import { expect, FULL } from '../support/playwrightFixtures';
import { createShareLink, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { expectTheme } from '../support/screens';
import { SharePage } from '../support/sharePageObject';
import type { OtherSite } from '../support/testServers';
import { test } from '../support/testServers';
import { TextAlternativePage } from '../support/textAlternativePageObject';

/** These tests start two more local servers on other ports. */
test.use({ tolerated: [/^request left: http:\/\/127\.0\.0\.1:/] });

const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '7' };

/** Opens `html` on a third-party site, and records any access to browser storage. */
async function openHostPage(page: Page, host: OtherSite, html: string): Promise<void> {
  await page.addInitScript(() => {
    const touched: string[] = [];
    Object.assign(window, { touched });
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches', 'cookieStore']) {
      const get = (): void => void touched.push(name);
      Object.defineProperty(window, name, { get });
    }
    Object.defineProperty(document, 'cookie', { get: () => touched.push('cookie') });
  });
  host.html = `<!doctype html><title>A course</title>${html}`;
  await page.goto(host.url);
}

test(
  'the embed code shows the run on another site at any width, and links back to the app',
  FULL,
  async ({ page, context, site, otherSite }) => {
    const conclave = new ConclavePage(page);
    const [share, description] = [new SharePage(conclave), new TextAlternativePage(page)];
    await page.goto(`http://127.0.0.1:${site.port}/`);
    await conclave.leader();
    await page.keyboard.press('c');
    await conclave.expectNoLeader();
    await page.keyboard.press('n');
    const leader = await conclave.leader();
    await share.open();
    const code = await share.readEmbedCode();
    const event = await description.readEvent();

    const host = await context.newPage();
    const widths = ['320', '900'];
    const frames = widths.map((px) =>
      code.replace('100%', px).replace('<iframe', `<iframe id="px${px}" sandbox="allow-scripts"`),
    );
    await openHostPage(host, otherSite, frames.join(''));
    for (const px of widths) {
      const embed = new EmbedPage(host.frameLocator(`#px${px}`));
      const { region } = embed.description;
      await expect(region).toContainText(
        `after event ${event}. The run is paused. Leader: ${leader}`,
      );
      await embed.play.click();
      await expect(region).not.toContainText(`after event ${event}.`);
      await embed.pause.click();
      await expect(region).toContainText('The run is paused');
      expect((await getOverflow(embed.body)).x).toBe(0);
      expect(await embed.body.evaluate(() => Reflect.get(window, 'touched'))).toEqual([]);
    }
    const embed = new EmbedPage(host.frameLocator('#px900'));
    const now = await embed.description.readEvent();
    await page.goto((await embed.linkToApp.getAttribute('href')) ?? '');
    await expect(description.region).toContainText(`after event ${now}. The run is paused`);
  },
);

test(
  'the embed URL sets the time range and options, and invalid values show an error',
  FULL,
  async ({ page }) => {
    const link = await createShareLink(RAFT);
    const embed = new EmbedPage(page);
    const { region } = embed.description;
    const open = async (fragment: string): Promise<void> => {
      await page.goto('about:blank');
      await page.goto(`./embed.html${fragment}`);
    };
    await open(`${link}&from=400&to=600&theme=dark`);
    await expect(region).toContainText('At 400 ms');
    await expectTheme(page, 'dark');
    await page.keyboard.press('End');
    await expect(region).toContainText('At 600 ms');
    // Play at the end of the range replays the range, and pauses at its end again.
    await Promise.all([
      expect.poll(() => region.textContent(), { intervals: [10] }).not.toContain('At 600 ms'),
      page.keyboard.press('Space'),
    ]);
    await expect(region).toContainText('At 600 ms');
    await expect(embed.play).toBeVisible();
    await page.keyboard.press('PageUp');
    await expect(region).not.toContainText('At 600 ms');

    await open(`${link}&controls=no`);
    await expect(embed.play).toBeVisible();
    await expect(embed.leaderBar).toHaveCount(0);

    for (const [fragment, message] of [
      ['', 'The embed URL does not contain a run.'],
      [link.slice(0, 30), 'The link is corrupted'],
      [`${link}&from=soon`, 'Use a time in ms'],
      [`${link}&loop=yes`, 'This run has no end'],
    ] as const) {
      await open(fragment);
      await expect(embed.error).toContainText(message);
    }
  },
);

test(
  'every algorithm and workload runs in the embedded view',
  FULL,
  async ({ page, site, otherSite }) => {
    const scenarios = [
      ...algorithmRegistry.map(({ id }): Scenario => ({ ...RAFT, algorithm: id })),
      ...workloadKinds.map((kind): Scenario => ({ ...RAFT, workload: { kind } })),
    ];
    await openHostPage(page, otherSite, '<iframe sandbox="allow-scripts"></iframe>');
    const { region } = new EmbedPage(page.frameLocator('iframe')).description;
    for (const scenario of scenarios) {
      const { fragment, event } = await findFirstMatchingMoment(
        scenario,
        ({ world }) => world.leaderships.length > 0,
      );
      // A new frame ensures that the previous run's text cannot satisfy the check.
      await page.locator('iframe').evaluate((frame, src) => {
        frame.replaceWith(Object.assign(frame.cloneNode(), { src }));
      }, `http://127.0.0.1:${site.port}/embed.html${fragment}`);
      await expect(region, scenario.workload?.kind ?? scenario.algorithm).toContainText(
        new RegExp(
          `after event ${event}\\. The run (is paused|has ended)\\. ${scenario.algorithm === 'chubby' ? 'No working primary' : 'Leader:'}`,
        ),
      );
    }
  },
);
