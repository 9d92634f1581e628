/** One screen for each grid of the page. The layout test and `npm run shots` both visit this list. */
import type { Page, ViewportSize } from 'playwright/test';
import {
  COUNTEREXAMPLE,
  createLessonLink,
  EXERCISE,
  HOMEWORK,
} from '../../src/ui/app/testing/modeWalkMaterial';
import { ComparisonPage } from './comparisonPageObject';
import { ConclavePage } from './conclavePageObject';
import { ExplanationPanel, WhatIfPage } from './counterexamplePageObject';
import { HeldMessages } from './faultsPageObject';
import { findMomentInClusterState } from './findMomentInClusterState';
import { FirstScreen, PANEL_NAMES } from './firstScreenPageObject';
import { HomeworkPage } from './homeworkPageObject';
import { LessonEditorPage } from './lessonEditorPageObject';
import { LESSON_END_HEADING, LessonPage } from './lessonPageObject';
import { Library } from './libraryPageObject';
import { setUrlFragment } from './openRunInPlace';
import { expect } from './playwrightFixtures';
import { PresentationPage } from './presentationPageObject';
import { ProgramEditorPage } from './programEditorPageObject';
import { QuizPanel } from './quizPageObject';
import { createShareLink } from './runMomentShareLinks';
import { FULL_HD, LANDSCAPE_PHONE, LAPTOP, PHONE, resize, TABLET } from './screens';
import { SettingsDialog } from './settingsPageObject';
import { ShortcutsDialog } from './shortcutsPageObject';

/** 683 × 384 is a laptop at 200% zoom. Each screen opens at the last size. */
export const GRID_SIZES: readonly ViewportSize[] = [
  { width: 320, height: 568 },
  PHONE,
  { width: 683, height: 384 },
  LANDSCAPE_PHONE,
  TABLET,
  FULL_HD,
  LAPTOP,
];

/** Leads through an activity in one page, and calls `show` at each of its screens. */
type Tour = (conclave: ConclavePage, show: (name: string) => Promise<void>) => Promise<void>;

const WORDY = {
  name: 'A name that is rather long for a row as short as this one',
  about:
    'What it is about takes more than one line on a phone, and stands where it covers nothing.',
};

const FAILING_RING = `export default {
  topology: 'ring',
  init: () => ({ leader: null }),
  onStart(state, node) { console.log('start'); state.leader = node.id; },
  onMessage: {},
};`;

async function openElection(conclave: ConclavePage, extras = {}): Promise<void> {
  await conclave.open((await findMomentInClusterState('election', 'raft', 5, extras)).fragment);
  await expect(conclave.notices).toContainText('up to event');
}

/** Opens a scene by its number, in the lesson or lecture that the fragment names. */
async function openScene({ page }: ConclavePage, lesson: string, scene: number, title: string) {
  const fragment = `${lesson}&scene=${scene}`;
  await (page.url() === 'about:blank' ? page.goto(fragment) : setUrlFragment(page, fragment));
  await expect(page.getByRole('heading', { name: title }).first()).toBeVisible();
  await expect(page.locator('.lesson__wait')).toHaveCount(0);
}

