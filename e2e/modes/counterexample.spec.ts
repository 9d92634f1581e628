/** Tests "Try to break it" and the story that explains a violation. */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { ExplanationPanel, SearchDialog, WhatIfPage } from '../support/counterexamplePageObject';
import { ModesPage } from '../support/modesPageObject';
import { setUrlFragment } from '../support/openRunInPlace';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { createShareLink } from '../support/runMomentShareLinks';

const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 3, seed: '1' };
const VOTES_TWICE: Scenario = {
  ...RAFT,
  bug: 'votes-twice',
  network: { delayMs: 5 },
  untilMs: 50,
  commands: [{ atMs: 1, do: 'timeout', node: ['n1', 'n3'] }],
  view: { explain: 'R1' },
};

test('steps through a counterexample, with the bug and with the correct rule', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const explanation = new ExplanationPanel(conclave);
  const { currentStep } = explanation;
  await page.setViewportSize({ width: 1366, height: 768 });
  await conclave.open(await createShareLink(VOTES_TWICE));
  // A link without a position plays, and stops at the violation.
  await expect(currentStep).toContainText(/^Violation .* were both elected/);
  const total = await explanation.steps.getByRole('listitem').count();
  await expect(explanation.next).toBeDisabled();
  await expect(explanation.markers).toHaveCount(total - 1);
  const tops = await explanation.markers.evaluateAll((all) =>
    all.map((one) => Math.round(one.getBoundingClientRect().y / 10)),
  );
  expect(new Set(tops).size, 'each mark is in its own row').toBe(total - 1);
  await expect(explanation.arrows).toHaveCount(4);
  await expect(explanation.steps.getByRole('listitem').first()).toContainText(/1\. .*RequestVote/);
  expect((await explanation.cluster.boundingBox())?.height).toBeGreaterThanOrEqual(360);

  // The last step and the violation are the same event.
  await explanation.back.click();
  await expect(currentStep).toHaveText(new RegExp(`^${total - 1}\\. `));
  await page.keyboard.press('ArrowLeft');
  await expect(currentStep).toHaveText(new RegExp(`^${total - 2}\\. `));
  await explanation.next.click();
  await expect(currentStep).toContainText('is elected leader');
  await explanation.step(/has already voted for.* Bug/).click();
  await expect(currentStep).toContainText('With the correct rule: A server votes once');

  await explanation.withCorrectRule.click();
  await expect(explanation.heading(/^No violation of property R1/)).toBeVisible();
  await expect(explanation.step(/rejects .* already voted/).first()).toBeVisible();
  await expect(explanation.step(/Bug/)).toHaveCount(0);
  await explanation.withBug.click();
  await expect(currentStep).toHaveText(/^Violation /);

  await conclave.chooseFromMenu('Present');
  await expect(page.getByRole('toolbar')).toBeAttached();
  await page.keyboard.press('PageUp');
  await expect(currentStep).toContainText('is elected leader');
});

test(
  'keeps a corrected run’s steps in its link, and its faults in both versions',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const explanation = new ExplanationPanel(conclave);
    const steps = explanation.steps.getByRole('listitem');
    await conclave.open(await createShareLink(VOTES_TWICE));
    await explanation.withCorrectRule.click();
    await expect(explanation.currentStep).toContainText(/is not violated.*A server votes once/);
    await expect(explanation.withCorrectRule).toBeFocused();
    const shown = await steps.allTextContents();
    await expect
      .poll(() => conclave.getLinkInUrl())
      .toMatchObject({ document: { view: { withoutBug: 'votes-twice' } } });
    await page.reload();
    await expect(steps).toHaveText(shown);

    await explanation.explore.click();
    await conclave.button('Crash leader').click();
    await explanation.backToSteps.click();
    await explanation.withBug.click();
    await expect
      .poll(() => conclave.getLinkInUrl())
      .toMatchObject({
        document: { bug: 'votes-twice', commands: [{ do: 'timeout' }, { do: 'crash' }] },
      });
  },
);

test(
  'shows its steps even if the link has a time range, and on a phone',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const explanation = new ExplanationPanel(conclave);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await conclave.open(
      await createShareLink({ ...VOTES_TWICE, view: { explain: 'R1', windowMs: [0, 20] } }),
    );
    await expect(explanation.story).toBeVisible();
    await explanation.next.click();
    await expect(explanation.currentStep).toHaveText(/^1\. /);
    await expect(explanation.back).toBeDisabled();

    await page.setViewportSize({ width: 390, height: 844 });
    await explanation.next.click();
    await expect(explanation.currentStep).toHaveText(/^2\. /);
    await expect(explanation.currentStep).toBeInViewport();
    expect((await explanation.cluster.boundingBox())?.height).toBeGreaterThanOrEqual(300);

    // At the violation, Play starts again, and stops there.
    await explanation.step(/^Violation/).click();
    await explanation.play.click();
    await expect(conclave.button('Pause')).toBeVisible();
    await expect(explanation.step(/^Violation/)).not.toHaveAttribute('aria-current', 'step');
    await expect(explanation.play).toBeVisible();
    await expect(explanation.currentStep).toHaveText(/^Violation /);
  },
);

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
    await expect(heading).toBeVisible();
    await expect(explanation.currentStep).toContainText(
      'With the correct rule: A server votes once',
    );
    await explanation.showChangedRule('RV3');
    await expect(whatIf.addedLines).toContainText('unless this server is a follower');
    const violationEvent = await explanation.readEvent();

    const secondVote = explanation.step(/has already voted for/);
    await secondVote.click();
    const voteEvent = await explanation.readEvent();
    expect(voteEvent).toBeLessThan(violationEvent);
    await expect
      .poll(() => conclave.getLinkInUrl())
      .toMatchObject({ at: { event: voteEvent }, document: { view: { explain: 'R1' } } });
    await page.reload();
    await expect(heading).toBeVisible();
    await expect(secondVote).toHaveAttribute('aria-current', 'step');

    await explanation.sideBySide.click();
    await expect(modes.comparedHeadings).toContainText(['R1 is violated', 'No violation of R1']);
    await expect(modes.comparedClusters.first()).toContainText('were both elected');
    await modes.exitComparison.click();
    await expect(heading).toBeVisible();

    const editor = new ProgramEditorPage(page);
    await editor.open();
    await editor.code.press('ControlOrMeta+Enter');
    await expect.poll(() => conclave.getLinkInUrl()?.document['algorithm']).toBe('custom');
    for (const gone of [conclave.details, explanation.steps, whatIf.banner])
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
    await expect(explanation.text).toContainText('Expected violation');
    await expect(explanation.markers.first()).toBeVisible();

    await explanation.backToChecks.click();
    await expect(explanation.markers).toHaveCount(0);
    await explanation.openFromChecks.click();
    await expect(explanation.steps).toBeVisible();
    await page.keyboard.press('ControlOrMeta+z');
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

    // Going back closes the dialog, which ends the search.
    await search.start(/G2$/, []);
    await expect.poll(() => page.workers().length).toBeGreaterThan(0);
    await page.goBack();
    await expect(conclave.dialog).toHaveCount(0);
    await expect.poll(() => page.workers().length).toBe(0);
  },
);
