/** The steps of the walk. Each one acts as a user would, and says which mode it must lead to. */
import type { Page } from 'playwright/test';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { ExplanationPanel } from '../support/counterexamplePageObject';
import { dropFile } from '../support/dropFile';
import { ErrorPage } from '../support/errorPageObject';
import { HomeworkPage } from '../support/homeworkPageObject';
import { LessonEditorPage } from '../support/lessonEditorPageObject';
import { LessonPage } from '../support/lessonPageObject';
import { ModesPage } from '../support/modesPageObject';
import { setUrlFragment } from '../support/openRunInPlace';
import { expect } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import type { ModeName } from '../../src/ui/app/testing/modeWalkMaterial';
import {
  COUNTEREXAMPLE,
  createLessonLink,
  EXERCISE,
  getUrlMode,
  HOMEWORK,
  HOSTED_LESSON,
  LESSON,
  readLinkedRun,
  RUN,
} from '../../src/ui/app/testing/modeWalkMaterial';
import { findSceneNumber } from '../../src/ui/lib/route';

/** What the user has done so far, in any tab. None of it may get lost. */
export interface Work {
  /** Texts that were added to a program or to the title of a lesson draft. */
  readonly notes: string[];
  homeworkAnswer: string;
  lessonScene: number;
}

export class Tab {
  readonly conclave: ConclavePage;
  readonly modes: ModesPage;
  mode: ModeName = 'run';
  beforeComparison: ModeName = 'run';
  /** The mode that Simulate has kept while another page is shown. */
  onSimulate: ModeName = 'run';
  /** The scene on screen. Another tab may have got further. */
  scene = 0;
  /** A lesson from a file has no URL, so the URL holds the run of its scene. */
  isLessonFromFile = false;
  /** Where the user last was in such a lesson, since the page loaded. */
  inFile: { readonly url: string; readonly scene: number } | null = null;

  constructor(
    readonly page: Page,
    readonly work: Work,
  ) {
    this.conclave = new ConclavePage(page);
    this.modes = new ModesPage(this.conclave);
  }

  get isInLesson(): boolean {
    return ['lesson', 'practice', 'homework'].includes(this.mode);
  }

  get isOnSimulate(): boolean {
    return ['run', 'counterexample', 'comparison'].includes(this.mode);
  }

  /** A lab's run is in the history entry instead of the address bar. */
  readUrl(): Promise<string> {
    return this.page.evaluate(
      'new URL(history.state?.labRun ?? location.href, location.href).href',
    );
  }

  async readRun(): Promise<ReturnType<typeof readLinkedRun>> {
    return readLinkedRun(new URL(await this.readUrl()).hash);
  }

  /** Lets a postponed URL write happen. */
  waitForUrlWrites(): Promise<void> {
    return this.page.waitForTimeout(700);
  }
}

export interface Step {
  /** `id` is different for each step of a walk. */
  readonly run: (tab: Tab, id: number) => Promise<ModeName>;
  readonly isPossible?: (tab: Tab) => boolean | Promise<boolean>;
  /** True if the step may store another run as the last one. */
  readonly changesRun?: true;
  /** True if the step brings back a view that the URL describes, such as an open Steps tab. */
  readonly restoresView?: true;
}

const showsOneRun = (tab: Tab): boolean => tab.mode === 'run' || tab.mode === 'counterexample';

const openScenario = (scenario: Scenario, from: 'link' | 'file'): Step => ({
  changesRun: true,
  run: async (tab, id) => {
    const named = { ...scenario, name: `Step ${id}` };
    if (from === 'file') await dropFile(tab.page, named);
    else await setUrlFragment(tab.page, await createShareLink(named));
    await expect(tab.page).toHaveTitle(new RegExp(`^${named.name} `));
    await expect.poll(async () => (await tab.readRun())?.name).toBe(named.name);
    return scenario.view === undefined ? 'run' : 'counterexample';
  },
});

const openLesson = (from: 'link' | 'file' | 'site'): Step => ({
  isPossible: (tab) => tab.mode !== 'lesson',
  run: async (tab) => {
    const { page, work } = tab;
    if (from === 'link') await setUrlFragment(page, createLessonLink(LESSON));
    else if (from === 'file') await dropFile(page, LESSON);
    else await page.goto(`./?lesson=${HOSTED_LESSON}`);
    if (from === 'site') [tab.beforeComparison, tab.inFile] = ['run', null];
    const lesson = new LessonPage(tab.conclave);
    await expect(lesson.title).toHaveText(`Scene ${work.lessonScene}`);
    if (work.lessonScene + 1 < LESSON.scenes.length) {
      await lesson.leaveScene();
      await expect(lesson.title).toHaveText(`Scene ${++work.lessonScene}`);
    }
    tab.scene = work.lessonScene;
    tab.isLessonFromFile = from === 'file';
    if (from === 'file') {
      await tab.waitForUrlWrites();
      tab.inFile = { url: await tab.readUrl(), scene: tab.scene };
    }
    return 'lesson';
  },
});