export const GRID_TOURS: Readonly<Record<string, Tour>> = {
  async run(conclave, show) {
    await openElection(conclave, WORDY);
    await show('default');
    await conclave.closePanel();
    await conclave.page.keyboard.press('Shift+Digit1');
    await conclave.page.keyboard.press('k');
    await expect(conclave.button('Heal')).toBeEnabled();
    await show('faults');
    await new HeldMessages(conclave).start();
    await show('held events');
  },

  async panels(conclave, show) {
    await openElection(conclave);
    for (const name of PANEL_NAMES.toReversed()) {
      await new FirstScreen(conclave).openTab(name);
      // The default panel closes on a small page, unless the user has opened it there.
      if (name === 'Overview') await conclave.closePanel().then(() => conclave.openDetails());
      await show(name);
    }
  },

  async 'side panels'(conclave, show) {
    await openElection(conclave);
    await new SettingsDialog(conclave).open();
    await show('Settings');
    await conclave.openDialogTab('Cluster');
    await show('Settings of the cluster');
    await conclave.openDialogTab('Environment');
    await show('Settings of the environment');
    await conclave.closeDialog();
    await new Library(conclave).open();
    await show('Scenarios');
    await conclave.closeDialog();
    await new ShortcutsDialog(conclave).open();
    await show('a dialog');
    await conclave.closeDialog();
    await conclave.page.keyboard.press('Shift+L');
    await expect(new LessonEditorPage(conclave).saveAndShare).toBeVisible();
    await show('lesson editor');
  },

  async 'What if?'(conclave, show) {
    const whatIf = new WhatIfPage(conclave);
    await whatIf.openAfterFailover();
    await whatIf.slider('OK timeout').press('Home');
    await expect(conclave.caption).toContainText('Two leaders');
    await show('changed');
    await new PresentationPage(conclave).enter();
    await conclave.page.keyboard.press('i');
    await whatIf.slider('Nodes').press('ArrowRight');
    await expect(conclave.caption).toContainText('6 nodes');
    await show('presented');
  },

  async exercise(conclave, show) {
    await conclave.open(await createShareLink(EXERCISE));
    await show('run');
    await new PresentationPage(conclave).enter();
    await show('presented');
  },

  async lesson(conclave, show) {
    const lesson = new LessonPage(conclave);
    await openScene(conclave, '#learn=raft', 1, 'Why Raft needs a leader');
    await show('text');
    await openScene(conclave, '#learn=raft', 11, 'The rules of Raft');
    await show('rules');
    await openScene(conclave, '#learn=raft', 18, 'A longer log with an older term');
    await show('question');
    await lesson.finishScene({ ask: { text: '', options: [] } });
    await show('answer');
    await openScene(conclave, '#learn=raft', 19, 'Make n4 the leader');
    await show('task');
    await lesson.leaveScene();
    await expect(lesson.title).toHaveText(LESSON_END_HEADING);
    await show('end');
  },

  async branch(conclave, show) {
    const lesson = new LessonPage(conclave);
    await openScene(conclave, '#learn=raft', 1, 'Why Raft needs a leader');
    await lesson.explore.click();
    await show('exploring a lesson');
    await new FirstScreen(conclave).partition.click();
    await expect(lesson.offScript).toBeVisible();
    await show('off script');
  },

  async quiz(conclave, show) {
    const quiz = new QuizPanel(conclave);
    await conclave.open();
    await conclave.leaderBar.press('Home');
    await conclave.leaderBar.blur();
    await conclave.page.keyboard.press('q');
    await expect(quiz.question).toBeVisible();
    await show('question');
    await quiz.options.first().click();
    await expect(quiz.rule).toBeVisible();
    await show('answer');
    await new PresentationPage(conclave).enter();
    await show('presented');
  },

  async presentation(conclave, show) {
    const presentation = new PresentationPage(conclave);
    await openElection(conclave);
    await presentation.enter();
    await show('run');
    await presentation.choose('Steps');
    await expect(conclave.page.getByRole('listbox', { name: 'Steps' })).toBeVisible();
    await show('Steps');
  },

  async 'presented lesson'(conclave, show) {
    for (const [name, lesson, scene, title] of [
      ['text', '#learn=raft', 1, 'Why Raft needs a leader'],
      ['rules', '#learn=raft', 11, 'The rules of Raft'],
      ['question', '#learn=raft', 18, 'A longer log with an older term'],
      ['comparison', '#learn=course/compare-all-five', 5, 'The leader is cut off'],
    ] as const) {
      const presentation = new PresentationPage(conclave);
      await openScene(conclave, lesson, scene, title);
      await presentation.enter();
      await expect(conclave.page.locator('.room__text')).toBeVisible();
      await show(name);
      await presentation.leave();
    }
  },

  async comparison(conclave, show) {
    const comparison = new ComparisonPage(conclave);
    await conclave.open();
    await comparison.start(null);
    await show('two');
    await comparison.exit.click();
    await comparison.openAllFive();
    await show('five');
    await openScene(conclave, '#learn=course/compare-all-five', 5, 'The leader is cut off');
    await show('lesson');
  },

  async counterexample(conclave, show) {
    const explanation = new ExplanationPanel(conclave);
    await conclave.open(await createShareLink(COUNTEREXAMPLE));
    await explanation.step(/has already voted for.* Bug/).click();
    await show('story');
    await explanation.explore.click();
    await expect(explanation.backToSteps).toBeVisible();
    await show('exploring');
  },

  async code({ page }, show) {
    const editor = new ProgramEditorPage(page);
    await editor.openAssignment('ring');
    await show('task');
    await editor.run(FAILING_RING);
    await resize(page, PHONE);
    await editor.showPane('Cluster');
    await show('run');
    await editor.runTestsByKeyboard();
    const failedRun = editor.runPane.getByRole('tab', { name: 'Failed run' });
    await expect(failedRun).toBeVisible();
    await show('tests');
    await resize(page, PHONE);
    await editor.showPane('Cluster');
    await show('failed run');
  },

  async homework({ page }, show) {
    const homework = new HomeworkPage(page);
    await page.goto(createLessonLink(HOMEWORK));
    await expect(homework.idField).toBeVisible();
    await show('student ID');
    await homework.enter('s1234567');
    await show('question');
    await homework.review.click();
    await show('review');
    await setUrlFragment(page, '#practice=bully&instance=1');
    await expect(homework.check).toBeVisible();
    await show('practice');
  },

  async index({ page }, show) {
    for (const [view, part] of [
      ['learn', '.learn__next'],
      ['practice', '.learn__practice'],
      ['teach', '.teach'],
      ['grade', '.grading'],
    ] as const) {
      await page.goto(`#${view}`);
      await expect(page.locator(part).first()).toBeVisible();
      await show(view);
    }
  },
};

