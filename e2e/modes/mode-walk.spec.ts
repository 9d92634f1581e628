/**
 * Walks through the modes, with Back, reload and a second tab. After each step there must
 * be no error, nothing left of the previous mode, and no stored work lost.
 * `src/ui/app/tests/modeWalk.test.ts` takes random walks without a page.
 */
import type { BrowserContext } from 'playwright/test';
import { RandomStream } from '../../src/lib/seededRandomStream';
import { isDeepTestRun, listSeeds } from '../../src/lib/testing/testDepth';
import { DEFAULT_SCENARIO } from '../../src/ui/state/persistence/defaultScenario';
import { ExplanationPanel } from '../support/counterexamplePageObject';
import type { ModePart } from '../support/modesPageObject';
import { LEFTOVER_NOTICE } from '../support/modesPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import type { ModeName } from '../../src/ui/app/testing/modeWalkMaterial';
import {
  COMPARED_SCENE,
  describeRun,
  getUrlMode,
  HOSTED_LESSON,
  LESSON,
  readLinkedRun,
  SCENE_END_MS,
} from '../../src/ui/app/testing/modeWalkMaterial';
import type { Step, Work } from './modeWalkSteps';
import { STEPS, Tab } from './modeWalkSteps';

const PARTS: { readonly [mode in ModeName]: readonly ModePart[] } = {
  run: [],
  counterexample: ['explanation'],
  comparison: ['comparison'],
  program: ['editor'],
  lesson: ['lesson'],
  practice: ['lesson'],
  homework: ['lesson'],
  list: ['list'],
};

/** The route has every kind of step. */
const BEFORE_SECOND_TAB: readonly string[] = [
  'crash a node',
  'open an exercise',
  'open a lesson link',
  'open a counterexample',
  'compare with the correct algorithm',
  'close',
  'follow a broken link',
  'write a program',
  'run the program',
  'go to Simulate',
  'do homework',
  'open a lesson file',
  'go to Teach',
  'open a run',
  'edit a lesson draft',
];
const IN_SECOND_TAB: readonly string[] = ['open an assignment', 'do homework'];
const AFTER_SECOND_TAB: readonly string[] = [
  'practice',
  'open a hosted lesson',
  'open a file',
  'compare',
  'reload',
  'go back',
  'open an exercise',
  'go off script and back',
];
const ROUTE = [...BEFORE_SECOND_TAB, ...IN_SECOND_TAB, ...AFTER_SECOND_TAB];

async function expectMode(tab: Tab): Promise<void> {
  const { mode, modes, conclave, page } = tab;
  const isComparedScene = mode === 'lesson' && tab.scene === COMPARED_SCENE;
  const parts = isComparedScene ? ['comparison', 'lesson'] : PARTS[mode];
  await expect.poll(() => modes.listParts(), `the parts of a ${mode}`).toEqual(parts);
  // An empty panel holds a lesson's place while it loads.
  const content = tab.isOnSimulate ? conclave.nodes.first() : conclave.title;
  await expect(tab.isInLesson ? modes.exitLesson : content).toBeVisible();
  expect(await modes.listFailures()).toEqual([]);
  await expect(conclave.dialog).toHaveCount(0);
  if (mode === 'lesson' && tab.isLessonFromFile) {
    await expect(page, 'the URL of the previous lesson').not.toHaveURL(
      /#(l=|practice|learn|teach|code)/,
    );
    return;
  }
  // A URL holds the program, but not whether the editor is open.
  const urlModes = mode === 'run' || mode === 'program' ? ['run', 'program'] : [mode];
  await expect
    .poll(() => (urlModes.includes(getUrlMode(page.url())) ? mode : page.url()), 'the URL')
    .toBe(mode);
}

/** Code shows no run until a program has been started. */
const showsRun = async ({ mode, conclave }: Tab): Promise<boolean> =>
  mode === 'run' ||
  mode === 'counterexample' ||
  (mode === 'program' && conclave.leaderBar.isVisible());

/** The time unit, the banner, the time axis and the URL must all be those of the open run. */
async function expectOnlyOpenRun(tab: Tab): Promise<void> {
  const { modes, conclave, page } = tab;
  if (!(await showsRun(tab))) return;
  await expect(async () => {
    const run = await tab.readRun();
    // A story has its own times and its own mark for the bug.
    const { story, steps, withBug } = new ExplanationPanel(conclave);
    const [times, bugMark] = (await story.isVisible())
      ? [steps.locator('time').first(), withBug]
      : [conclave.clock, modes.whatIf.banner];
    expect((await times.innerText()).includes('delay')).toBe(run?.timing === 'textbook');
    expect(await bugMark.count()).toBe(run?.bug === undefined ? 0 : 1);
    expect(await modes.readTimeAxis()).not.toContain('min');
    expect(run?.untilMs).not.toBe(SCENE_END_MS);
    if (run !== null) expect(new URL(page.url()).search).toBe('');
  }).toPass();
}

async function expectNoLeftovers({ modes, conclave }: Tab, keepsSteps: boolean): Promise<void> {
  // Notifications time out, so waiting for this one to go would prove nothing.
  expect((await conclave.notices.allTextContents()).join()).not.toContain(LEFTOVER_NOTICE);
  await expect(modes.loopMarkers).toHaveCount(0);
  if (!keepsSteps) await expect(modes.steps.body).toHaveCount(0);
}

