/**
 * Tests the embed code on a third-party site. The iframe's sandbox allows only scripts, and the
 * host allows no cross-origin reads.
 */
import type { FrameLocator, Page } from 'playwright/test';
import { algorithmRegistry } from '../../src/algorithms/registry';
import type { Scenario } from '../../src/scenario/types';
import { workloadKinds } from '../../src/workloads/registry';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { serveHtmlPage, serveBuiltApp } from '../support/testServers';
import { expect, FULL, test } from '../support/playwrightFixtures';

/** These tests start two more local servers on other ports. */
test.use({ tolerated: [/^request left: http:\/\/127\.0\.0\.1:/] });

/**
 * Serves `html` as a third-party site, and records any access to browser storage. Returns a
 * function that stops the server.
 */
async function openHostPage(page: Page, html: string): Promise<() => Promise<void>> {
  await page.addInitScript(() => {
    const touched: string[] = [];
    Object.assign(window, { touched });
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches', 'cookieStore']) {
      const get = (): void => void touched.push(name);
      Object.defineProperty(window, name, { get });
    }
    Object.defineProperty(document, 'cookie', { get: () => touched.push('cookie') });
  });
  const other = await serveHtmlPage(`<!doctype html><title>A course</title>${html}`);
  await page.goto(`http://127.0.0.1:${other.port}/`);
  return other.close;
}

const getTextAlternative = (of: FrameLocator | Page) =>
  of.getByRole('region', { name: 'Text description of the run' });

async function readEventText(of: FrameLocator | Page): Promise<string> {
  const text = (await getTextAlternative(of).textContent()) ?? '';
  return /after event \d+\./.exec(text)?.[0] ?? text;
}

test(
  'the embed code shows the run on another site at any width, and links back to the app',
  FULL,
  async ({ page, context }) => {
    const site = await serveBuiltApp();
    const conclave = new ConclavePage(page);
    await page.goto(`http://127.0.0.1:${site.port}/`);
    await conclave.leader();
    await page.keyboard.press('c');
    await conclave.expectNoLeader();
    await page.keyboard.press('n');
    const leader = await conclave.leader();
    await page.keyboard.press('s');
    await conclave.dialog.getByText('Embed', { exact: true }).click();
    const code = await conclave.dialog.getByRole('textbox', { name: 'Embed code' }).inputValue();
    const event = await readEventText(page);

    const other = await context.newPage();
    const widths = ['320', '900'];
    const frames = widths.map((px) =>
      code.replace('100%', px).replace('<iframe', `<iframe id="px${px}" sandbox="allow-scripts"`),
    );
    const close = await openHostPage(other, frames.join(''));
    for (const px of widths) {
      const frame = other.frameLocator(`#px${px}`);
      await expect(getTextAlternative(frame)).toContainText(
        `${event} The run is paused. Leader: ${leader}`,
      );
      await frame.getByRole('button', { name: 'Play' }).click();
      await expect(getTextAlternative(frame)).not.toContainText(event);
      await frame.getByRole('button', { name: 'Pause' }).click();
      const [overflowPx, touched] = await frame.locator('body').evaluate((body) => {
        const { touched: all } = window as unknown as { readonly touched: readonly string[] };
        return [body.scrollWidth - body.clientWidth, all];
      });
      expect(overflowPx).toBe(0);
      expect(touched).toEqual([]);
    }
    const frame = other.frameLocator('#px900');
    await expect(getTextAlternative(frame)).toContainText('The run is paused');
    const now = await readEventText(frame);
    const fullPageLink = frame.getByRole('link', { name: 'Open in Conclave' });
    await page.goto((await fullPageLink.getAttribute('href')) ?? '');
    await expect(getTextAlternative(page)).toContainText(`${now} The run is paused`);
    await close();
    await site.close();
  },
);

test(
  'the embed URL sets the time range and options, and invalid values show an error',
  FULL,
  async ({ page }) => {
    const link = await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '7' });
    const open = async (fragment: string): Promise<void> => {
      await page.goto('about:blank');
      await page.goto(`./embed.html${fragment}`);
    };
    await open(`${link}&from=400&to=600&theme=dark`);
    await expect(getTextAlternative(page)).toContainText('At 400 ms');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'night');
    await page.keyboard.press('End');
    await expect(getTextAlternative(page)).toContainText('At 600 ms');
    // Pressing Play at the end of the embedded time range replays the range and pauses at its end
    // again.
    await page.keyboard.press('Space');
    await expect(getTextAlternative(page)).not.toContainText('At 600 ms');
    await expect(getTextAlternative(page)).toContainText('At 600 ms');
    await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();

    await open(`${link}&controls=no`);
    await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
    await expect(page.getByRole('slider')).toHaveCount(0);

    const problems = [
      ['', 'The embed URL does not contain a run.'],
      [`${link.slice(0, 30)}`, 'The link is corrupted'],
      [`${link}&from=soon`, 'Use a time in ms'],
      [`${link}&loop=yes`, 'This run has no end'],
    ] as const;
    for (const [fragment, message] of problems) {
      await open(fragment);
      await expect(page.getByRole('alert')).toContainText(message);
    }
  },
);

test('every algorithm and workload runs in the embedded view', FULL, async ({ page }) => {
  const site = await serveBuiltApp();
  const plain = algorithmRegistry.map(({ id }): Scenario => ({
    v: 2,
    algorithm: id,
    nodes: 5,
    seed: '7',
  }));
  const loaded = workloadKinds.map((kind): Scenario => ({
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '7',
    workload: { kind },
  }));
  const url = `http://127.0.0.1:${site.port}/embed.html`;
  const close = await openHostPage(page, '<iframe sandbox="allow-scripts"></iframe>');
  const frame = page.frameLocator('iframe');
  for (const scenario of [...plain, ...loaded]) {
    const { fragment, event } = await findFirstMatchingMoment(
      scenario,
      ({ world }) => world.leaderships.length > 0,
    );
    const src = url + fragment;
    await page.locator('iframe').evaluate((element, to) => element.setAttribute('src', to), src);
    await expect(getTextAlternative(frame)).toContainText(
      new RegExp(`after event ${event}\\. The run (is paused|has ended)\\. Leader:`),
    );
  }
  await close();
  await site.close();
});
