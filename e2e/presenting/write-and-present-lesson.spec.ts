/**
 * Tests a teacher's whole workflow: writing a lesson from scratch in few actions, and presenting it
 * to the end with a single key.
 */
import type { Locator, Page } from 'playwright/test';
import { countUserActions } from '../support/countUserActions';
import { ConclavePage } from '../support/conclavePageObject';
import {
  formatSceneAnswerLabel,
  LESSON_END_HEADING,
  openSpeakerNotes,
  presentLessonToEnd,
} from '../support/presentLessonHelpers';
import { expect, FULL, test } from '../support/playwrightFixtures';

interface SceneSpec {
  /** The search query that finds the scenario in the library. */
  readonly find: string;
  readonly title: string;
  /** The start of the subtitle on the scenario's card. */
  readonly of: string;
  readonly notes: string;
  /** The suggested question or task to select. Omitted if the lesson step already has one. */
  readonly ask?: string;
  /** The text to type for students. Omitted if the lesson step already has text. */
  readonly say?: string;
}

/** The task that students get in the last step of the lesson. */
const EXERCISE = 'Make two servers claim to be the leader at the same time for half a second.';

/**
 * The lesson's steps. They cover why a leader is needed, Bully in a partition, ring election, Raft,
 * the herd effect, fencing and a final exercise.
 */
const SCENES: readonly SceneSpec[] = [
  {
    find: 'why leader',
    title: 'Three servers, no leader',
    of: 'Payments: How many',
    notes: 'Who has ever been charged twice? Two minutes, no more.',
  },
  {
    find: 'bully',
    title: 'Electing a coordinator',
    of: 'Bully: Which node will',
    notes: 'Let three of them play n2, n3 and n4 with name tags.',
  },
  {
    find: 'bully partition',
    title: 'Split brain after a partition',
    of: 'Bully, beginner',
    say: 'Now the network between these five is cut, and later it heals.',
    notes: 'Take a show of hands. Most believe that healing helps.',
    ask: 'Will two nodes claim to be the leader at the same time?',
  },
  {
    find: 'ring',
    title: 'A single initiator',
    of: 'Ring: Which node will',
    notes: 'Draw the ring on the board and pass the number on by hand.',
  },
  {
    find: 'raft election timeout',
    title: 'The election timeout',
    of: 'Raft: Look at the rings',
    notes: 'Point at the arcs before anybody answers.',
  },
  {
    find: 'raft split vote',
    title: 'Split vote',
    of: 'Raft, intermediate',
    say: 'Two servers ask for votes at the same instant.',
    notes: 'Ask why the waits are drawn by lot.',
    ask: 'Which node will be the next leader?',
  },
  {
    find: 'raft steps down',
    title: 'Which leader steps down?',
    of: 'Raft: Which of the two',
    notes: 'Write both terms on the board first.',
  },
  {
    find: 'herd',
    title: 'Every client watches the leader',
    of: 'ZooKeeper: How many messages',
    notes: 'Ring a bell, and let all of them stand up at once.',
  },
  {
    find: 'each watches',
    title: 'Each client watches its predecessor',
    of: 'ZooKeeper: How many',
    notes: 'The same bell, but only the neighbour stands up.',
  },
  {
    find: 'payment pauses',
    title: 'The leader pauses',
    of: 'Payments: How many',
    notes: 'Nobody has made a mistake here: say so.',
  },
  {
    find: 'payment fencing',
    title: 'Fencing tokens',
    of: 'Payments: What will',
    notes: 'Whose job is the check? The one who does the work.',
  },
  {
    find: 'raft full cluster restart',
    title: 'Full cluster restart',
    of: 'Raft,',
    notes: 'For at home, by the link.',
    ask: EXERCISE,
  },
];

const NAME = 'Who decides?';
const SUMMARY = 'A majority elects one leader. Whoever does the work checks its term.';
/** The number of user actions needed to prepare the lesson. It must stay below 45. */
const EXPECTED_ACTIONS = 32;