async function expectStoredWork({ modes, work }: Tab): Promise<void> {
  await expect(async () => {
    const storage = await modes.readStorage();
    const text = Object.values(storage).join();
    const lost = [...work.notes, work.homeworkAnswer].filter((one) => !text.includes(one));
    expect(lost, 'lost texts').toEqual([]);
    if (work.lessonScene === 0) return;
    const progress = expect.objectContaining({ id: `file ${LESSON.title}`, at: work.lessonScene });
    expect(JSON.parse(storage['conclave.lessons'] ?? '[]')).toContainEqual(progress);
  }).toPass();
}

const readLastRun = async ({ modes }: Tab): Promise<string> =>
  describeRun(readLinkedRun((await modes.readStorage())['conclave.work'] ?? ''));

class Walk {
  readonly log: string[] = [];
  private readonly work: Work = { notes: [], homeworkAnswer: '', lessonScene: 0 };

  constructor(
    private readonly context: BrowserContext,
    private readonly random: RandomStream,
  ) {}

  async openTab(): Promise<Tab> {
    const tab = new Tab(await this.context.newPage(), this.work);
    await tab.page.route(`**/${HOSTED_LESSON}`, (route) =>
      route.request().isNavigationRequest() ? route.fallback() : route.fulfill({ json: LESSON }),
    );
    await new ProgramEditorPage(tab.page).preferJavaScript();
    await tab.conclave.open();
    await expect.poll(() => tab.readRun()).not.toBeNull();
    return tab;
  }

  /** A deep run takes a random step instead of the planned one. */
  private async chooseStep(tab: Tab, planned: string): Promise<readonly [string, Step]> {
    for (;;) {
      const name = isDeepTestRun ? ROUTE[this.random.between(0, ROUTE.length - 1)]! : planned;
      const step = STEPS[name]!;
      if ((await step.isPossible?.(tab)) ?? true) return [name, step];
      if (!isDeepTestRun) throw new Error(`The step "${name}" is not possible in a ${tab.mode}`);
    }
  }

  async takeStep(tab: Tab, planned: string): Promise<void> {
    const [name, step] = await this.chooseStep(tab, planned);
    const from = tab.mode;
    // A story has no Steps tab. Every other one is left directly, and the rest are explored first.
    const { story, explore } = new ExplanationPanel(tab.conclave);
    const isStory = await story.isVisible();
    const staysInStory = isStory && this.log.length % 2 === 0;
    if (isStory && !staysInStory) {
      await explore.click();
      await expect.poll(() => getUrlMode(tab.page.url())).toBe('run');
      tab.mode = 'run';
    }
    const hasLeftovers = !staysInStory && (await showsRun(tab));
    this.log.push(`${from}: ${name}`);
    if (hasLeftovers) await tab.modes.addLeftovers();
    // The open run may still be waiting to be stored.
    const lastRuns = [
      await readLastRun(tab),
      ...(tab.isInLesson ? [] : [describeRun(await tab.readRun())]),
    ];

    const to = await step.run(tab, this.log.length);
    if (tab.isOnSimulate) tab.onSimulate = tab.mode;
    tab.mode = to;
    await expectMode(tab);
    const hasLeft = to !== from && name !== 'follow a broken link';
    if (hasLeftovers && (hasLeft || name.startsWith('open')))
      await expectNoLeftovers(tab, to === from || step.restoresView === true);
    await expectOnlyOpenRun(tab);
    await expectStoredWork(tab);
    const lastRun = await readLastRun(tab);
    expect(lastRun).not.toBe(describeRun({ ...DEFAULT_SCENARIO, isCompared: false }));
    // If nothing was stored, any ordinary run that opens is stored, such as a lesson's scene after a reload.
    if (lastRuns[0] === describeRun(null) && !tab.isInLesson)
      lastRuns.push(describeRun(await tab.readRun()));
    if (step.changesRun === undefined) expect(lastRuns, 'the last run').toContain(lastRun);
  }

  async visitSecondTab(first: Tab): Promise<void> {
    this.log.push('open a second tab');
    await first.waitForUrlWrites();
    const lastRun = await readLastRun(first);
    const second = await this.openTab();
    expect(await readLastRun(second), 'the last run').toBe(lastRun);
    for (const name of IN_SECOND_TAB) await this.takeStep(second, name);
    this.log.push('close the second tab');
    await second.page.close();
    await first.page.bringToFront();
    await expectStoredWork(first);
  }

  async run(): Promise<void> {
    const tab = await this.openTab();
    for (const name of BEFORE_SECOND_TAB) await this.takeStep(tab, name);
    await this.visitSecondTab(tab);
    for (const name of AFTER_SECOND_TAB) await this.takeStep(tab, name);
  }
}

// With reduced motion the page stays paused, and so writes its URL without being asked.
test.use({ reducedMotion: 'reduce', actionTimeout: 30_000 });

for (const seed of listSeeds(1, 15)) {
  test(`a walk through the modes, seed ${seed}`, FULL, async ({ context }) => {
    test.slow();
    expect(new Set(ROUTE)).toEqual(new Set(Object.keys(STEPS)));
    const walk = new Walk(context, new RandomStream(`walk ${seed}`));
    try {
      await walk.run();
    } catch (error) {
      const steps = walk.log.map((line, at) => `${at + 1}. ${line}`).join('\n');
      throw new Error(`The walk with seed ${seed} failed at the last of these steps:\n${steps}`, {
        cause: error,
      });
    }
  });
}