async function doHomework({ page, work }: Tab, id: number): Promise<ModeName> {
  if (id % 2 === 0) await dropFile(page, HOMEWORK);
  else await setUrlFragment(page, createLessonLink(HOMEWORK));
  const homework = new HomeworkPage(page);
  await homework.enter('s1');
  await expect(homework.number).toHaveValue(work.homeworkAnswer);
  work.homeworkAnswer = String(70_000 + id);
  await homework.number.fill(work.homeworkAnswer);
  return 'homework';
}

async function addNoteToProgram({ page, work }: Tab, id: number): Promise<void> {
  const { code } = new ProgramEditorPage(page);
  await code.press('ControlOrMeta+End');
  await page.keyboard.insertText(`\n// note-${id}.`);
  work.notes.push(`note-${id}.`);
}

/** Returns the mode that the URL must open, after the browser has gone there. */
async function followUrl(tab: Tab): Promise<ModeName> {
  tab.beforeComparison = 'run';
  const { inFile, work } = tab;
  const url = await tab.readUrl();
  tab.isLessonFromFile = inFile?.url === url;
  if (inFile && tab.isLessonFromFile) work.lessonScene = inFile.scene;
  else work.lessonScene = (findSceneNumber(url) ?? work.lessonScene + 1) - 1;
  tab.scene = work.lessonScene;
  if (tab.isLessonFromFile) return 'lesson';
  return getUrlMode(url, await tab.page.evaluate('history.state?.showsCode'));
}

