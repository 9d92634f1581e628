/** Tests the "What if?" dialog, the marks on a run with a bug, and the comparison with the correct algorithm. */
import { ConclavePage } from '../support/conclavePageObject';
import { WhatIfPage } from '../support/counterexamplePageObject';
import { ModesPage } from '../support/modesPageObject';
import { StepCard } from '../support/panelPageObjects';
import { FULL, expect, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

test(
  'switches a bug on, compares it with the correct algorithm and switches it off',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const [whatIf, modes] = [new WhatIfPage(conclave), new ModesPage(conclave)];
    const { fragment } = await findFirstMatchingMoment(
      {
        v: 2,
        algorithm: 'raft',
        nodes: 5,
        network: { delayMs: 5 },
        untilMs: 100,
        commands: [
          { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
          { atMs: 1, do: 'timeout', node: ['n1', 'n3'] },
          { atMs: 7, do: 'duplicate', message: 'n2>n1#1' },
        ],
      },
      ({ us }) => us > 0,
    );
    await conclave.open(fragment);
    await whatIf.switchOn('What if a duplicated vote counts twice?');
    await expect(whatIf.banner).toContainText(
      'Bug switched on: What if a duplicated vote counts twice?',
    );

    await conclave.openPanel('Checks');
    await expect(whatIf.firstCheck).toContainText('R1');
    await expect(conclave.details).toContainText('This comes from the bug that is switched on.');
    await (await new StepCard(conclave).open()).allRules.click();
    await expect(whatIf.removedLines.first()).toContainText('count the first reply');
    await expect(whatIf.addedLines.first()).toContainText('even from the same voter');

    await whatIf.compareWithCorrect.click();
    const names = ['Raft with bug', 'Raft (correct)'];
    await expect(modes.comparedNames).toHaveText(names);
    // The duplicated message gives the bug two leaders, and is harmless in the correct algorithm.
    await expect(modes.comparedHeadings).toHaveText([
      'Property R1 is violated',
      'No violation of R1 so far',
    ]);
    await expect.poll(() => conclave.getLinkInUrl()?.beside?.length).toBe(1);
    await page.reload();
    await expect(modes.comparedNames).toHaveText(names);
    await modes.exitComparison.click();
    await whatIf.switchOff.click();
    await expect(whatIf.banner).toHaveCount(0);
  },
);
