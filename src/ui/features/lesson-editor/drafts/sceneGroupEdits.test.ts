/** Tests that parts, pools and students' instances survive editing, storing and exporting a draft. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Lesson, LoadedLesson } from '../../../../lessons';
import { instantiateLesson, loadPracticeCatalog, readLesson } from '../../../../lessons';
import { BUILT_IN_PLACEHOLDER_NAMES } from '../../../../lessons/fillMetricPlaceholders';
import { editDraftScene, moveDraftScene, renameDraft, renameDraftScene } from './draftEdits';
import type { DraftScene, LessonDraft } from './lessonDraft';
import {
  createHomeworkDraft,
  draftToLesson,
  lessonToDraft,
  parseLessonDraft,
  serializeLessonDraft,
} from './lessonDraft';
import {
  addAlternative,
  addPart,
  addTextOnlyQuestion,
  retitleScene,
  addReadyMadeQuestion,
  deleteDraftScene,
  joinPool,
  leavePool,
  renamePool,
  setPoints,
  sumPoints,
} from './sceneGroupEdits';

type Edit = (draft: LessonDraft) => LessonDraft;

const edit = (draft: LessonDraft, ...edits: readonly Edit[]): LessonDraft =>
  edits.reduce((edited, one) => one(edited), draft);

/** Stores the draft, reads it back and exports it. */
function exportDraft(draft: LessonDraft): Lesson {
  const stored = parseLessonDraft(serializeLessonDraft(draft))!;
  expect(stored).toEqual(draft);
  const names = [...BUILT_IN_PLACEHOLDER_NAMES, 'messages'];
  const slots = new Map(stored.scenes.map(({ key }) => [key, names]));
  return draftToLesson(stored, slots, { lesson: 'Untitled', scene: (number) => `Scene ${number}` });
}