/**
 * Closes the notices, and optionally types too much into a field. Every page can show the resulting
 * alert, which stays until it is closed. Returns the number of notices once the page has been painted.
 */
function setNotice(page: Page, isShown: boolean): Promise<number> {
  return page.evaluate(async (showsOne) => {
    for (const close of document.querySelectorAll<HTMLElement>('.notices [aria-label=Close]'))
      close.click();
    if (showsOne) {
      const field = Object.assign(document.createElement('input'), { maxLength: 1 });
      document.body.append(field);
      field.dispatchEvent(new InputEvent('beforeinput', { data: 'too long', bubbles: true }));
      field.remove();
    }
    // The cluster view measures its new size in one frame, and draws in the next.
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    return document.querySelectorAll('.notices .notice').length;
  }, isShown);
}

export interface GridVisit {
  readonly screen: string;
  readonly size: ViewportSize;
  readonly hasNotice: boolean;
}

/** Calls `visit` for each screen of the tour at each size, without and with a notice. Open the page paused. */
export async function takeTour(
  page: Page,
  tour: Tour,
  visit: (where: GridVisit) => Promise<void>,
): Promise<void> {
  // Chromium refuses to resize a fullscreen window, so present as a phone without fullscreen does.
  await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, 'requestFullscreen'));
  await page.setViewportSize(GRID_SIZES.at(-1)!);
  await tour(new ConclavePage(page), async (screen) => {
    await page.mouse.move(0, 0);
    for (const size of GRID_SIZES) {
      await page.setViewportSize(size);
      for (const hasNotice of [false, true]) {
        expect(await setNotice(page, hasNotice), `${screen}: notices`).toBe(Number(hasNotice));
        await visit({ screen, size, hasNotice });
      }
    }
    await setNotice(page, false);
  });
}
