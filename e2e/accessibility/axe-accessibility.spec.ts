/** Runs axe accessibility checks on every screen of the app, in both themes. */
import AxeBuilder from '@axe-core/playwright';
import type { Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import {
  INJECTED_ERROR_PATTERN,
  injectRenderError,
  installErrorInjection,
  injectRenderErrorOnLoad,
} from '../support/renderErrorInjection';
import { createBrokenLinks } from '../support/createBrokenLinks';
import { ConclavePage } from '../support/conclavePageObject';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { openLesson, openSpeakerNotes } from '../support/presentLessonHelpers';
import {
  COORDINATION_SERVICE_ALGORITHMS,
  WORKLOAD_ALGORITHM_PAIRS,
} from '../support/serviceTestSettings';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** Returns one string per violating element, with the rule and the reason. */
async function getAxeViolations(page: Page): Promise<readonly string[]> {
  const { violations } = await new AxeBuilder({ page }).withTags(TAGS).analyze();
  return violations.flatMap(({ id, impact, nodes }) =>
    nodes.map(({ html, failureSummary }) => `${id} (${impact}): ${html}\n${failureSummary}`),
  );
}

test.use({ tolerated: [INJECTED_ERROR_PATTERN] });

for (const theme of ['paper', 'night'] as const) {
  // A unit test already checks color contrast, so the dark theme runs only with the deep tests.
  test.describe(theme, { tag: theme === 'night' ? ['@full'] : [] }, () => {
    // An axe scan takes one or two seconds per screen.
    test.slow();
    test.use({ colorScheme: theme === 'night' ? 'dark' : 'light' });

    test(`the initial view and two leaders have no violations, ${theme}`, async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open();
      await conclave.pause();
      expect(await getAxeViolations(page)).toEqual([]);
      await conclave.openWithFullLoad(
        (await findMomentInClusterState('two-leaders', 'raft', 5)).fragment,
      );
      expect(await getAxeViolations(page), 'two leaders').toEqual([]);
    });

    test(
      `the comparison view and the Guarantees dialog have no violations, ${theme}`,
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        await conclave.open();
        await page.keyboard.press('v');
        await conclave.button('Compare Raft with Bully').click();
        await expect(conclave.stage).toHaveCount(2);
        await page.keyboard.press('c');
        await page.keyboard.press('n');
        expect(await getAxeViolations(page)).toEqual([]);
        await conclave.button('Guarantees').click();
        const partition = conclave.dialog.getByRole('row', { name: /^symmetric partition/ });
        await expect(partition.getByRole('cell')).toHaveText([/Yes, but/, 'Yes', 'No', 'Yes']);
        await partition.getByRole('button').click();
        await expect(conclave.dialog.getByText('Bully: A property is violated')).toBeVisible();
        expect(await getAxeViolations(page), 'promises').toEqual([]);
      },
    );

    test(
      `the embed form and the embedded view have no violations, ${theme}`,
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
        await page.keyboard.press('s');
        await conclave.dialog.getByText('Embed', { exact: true }).click();
        const code = conclave.dialog.getByRole('textbox', { name: 'Embed code' });
        await expect(code).toBeVisible();
        expect(await getAxeViolations(page), 'the code').toEqual([]);
        await page.goto(/src="([^"]+)"/.exec(await code.inputValue())?.[1] ?? '');
        await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
        expect(await getAxeViolations(page)).toEqual([]);
      },
    );

    test(
      `an election, a crash and 25 nodes have no violations, ${theme}`,
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        for (const state of ['election', 'crashed'] as const) {
          await conclave.openWithFullLoad(
            (await findMomentInClusterState(state, 'raft', 5)).fragment,
          );
          expect(await getAxeViolations(page), state).toEqual([]);
        }
        await conclave.openWithFullLoad(
          (await findMomentInClusterState('rest', 'bully', 25)).fragment,
        );
        expect(await getAxeViolations(page), '25 nodes').toEqual([]);
      },
    );

    test(
      `the program editor and its consent dialog have no violations, ${theme}`,
      FULL,
      async ({ page, context }) => {
        const [conclave, editor] = [new ConclavePage(page), new ProgramEditorPage(page)];
        await conclave.open();
        await editor.open();
        await editor.run(
          `export default { init: () => ({ leader: null }), onMessage: {}, // A comment
          onStart(state, node) { console.log('start'); if (node.id === 3) throw 'failed'; } };`,
        );
        await editor.panel.getByRole('button', { name: 'n1 start' }).click();
        await expect(editor.error).toContainText('failed');
        expect(await getAxeViolations(page), 'console').toEqual([]);
        await editor.panel.getByRole('tab', { name: 'API' }).click();
        expect(await getAxeViolations(page), 'API').toEqual([]);
        await conclave.waitForUrlPosition();
        const other = await context.newPage();
        await other.goto(page.url());
        await expect(other.getByRole('dialog')).toBeVisible();
        expect(await getAxeViolations(other), 'consent').toEqual([]);
        await other.close();
        await editor.panel.getByRole('tab', { name: 'Assignment' }).click();
        await editor.panel.getByRole('combobox', { name: 'Assignment' }).selectOption('ring');
        expect(await getAxeViolations(page), 'Assignment').toEqual([]);
        await editor.panel.getByRole('button', { name: 'Run tests' }).click();
        await expect(editor.panel).toContainText(/passed, \d failed/, { timeout: 30_000 });
        expect(await getAxeViolations(page), 'Tests').toEqual([]);
      },
    );

    test(`the ring and two-tier layouts have no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      for (const algorithm of ['ring', 'chubby']) {
        await conclave.openWithFullLoad(
          (await findMomentInClusterState('election', algorithm, 5)).fragment,
        );
        expect(await getAxeViolations(page), algorithm).toEqual([]);
      }
    });

    test(`services and workloads have no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      for (const algorithm of COORDINATION_SERVICE_ALGORITHMS) {
        await conclave.openWithFullLoad(
          (await findMomentInClusterState('election', algorithm, 5)).fragment,
        );
        expect(await getAxeViolations(page), algorithm).toEqual([]);
      }
      for (const [kind, algorithm] of WORKLOAD_ALGORITHM_PAIRS) {
        const moment = await findMomentInClusterState('election', algorithm, 5, {
          workload: { kind },
        });
        await conclave.openWithFullLoad(moment.fragment);
        expect(await getAxeViolations(page), kind).toEqual([]);
      }
      await conclave.button('Settings').click();
      await expect(conclave.dialog.getByRole('combobox', { name: 'Workload' })).toBeVisible();
      expect(await getAxeViolations(page), 'set-up').toEqual([]);
    });

    test(`the panels and the node toolbar have no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
      await conclave.node('n2').click();
      await expect(conclave.toolbar('n2')).toBeVisible();
      expect(await getAxeViolations(page), 'toolbar').toEqual([]);
      await page.keyboard.press('Escape');
      for (const name of ['Overview', 'Why', 'Node', 'Events', 'Checks'] as const) {
        await conclave.openPanel(name);
        await expect(page.getByRole('tabpanel', { name })).not.toBeEmpty();
        expect(await getAxeViolations(page), name).toEqual([]);
      }
    });

    test(`the main dialogs have no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open();
      for (const name of ['Scenarios', 'Share', 'Shortcuts', 'Nodes and seed', 'About Conclave']) {
        if (['Scenarios', 'Share'].includes(name)) await conclave.button(name).click();
        else await conclave.chooseFromMenu(name);
        await expect(conclave.dialog).toBeVisible();
        await expect(conclave.dialog.getByText(/^(Loading|Creating)/)).toHaveCount(0);
        expect(await getAxeViolations(page), name).toEqual([]);
        await page.keyboard.press('Escape');
        await expect(conclave.dialog).toHaveCount(0);
      }
    });

    test(`the exercise form has no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open();
      await page.getByRole('combobox', { name: 'Nodes' }).selectOption('New exercise…');
      await conclave.dialog.getByRole('textbox', { name: 'S1, index 1' }).fill('1 2 3 4 5 6 1');
      await conclave.button('Show the answer').click();
      await expect(conclave.dialog.getByRole('alert')).toContainText('cannot decrease');
      expect(await getAxeViolations(page), 'the grid with an error').toEqual([]);
      await conclave.dialog.getByRole('radio', { name: 'Bully' }).click();
      await conclave.dialog.getByText(/^Conventions/).click();
      expect(await getAxeViolations(page), 'the conventions').toEqual([]);
    });

    test(`the search and its explanation have no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open();
      await conclave.chooseFromMenu('Try to break it');
      await conclave.button('Find a counterexample').click();
      await conclave.button('Cancel').click();
      expect(await getAxeViolations(page), 'search').toEqual([]);
      await page.keyboard.press('Escape');
      await conclave.chooseFromMenu('What if?');
      await page.getByRole('button', { name: /^Find a counterexample .* vote twice/ }).click();
      await expect(conclave.button('Replay from the start')).toBeVisible({ timeout: 30_000 });
      expect(await getAxeViolations(page), 'explanation').toEqual([]);
    });

    test(`the grading dialog has no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open();
      await page.keyboard.press('Control+k');
      await conclave.dialog.getByRole('combobox').fill('grade');
      await conclave.dialog.getByRole('option', { name: /^Grade submissions/ }).click();
      const { fragment } = await findMomentInClusterState('crashed', 'raft', 5);
      const text = `Ada: ${fragment}\nBob: ${fragment.slice(0, 60)}`;
      await conclave.dialog.getByRole('textbox', { name: 'Answers' }).fill(text);
      await conclave.button('Check').click();
      await expect(conclave.dialog.getByRole('row')).toHaveCount(3);
      expect(await getAxeViolations(page)).toEqual([]);
    });

    test(
      `pending events, menus, the command palette and settings have no violations, ${theme}`,
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
        await page.keyboard.press('2');
        await page.keyboard.press('m');
        await expect(page.getByRole('menu')).toBeVisible();
        expect(await getAxeViolations(page), 'menu of a node').toEqual([]);
        await page.keyboard.press('Escape');
        await page.keyboard.press('e');
        await expect(page.getByRole('button', { name: 'Deliver now' })).toBeVisible();
        expect(await getAxeViolations(page), 'acts on a message').toEqual([]);
        await page.keyboard.press('Escape');
        await page.keyboard.press('w');
        const lines = page.getByRole('list', { name: /^Pending events/ }).getByRole('button');
        await expect(lines.first()).toBeFocused();
        await page.keyboard.press('5');
        await expect(lines.first()).toContainText('overdue');
        expect(await getAxeViolations(page), 'choosing').toEqual([]);
        await page.keyboard.press('d');
        await expect(page.getByRole('list', { name: 'Actions in this run' })).toBeVisible();
        expect(await getAxeViolations(page), 'what you did').toEqual([]);
        for (const [key, name] of [
          ['Control+k', 'Search commands'],
          ['a', 'Network settings'],
        ] as const) {
          await page.keyboard.press(key);
          await expect(conclave.dialog.getByRole('heading', { name })).toBeVisible();
          expect(await getAxeViolations(page), name).toEqual([]);
          await page.keyboard.press('Escape');
          await expect(conclave.dialog).toHaveCount(0);
        }
        await conclave.button('Settings').click();
        await expect(
          conclave.dialog.getByRole('textbox', { name: 'Heartbeat interval' }),
        ).toBeVisible();
        expect(await getAxeViolations(page), 'set-up').toEqual([]);
      },
    );

    test(`the lesson editor has no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
      await page.keyboard.press('Shift+L');
      const panel = page.getByRole('complementary', { name: 'Create a lesson' });
      const question = panel.getByRole('button', { name: 'Which node will be the next leader?' });
      await expect(question).toBeVisible();
      expect(await getAxeViolations(page), 'a scene').toEqual([]);
      await question.click();
      await panel.getByRole('button', { name: 'When is answer 1 correct?' }).click();
      await expect(panel.getByRole('group', { name: 'This answer is correct if' })).toBeVisible();
      expect(await getAxeViolations(page), 'its question').toEqual([]);
      await panel.getByRole('button', { name: 'Save and share' }).click();
      await expect(panel.getByRole('list')).toContainText('1 scene');
      expect(await getAxeViolations(page), 'save and share').toEqual([]);
    });

    test(`the error page for a broken link has no violations, ${theme}`, FULL, async ({ page }) => {
      const conclave = new ConclavePage(page);
      const [broken] = await createBrokenLinks();
      await page.goto(`./${broken?.fragment}`);
      await expect(conclave.button('Open the default scenario')).toBeVisible();
      expect(await getAxeViolations(page)).toEqual([]);
    });

    test(
      `presentation mode, the timeline and the glossary have no violations, ${theme}`,
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
        await page.keyboard.press('f');
        await expect(page.getByRole('toolbar', { name: 'Presentation mode' })).toBeVisible();
        expect(await getAxeViolations(page), 'present').toEqual([]);
        await page.keyboard.press('f');
        await conclave.openTimeline();
        await expect(page.getByRole('grid')).toBeVisible();
        expect(await getAxeViolations(page), 'timeline').toEqual([]);
        await conclave.openWithFullLoad(
          (await findMomentInClusterState('election', 'raft', 5)).fragment,
        );
        await page.keyboard.press('Shift+G');
        await expect(conclave.dialog).toBeVisible();
        expect(await getAxeViolations(page), 'glossary').toEqual([]);
      },
    );

    test(
      `a presented lesson and its speaker notes have no violations, ${theme}`,
      FULL,
      async ({ page, context }) => {
        await openLesson(page, 'ring election chang-roberts');
        const notes = await openSpeakerNotes(page, context);
        expect(await getAxeViolations(notes), 'notes').toEqual([]);
        await page.keyboard.press('f');
        await expect(page.getByRole('toolbar', { name: 'Presentation mode' })).toBeVisible();
        expect(await getAxeViolations(page), 'question').toEqual([]);
        for (const answer = page.getByText('Correct.'); (await answer.count()) === 0;)
          await page.keyboard.press('PageDown');
        expect(await getAxeViolations(page), 'answer').toEqual([]);
      },
    );

    test(`the error fallbacks have no violations, ${theme}`, FULL, async ({ page }) => {
      await installErrorInjection(page);
      await injectRenderErrorOnLoad(page, { name: 'data-node', value: /./ });
      await page.goto('./');
      const alert = page.getByRole('alert').filter({ hasText: 'The cluster view stopped working' });
      await expect(alert.getByRole('list', { name: 'Node states' })).toBeVisible();
      expect(await getAxeViolations(page), 'a part').toEqual([]);
      await injectRenderError(page, { name: 'data-panel', value: /closed/ });
      await page.getByRole('button', { name: 'Close details' }).click();
      await expect(page.getByRole('heading', { name: 'Something went wrong' })).toBeVisible();
      expect(await getAxeViolations(page), 'the page').toEqual([]);
    });

    test(
      `the 320 px and landscape phone layouts have no violations, ${theme}`,
      FULL,
      async ({ page }) => {
        const conclave = new ConclavePage(page);
        for (const [width, height] of [
          [320, 640],
          [844, 390],
        ] as const) {
          await page.setViewportSize({ width, height });
          await conclave.openWithFullLoad(
            (await findMomentInClusterState('election', 'raft', 5)).fragment,
          );
          expect(await getAxeViolations(page), `${width}`).toEqual([]);
          await conclave.openPanel('Why');
          await expect(page.getByRole('tabpanel')).not.toBeEmpty();
          expect(await getAxeViolations(page), `${width}, panel`).toEqual([]);
        }
      },
    );

    test(
      `the phone layout, its settings and its bottom sheet have no violations, ${theme}`,
      FULL,
      async ({ page }) => {
        await page.setViewportSize({ width: 390, height: 844 });
        const conclave = new ConclavePage(page);
        await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
        expect(await getAxeViolations(page)).toEqual([]);
        await conclave.button('More options').click();
        await expect(conclave.menuItem('Settings')).toBeVisible();
        expect(await getAxeViolations(page), 'more').toEqual([]);
        await conclave.menuItem('Settings').click();
        await expect(
          conclave.dialog.getByRole('textbox', { name: 'Heartbeat interval' }),
        ).toBeVisible();
        expect(await getAxeViolations(page), 'set-up').toEqual([]);
        await page.keyboard.press('Escape');
        await conclave.openPanel('Why');
        await expect(page.getByRole('tabpanel')).not.toBeEmpty();
        expect(await getAxeViolations(page), 'sheet').toEqual([]);
      },
    );
  });
}