async function load(document: unknown): Promise<LoadedLesson> {
  const read = await readLesson(document, 'link');
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

/** Summarizes each scene of the valid lesson as `title<source[pool]`, with `*` if it varies. */
async function outline(draft: LessonDraft): Promise<string> {
  const { lesson } = await load(exportDraft(draft));
  return lesson.scenes
    .map(
      ({ title, vary, sameRunAs, pool }) =>
        title + (vary ? '*' : '') + (sameRunAs ? `<${sameRunAs}` : '') + (pool ? `[${pool}]` : ''),
    )
    .join(' ');
}

const scenario = {
  v: 2,
  algorithm: 'bully',
  nodes: 4,
  timing: 'textbook',
  initial: { leader: 'n4', down: ['n4'] },
} as const;
const ask = { text: 'Who leads?', answer: { type: 'node', of: 'leader' } } as const;
const source = (key: string): DraftScene => ({
  key,
  title: key,
  scenario,
  ask,
  vary: { ids: true, starters: 1 },
});
const part = (key: string, sourceKey: string): DraftScene => ({
  key,
  title: key,
  scenario,
  ask,
  sourceKey,
});
const DRAFT: LessonDraft = {
  title: 'Week 3',
  scenes: [source('a'), part('b', 'a'), source('c'), part('d', 'c')],
};
const POOLED = joinPool('c', 'a')(DRAFT);

it('round-trips the example homework and every practice template', async () => {
  const example = await load(JSON.parse(readFileSync('examples/homework.json', 'utf8')));
  const topics = await Promise.all((await loadPracticeCatalog()).map((topic) => topic.load()));
  for (const { lesson } of [example, ...topics])
    expect(exportDraft(lessonToDraft(lesson))).toEqual(lesson);
  expect(exportDraft(createHomeworkDraft())).toMatchObject({
    mode: 'homework',
    seed: expect.any(String),
  });
});

it('keeps a part with its source when titles are empty or repeated', async () => {
  expect(await outline(edit(DRAFT, renameDraftScene('c', 'a')))).toBe('a* b<a a (2)* d<a (2)');
  expect(await outline(edit(DRAFT, renameDraftScene('c', 'a'), renameDraftScene('a', '')))).toBe(
    'Scene 1* b<Scene 1 a* d<a',
  );
});

it.each([
  ['a', 1, 'c*[a or c] a*[a or c] b<a[b or d] d<c[b or d]'],
  ['a', 3, 'c*[a or c] d<c[b or d] a*[a or c] b<a[b or d]'],
  ['b', -1, 'a*[a or c] b<a[b or d] c*[a or c] d<c[b or d]'],
  ['b', 1, 'a*[a or c] c*[a or c] b<a[b or d] d<c[b or d]'],
  ['c', 1, 'a*[a or c] b<a[b or d] c*[a or c] d<c[b or d]'],
  ['c', -2, 'c*[a or c] a*[a or c] b<a[b or d] d<c[b or d]'],
])('keeps parts and pools when %s moves by %d', async (key, by, expected) => {
  expect(await outline(edit(POOLED, moveDraftScene(key, by)))).toBe(expected);
});

it('hands the run of a deleted scene to its first part', async () => {
  const draft = { ...DRAFT, scenes: [source('a'), part('b', 'a'), part('c', 'a')] };
  expect(await outline(edit(draft, deleteDraftScene('a')))).toBe('b* c<b');
});

it('keeps the alternatives of a pool interchangeable', async () => {
  const worthMore = edit(POOLED, setPoints('c', 'ask', 2.5), renamePool('a or c', 'b'));
  expect(await outline(worthMore)).toBe('a*[b (2)] b<a[b or d] c*[b (2)] d<c[b or d]');
  expect(sumPoints(worthMore.scenes)).toBe(3.5);
  const longer = edit(
    POOLED,
    addPart('b', 'new', ({ title }, number) => title + number),
  );
  expect(await outline(longer)).toBe(
    'a*[a or c] b<a[b or d] a3<a[a3 or c3] c*[a or c] d<c[b or d] c3<c[a3 or c3]',
  );
  expect(await outline(edit(POOLED, leavePool('c')))).toBe('a* b<a c* d<c');
});

it('gives a new scenario to all scenes that share the run', () => {
  const { scenes } = edit(DRAFT, editDraftScene('b', { scenario: 'raft/old-leader' }));
  expect(scenes.map((one) => one.scenario)).toEqual([
    'raft/old-leader',
    'raft/old-leader',
    scenario,
    scenario,
  ]);
});

it('keeps the instances when a lesson without a seed is renamed', async () => {
  const drawHashes = async (draft: LessonDraft): Promise<unknown> => {
    const drawn = await instantiateLesson(await load(exportDraft(draft)), '17');
    if (!drawn.ok) throw new Error(JSON.stringify(drawn.problems));
    return drawn.value.scenes.map(({ instanceHash }) => instanceHash);
  };
  const before = await drawHashes(DRAFT);
  expect(await drawHashes(edit(DRAFT, renameDraft('W', ''), renameDraft('Week 4', '')))).toEqual(
    before,
  );
  expect(await drawHashes({ ...DRAFT, title: 'Week 4' })).not.toEqual(before);
});

it('adds ready-made parts in any order, with one shared template', async () => {
  const { lesson } = await load(exportDraft({ ...DRAFT, scenes: DRAFT.scenes.slice(0, 2) }));
  const add = (at: number): Edit =>
    addReadyMadeQuestion(`k${at}`, { id: 't', title: 'T' }, lesson.scenes[at]!, lesson.scenes);
  expect(await outline(edit(createHomeworkDraft(), add(1), add(0)))).toBe('T: b* T: a<T: b');
});

it('gives every student a pool at the same place, under the names of all its alternatives', async () => {
  const options = [true, false].map((right) => ({ text: String(right), right }));
  const draft = edit(
    { ...DRAFT, scenes: [source('a'), source('c')] },
    addAlternative('a', [addTextOnlyQuestion('t', 'Text', { text: 'Why?', options })]),
    retitleScene('t', 'Why'),
  );
  expect(await outline(draft)).toBe('a*[a or Why] Why[a or Why] c*');
  const apart = await load(exportDraft(edit(draft, moveDraftScene('t', 1))));
  const orders = new Set<string>();
  for (const id of '12345678') {
    const drawn = await instantiateLesson(apart, id);
    orders.add(drawn.ok ? drawn.value.scenes.map(({ scene }) => scene.title).join() : '');
  }
  expect(orders).toEqual(new Set(['a,c', 'Why,c']));
});

it('gives a ready-made Raft question the paper’s rule for a rejected candidate', () => {
  const scene = {
    title: 'Q',
    scenario: { v: 2, algorithm: 'raft', nodes: 3, timing: 'textbook' },
  } as const;
  const add = addReadyMadeQuestion('k', { id: 'raft', title: 'Raft' }, scene, [scene]);
  expect(add(createHomeworkDraft()).scenes[0]?.scenario).toMatchObject({
    params: { rejectedCandidate: 'candidate' },
  });
});