export const STEPS: { readonly [name: string]: Step } = {
  'open a run': openScenario(RUN, 'link'),
  'open a file': openScenario(RUN, 'file'),
  'open an exercise': openScenario(EXERCISE, 'link'),
  'open a counterexample': openScenario(COUNTEREXAMPLE, 'file'),
  'open a lesson link': openLesson('link'),
  'open a lesson file': openLesson('file'),
  'open a hosted lesson': openLesson('site'),
  'do homework': { isPossible: (tab) => tab.mode !== 'homework', run: doHomework },
  practice: {
    run: async ({ page }, id) => {
      await setUrlFragment(page, `#practice=bully&instance=${id}`);
      await expect(new HomeworkPage(page).practiceLabel).toBeVisible();
      return 'practice';
    },
  },
  'crash a node': {
    isPossible: async (tab) => {
      // Other runs may need a branch.
      const { timing, untilMs } = (await tab.readRun()) ?? {};
      return (
        tab.mode === 'run' && !timing && !untilMs && tab.conclave.getUserCommands().length === 0
      );
    },
    changesRun: true,
    run: async ({ conclave, modes }) => {
      await modes.press('2');
      await modes.press('c');
      const readStoredCommands = async (): Promise<unknown> =>
        readLinkedRun((await modes.readStorage())['conclave.work'] ?? '')?.commands;
      await expect.poll(() => conclave.getUserCommands()).toHaveLength(1);
      await expect.poll(readStoredCommands).toEqual(conclave.getCommands());
      return 'run';
    },
  },
  'go off script and back': {
    isPossible: async (tab) => {
      const run = await tab.readRun();
      return tab.mode === 'run' && run?.timing === 'textbook' && run.branch === undefined;
    },
    run: async ({ conclave }) => {
      await conclave.button('Partition').click();
      await expect.poll(() => conclave.getUserCommands()).not.toEqual([]);
      await conclave.button('Back to exercise').click();
      expect(conclave.getUserCommands()).toEqual([]);
      return 'run';
    },
  },
  compare: {
    // The dialog offers a comparison that these runs are sure to allow.
    isPossible: async (tab) => {
      const run = await tab.readRun();
      return showsOneRun(tab) && run?.algorithm === 'bully' && !run.timing;
    },
    changesRun: true,
    run: async (tab) => {
      await tab.modes.compare();
      tab.beforeComparison = tab.mode;
      return 'comparison';
    },
  },
  'compare with the correct algorithm': {
    isPossible: (tab) => tab.mode === 'counterexample',
    changesRun: true,
    run: async (tab) => {
      await new ExplanationPanel(tab.conclave).sideBySide
        .or(tab.modes.whatIf.compareWithCorrect)
        .first()
        .click();
      tab.beforeComparison = tab.mode;
      return 'comparison';
    },
  },
  'write a program': {
    // Homework turns the shortcuts off.
    isPossible: (tab) => tab.mode !== 'homework' && tab.mode !== 'practice',
    changesRun: true,
    // Code reopens the link of the run that it last showed.
    restoresView: true,
    run: async (tab, id) => {
      await tab.modes.runCommand('Write your own algorithm');
      await addNoteToProgram(tab, id);
      return 'program';
    },
  },
  'run the program': {
    isPossible: (tab) => tab.mode === 'program',
    changesRun: true,
    run: async (tab, id) => {
      await addNoteToProgram(tab, id);
      await tab.page.keyboard.press('ControlOrMeta+Enter');
      await expect.poll(async () => (await tab.readRun())?.program).toContain(`note-${id}.`);
      expect(await tab.readRun()).not.toHaveProperty('bug');
      expect(await tab.readRun()).not.toHaveProperty('untilMs');
      return 'program';
    },
  },
  'open an assignment': {
    isPossible: (tab) => tab.mode !== 'program',
    run: async (tab) => {
      await setUrlFragment(tab.page, '#assignment=bully');
      const editor = new ProgramEditorPage(tab.page);
      await expect(editor.assignmentMenu).toHaveText('Bully election');
      // An unchanged starter runs by itself, once the sandbox has loaded.
      const stored = Object.values(await tab.modes.readStorage());
      if (!stored.some((one) => one.includes('"assignment":"bully"') && one.includes('note-')))
        await expect(editor.panel).toContainText('The cluster is running this code.');
      await tab.waitForUrlWrites();
      expect(new URL(tab.page.url()).hash).toBe('#assignment=bully');
      return 'program';
    },
  },
  'edit a lesson draft': {
    isPossible: (tab) => tab.mode === 'run' || tab.mode === 'program',
    changesRun: true,
    run: async ({ conclave, modes, work }, id) => {
      await modes.runCommand('Create a lesson');
      const { title } = new LessonEditorPage(conclave);
      await title.fill(`${await title.inputValue()}t${id}.`);
      work.notes.push(`t${id}.`);
      await modes.closeLessonEditor.click();
      return 'run';
    },
  },
  close: {
    isPossible: (tab) => tab.isInLesson || tab.mode === 'comparison',
    changesRun: true,
    run: async (tab) => {
      await (tab.isInLesson ? tab.modes.exitLesson : tab.modes.exitComparison).click();
      return tab.isInLesson ? 'list' : tab.beforeComparison;
    },
  },
  'go to Teach': {
    isPossible: (tab) => tab.mode !== 'list',
    changesRun: true,
    run: async (tab) => {
      await tab.conclave.goToPage('Teach');
      return 'list';
    },
  },
  'go to Simulate': {
    isPossible: (tab) => !tab.isOnSimulate,
    changesRun: true,
    restoresView: true,
    run: async (tab) => {
      await tab.conclave.goToPage('Simulate');
      return tab.onSimulate;
    },
  },
  'follow a broken link': {
    run: async (tab, id) => {
      await tab.waitForUrlWrites();
      await setUrlFragment(tab.page, ['#s=abc', '#l=abc', '#practice=none'][id % 3]!);
      await expect(tab.modes.parts.error).toBeVisible();
      await tab.modes.press('ArrowRight');
      await new ErrorPage(tab.conclave).keepMyWork.click();
      return tab.mode;
    },
  },
  'go back': {
    isPossible: async (tab) => {
      await tab.waitForUrlWrites();
      // Back passes over the entry that a closed dialog has copied, and would then leave the site.
      return tab.page.evaluate('navigation.currentEntry.index > (history.state?.covers ? 1 : 0)');
    },
    changesRun: true,
    restoresView: true,
    run: async (tab) => {
      const url = await tab.readUrl();
      // The walk has no mode for a branch, so it goes on to the origin's entry.
      do {
        await tab.page.goBack();
        await tab.waitForUrlWrites();
      } while (await tab.page.evaluate('history.state?.branch'));
      return (await tab.readUrl()) === url ? tab.mode : followUrl(tab);
    },
  },
  reload: {
    restoresView: true,
    run: async (tab) => {
      await tab.waitForUrlWrites();
      await tab.page.reload();
      tab.inFile = null;
      return followUrl(tab);
    },
  },
};