/** True if the lesson step asks a question rather than setting a task. */
const hasAnswer = (spec: SceneSpec | undefined): boolean =>
  spec !== undefined && spec.ask !== EXERCISE;

async function tabTo(page: Page, field: Locator): Promise<void> {
  await expect(field).toBeVisible();
  const isFocused = (): Promise<boolean> => field.evaluate((one) => one === document.activeElement);
  while (!(await isFocused())) await page.keyboard.press('Tab');
}

/** Moves focus to the field with Tab, then types. */
async function typeInto(page: Page, field: Locator, text: string): Promise<void> {
  await tabTo(page, field);
  await page.keyboard.insertText(text);
}

/** Writes the lesson, with notes and a question for each topic. Returns a link to its exercise. */
async function prepareLesson(page: Page): Promise<string> {
  const { dialog } = new ConclavePage(page);
  const panel = page.getByRole('complementary', { name: 'Create a lesson' });
  await new ConclavePage(page).chooseFromMenu('Create a lesson');
  await typeInto(page, panel.getByRole('textbox', { name: 'Lesson title' }), NAME);
  await panel.getByRole('button', { name: 'Browse scenarios' }).click();
  for (const { find, title, of } of SCENES) {
    await expect(dialog.getByRole('searchbox')).toBeFocused();
    await page.keyboard.insertText(find);
    const card = dialog.getByRole('listitem').filter({ hasText: `${title} ${of}` });
    await card.getByRole('button', { name: /^Add “/ }).click();
    await expect(card.getByRole('button', { name: /was added to the lesson$/ })).toBeVisible();
  }
  await page.keyboard.press('Escape');
  const summary = panel.getByRole('textbox', { name: 'Summary (shown after the last scene)' });
  await typeInto(page, summary, SUMMARY);
  for (const [at, { title, say, notes, ask }] of SCENES.entries()) {
    const scene = panel.getByRole('listitem', { name: `${at + 1}: ${title}` });
    await scene.getByRole('button', { name: title }).last().click();
    const text = scene.getByRole('textbox', { name: 'Text for students' });
    if (say !== undefined) await typeInto(page, text, say);
    // The typed text goes before the lesson step's existing speaker notes.
    await typeInto(page, scene.getByRole('textbox', { name: 'Speaker notes' }), `${notes}\n`);
    if (ask !== undefined) await scene.getByRole('button', { name: ask }).click();
  }
  await panel.getByRole('button', { name: 'Copy a link to this scene' }).click();
  await expect(panel).toContainText('Link copied.');
  return page.evaluate(() => navigator.clipboard.readText());
}

test(
  `a lecture on seven topics takes ${EXPECTED_ACTIONS} actions to prepare and one key to present`,
  FULL,
  async ({ page, context }) => {
    test.setTimeout(240_000);
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const actions = await countUserActions(page);
    await new ConclavePage(page).open();
    const link = await prepareLesson(page);
    expect(await actions()).toBe(EXPECTED_ACTIONS);

    const notes = await openSpeakerNotes(page, context);
    await page.keyboard.press('f');
    const room = page.getByRole('complementary', { name: 'Lesson' });
    const checkScene = async (title: string): Promise<void> => {
      const spec = SCENES.find((one) => one.title === title);
      await expect(room.getByRole('list')).toHaveCount(hasAnswer(spec) ? 1 : 0);
      if (spec !== undefined) await expect(notes.getByRole('main')).toContainText(spec.notes);
    };
    expect(await presentLessonToEnd(page, notes, checkScene)).toEqual([
      ...SCENES.flatMap((one) => [
        one.title,
        ...(hasAnswer(one) ? [formatSceneAnswerLabel(one.title)] : []),
      ]),
      LESSON_END_HEADING,
    ]);
    await page.keyboard.press('PageDown');
    await expect(room).toContainText(SUMMARY);

    // A student who opens the exercise sees only the task, without the notes.
    const student = await context.newPage();
    await student.goto(link);
    const lesson = student.getByRole('complementary', { name: 'Lesson' });
    await expect(lesson).toContainText(EXERCISE);
    await expect(lesson).toContainText('1 of 1');
  },
);
