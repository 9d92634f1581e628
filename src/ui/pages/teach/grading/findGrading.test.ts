/** Tests which grading a renamed, corrected or copied lesson, homework or lab gets. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ActivityDocument } from '../../../../assignments/activity';
import { getActivityDocument, readActivityText } from '../../../../assignments/activity';
import { ASSIGNMENT_IDS, findAssignment } from '../../../../assignments/assignmentCatalog';
import type { Assignment } from '../../../../assignments/types';
import type { Lesson } from '../../../../lessons';
import { createStudentsCopy } from '../../../../lessons/studentsCopy';
import { copyLesson } from '../../../features/lesson-editor/drafts/copyLesson';
import { renameDraft } from '../../../features/lesson-editor/drafts/draftEdits';
import type { LessonDraft } from '../../../features/lesson-editor/drafts/lessonDraft';
import { draftToLesson, lessonToDraft } from '../../../features/lesson-editor/drafts/lessonDraft';
import { requireValue } from '../../../lib/labels/formatProblems';
import { generateRandomId } from '../../../lib/randomId';
import { describeVersion, findGradingId, listGradingChoices } from './findGrading';
import type { GradedVersion } from './gradedVersions';

/** `storedIds` starts with the grading from 0.6. */
function createBrowser(storedIds: string[] = []) {
  const graded: GradedVersion[] = [];
  const around = { graded, storedIds };
  const choose = (document: ActivityDocument): GradedVersion => {
    const version = describeVersion(document);
    return { ...version, id: findGradingId(version, around) };
  };
  return {
    listChoices: (document: ActivityDocument) => listGradingChoices(choose(document), around),
    grade(document: ActivityDocument): string {
      const version = choose(document);
      graded.push(version);
      if (!storedIds.includes(version.id)) storedIds.push(version.id);
      return version.id;
    },
  };
}

const countGradings = (...documents: readonly ActivityDocument[]): number =>
  new Set(documents.map(createBrowser().grade)).size;

const createHomework = (...sizes: readonly number[]): Lesson => ({
  v: 1,
  title: 'Sheet 2',
  mode: 'homework',
  scenes: sizes.map((nodes, at) => ({
    title: `Question ${at + 1}`,
    scenario: { v: 2, algorithm: 'bully', nodes },
    ask: { text: 'How many messages?', answer: { type: 'number', of: 'messages' } },
  })),
});

const exportDraft = (draft: LessonDraft): Lesson =>
  draftToLesson(draft, new Map(), { lesson: 'Untitled', scene: String });
const renameInEditor = (lesson: Lesson, title: string): Lesson =>
  exportDraft(renameDraft(title, 'Untitled')(lessonToDraft(lesson)));

const readExample = async (name: string): Promise<ActivityDocument> =>
  getActivityDocument(
    requireValue(await readActivityText(readFileSync(`examples/${name}.json`, 'utf8'))),
  );

const LABS = [
  ...ASSIGNMENT_IDS.map((id) => findAssignment(id)!),
  ...((await Promise.all(
    ['assignment', 'assignment-lowest-id', 'assignment-stable-leader'].map(readExample),
  )) as Assignment[]),
];

describe.each([
  ['no seed', () => ({})],
  ['a typed seed', () => ({ seed: 'autumn' })],
  ['the editor’s seed', () => ({ seed: generateRandomId() })],
])('homework with %s', (_, createSeed) => {
  const homework = { ...createHomework(4, 5), ...createSeed() };

  it('keeps its grading when it is renamed or corrected', () => {
    const corrected = { ...homework, scenes: createHomework(4, 6).scenes };
    const renamed = renameInEditor(corrected, 'Bully');
    expect(countGradings(homework, { ...homework, title: 'Sheet 3' })).toBe(1);
    expect(countGradings(homework, corrected, renamed, createStudentsCopy(renamed), homework)).toBe(
      1,
    );
  });

  it('shares none with other homework of the same title, or with a copy', () => {
    const other = { ...createHomework(6, 7), ...createSeed() };
    const copies = ['Sheet 2', 'Copy'].map((title) => exportDraft(copyLesson(homework, title)));
    expect(countGradings(homework, other, ...copies, homework, other)).toBe(4);
  });

  it('shares it with a second draft from its file, which can still have its own', () => {
    const second = renameInEditor(homework, 'Section B');
    const browser = createBrowser();
    const id = browser.grade(homework);
    expect(browser.grade(second)).toBe(id);
    expect(browser.listChoices(second).ownId).not.toBe(id);
  });

  it('finds its grading from 0.6, also if the editor has renamed it since', () => {
    const id = `homework ${homework.seed ?? 'Sheet 2'}`;
    const renamed = renameInEditor(renameInEditor(homework, 'S'), 'Sheet 9');
    expect(createBrowser([id]).grade(renamed)).toBe(id);
    // A backup that arrives later has this ID.
    expect(createBrowser().grade(renamed)).toBe(id);
  });
});

