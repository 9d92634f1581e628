/** Tests "Try to break it" and the panel that explains a violation. */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { ExplanationPanel, SearchDialog, WhatIfPage } from '../support/counterexamplePageObject';
import { ModesPage } from '../support/modesPageObject';
import { setUrlFragment } from '../support/openRunInPlace';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { createShareLink } from '../support/runMomentShareLinks';

const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 3, seed: '1' };

test(
  'explains the counterexample of a switch after a reload, and leaves none of it in the editor',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const [whatIf, modes] = [new WhatIfPage(conclave), new ModesPage(conclave)];
    const explanation = new ExplanationPanel(conclave);
    await conclave.open(await createShareLink(RAFT));
    await whatIf.findCounterexample('What if a follower can vote twice in one term?');
    const heading = explanation.heading(/were both elected leader in term/);
    await expect(heading).toBeVisible({ timeout: 60_000 });
    await expect(conclave.details).toContainText('With the correct rule: A server votes once');
    await explanation.showChangedRule('RV3');
    await expect(whatIf.addedLines).toContainText('unless this server is a follower');
    await conclave.expectPlaying(false);
    const violationEvent = await conclave.event();

    const secondVote = explanation.step(/has already voted for/);
    await secondVote.click();
    await expect.poll(() => conclave.event()).toBeLessThan(violationEvent);
    await conclave.waitForUrlPosition();
    await page.reload();
    await expect(heading).toBeVisible();
    await expect(secondVote).toHaveAttribute('aria-current', 'step');

    await whatIf.compareWithCorrect.click();
    await expect(modes.comparedClusters).toContainText([
      /R1 is violated.* were both elected/,
      'R1 holds',
    ]);
    await modes.exitComparison.click();
    await expect(heading).toBeVisible();

    const editor = new ProgramEditorPage(page);
    await editor.open();
    await editor.code.press('ControlOrMeta+Enter');
    await expect.poll(() => conclave.getLinkInUrl()?.document['algorithm']).toBe('custom');
    for (const gone of [conclave.details, whatIf.banner, modes.timeline])
      await expect(gone).toHaveCount(0);
    await modes.testsTab.click();
    expect(await modes.readTimeAxis()).toMatch(/\d m?s/);
    expect(await modes.readTimeAxis()).not.toContain('min');
    const keys = Object.keys(conclave.getLinkInUrl()?.document ?? {});
    expect(keys.filter((key) => ['bug', 'untilMs', 'view', 'name'].includes(key))).toEqual([]);
  },
);

test(
  'names the broken assumption, undoes, and says that finding nothing is not a proof',
  FULL,
  async ({ page }) => {
    test.slow();
    const conclave = new ConclavePage(page);
    const [search, explanation] = [new SearchDialog(conclave), new ExplanationPanel(conclave)];
    await page.setViewportSize({ width: 1366, height: 768 });
    await conclave.open(await createShareLink({ ...RAFT, algorithm: 'bully' }));
    await search.openFromChecks();
    await search.start(/^Two coordinators never coexist/, ['Network partition']);
    await expect(conclave.details).toContainText('Expected violation', { timeout: 60_000 });
    await expect(explanation.timelineDrawing).toHaveAttribute('data-steps', /^[1-9]/);

    await explanation.backToChecks.click();
    await expect(explanation.timelineDrawing).toHaveAttribute('data-steps', '0');
    await explanation.openFromChecks.click();
    await expect(explanation.steps).toBeVisible();
    await page.keyboard.press('Control+z');
    await expect(new ModesPage(conclave).overviewTab).toBeVisible();

    await expect.poll(() => conclave.getLinkInUrl()?.document['untilMs']).toBeUndefined();
    const ring = await createShareLink({ ...RAFT, algorithm: 'ring', network: { fifo: true } });
    await setUrlFragment(page, ring);
    await expect(page).toHaveTitle(/^Ring/);
    await search.openFromMenu();
    await search.start(/G2$/, []);
    await expect(search.status).toContainText('No violation found in 3,000 runs.', {
      timeout: 120_000,
    });
    await expect(search.status).toContainText('Number of nodes tried: 3.');
    await expect(search.status).toContainText('No faults were allowed.');
    await expect(search.status).toContainText('This is not a proof.');

    await search.searchLonger.click();
    await expect(conclave.dialog).toContainText('of 30,000 runs');
    await search.cancel.click();
    await expect(search.status).toContainText(/Canceled after [\d,]+ runs/);
    await expect.poll(() => page.workers().length).toBe(0);

    // Going back opens another run, which ends the search.
    await search.start(/G2$/, []);
    await expect.poll(() => page.workers().length).toBeGreaterThan(0);
    await page.goBack();
    await expect(conclave.dialog).toHaveCount(0);
    await expect.poll(() => page.workers().length).toBe(0);
  },
);