it('keeps the editor’s homework whatever changes, and offers no other grading', () => {
  const homework = { ...createHomework(4), seed: generateRandomId() };
  const rewritten = { ...homework, scenes: createHomework(8, 9).scenes };
  const browser = createBrowser(['homework Sheet 1']);
  const id = browser.grade(homework);
  expect(browser.grade(rewritten)).toBe(id);
  expect(browser.listChoices(rewritten)).toEqual({ ownId: id, otherIds: [] });
});

const askOfOneRun = (title: string, scene: object): Lesson => ({
  v: 1,
  title,
  mode: 'homework',
  scenes: [{ title: 'Q', scenario: 'ring/simple', ...scene }],
});
const choice = (text: string, ...options: string[]) => ({
  ask: {
    text,
    options: options.map((one, at) => ({ text: one, ...(at === 0 && { right: true }) })),
  },
});
const count = (more: object) => ({
  ask: { text: 'How many?', answer: { type: 'number', of: 'messages', ...more } },
});

it.each([
  ['text', choice('Does it end?', 'Yes', 'No'), choice('Is it fair?', 'Yes', 'No')],
  ['options', choice('Who wins?', '1', '2'), choice('Who wins?', 'Nobody', 'All')],
  ['message type', count({ messageType: 'ELECTION' }), count({ messageType: 'ELECTED' })],
  ['end', { ...count({}), until: { ms: 10 } }, { ...count({}), until: { ms: 90 } }],
])('tells questions on one run apart by their %s', (_, a, b) => {
  expect(countGradings(askOfOneRun('Week 1', a), askOfOneRun('Week 2', b))).toBe(2);
  expect(countGradings(askOfOneRun('Quiz', a), askOfOneRun('Quiz', b))).toBe(2);
});

it.each([
  ['answer key', choice('Does it end?', 'Yes', 'No'), choice('Does it end?', 'No', 'Yes')],
  ['tolerance', count({}), count({ tolerance: 2 })],
  [
    'early end',
    { ...count({}), until: { ms: 10 } },
    { ...count({}), until: { ms: 90 }, formerUntil: { ms: 10 } },
  ],
])('keeps the grading of a question whose %s is corrected', (_, a, b) => {
  expect(countGradings(askOfOneRun('Quiz', a), askOfOneRun('Quiz', b))).toBe(1);
});

it('finds the same questions in a file after the editor has opened it', () => {
  const file = JSON.parse(readFileSync('examples/homework.json', 'utf8')) as Lesson;
  expect(describeVersion(renameInEditor(file, 'New')).parts).toEqual(describeVersion(file).parts);
});

it('keeps a title’s variants if the title has extra spaces', () => {
  const draft = { ...lessonToDraft(createHomework(4)), title: 'Sheet  2 ' };
  expect(renameDraft('New', '')(draft).seed).toBe(exportDraft(draft).title);
});

it('gives labs with one title their own grading', () => {
  const namesakes = LABS.map((lab) => ({ ...lab, title: 'Lab 1' }));
  expect(countGradings(...namesakes, ...namesakes)).toBe(LABS.length);
});

it.each(LABS)('follows the lab "$title" through a new title and a correction', (lab) => {
  const renamed = { ...lab, title: 'Lab 2', description: 'Reworded' };
  const corrected = { ...renamed, tests: [...lab.tests, { name: 'More', search: { runs: 7 } }] };
  expect(countGradings(lab, renamed, corrected)).toBe(1);
});

it('does not take a changed copy of a built-in lab for that lab', () => {
  const lab = findAssignment('ring')!;
  const changed = { ...lab, tests: lab.tests.slice(1) };
  expect(countGradings(lab, changed)).toBe(2);
  expect(countGradings(lab, { ...changed, title: 'Mine' })).toBe(2);
});

it('leaves equal labs that 0.6 graded under two titles apart', () => {
  const [a, b] = ['A', 'B'].map((title) => ({ ...LABS.at(-1)!, title }));
  const { grade } = createBrowser(['assignment A', 'assignment B']);
  expect([a!, b!].map(grade)).toEqual(['assignment A', 'assignment B']);
});

it('offers the other answer where a file cannot tell a copy from a new title', () => {
  const browser = createBrowser(['homework Former title', 'assignment Lab 1']);
  const id = browser.grade(createHomework(4));
  const copy = { ...createHomework(4), title: 'Section B' };
  expect(browser.listChoices(copy)).toEqual({
    ownId: 'homework Section B',
    otherIds: ['homework Former title', id],
  });
});
