/** Tests how a backup names grading, and combines it with this browser's. */
import { beforeAll, expect, it } from 'vitest';
import { toBase64url } from '../../../lib/base64url';
import type { Lesson } from '../../../lessons';
import { alignGradings } from '../../pages/teach/grading/alignGradings';
import { describeVersion } from '../../pages/teach/grading/findGrading';
import type { Items } from '../backup/backupFile';
import { nameItem, planRestore } from '../backup/planRestore';
import { initPageTranslations } from '../startup/i18nSetup';

beforeAll(() => initPageTranslations({}));

const toItems = (values: Record<string, unknown>): Items =>
  new Map(Object.entries(values).map(([key, one]) => [key, JSON.stringify(one)]));

const mark = (name: string, id: string, change: object, email = '') => ({
  isAccepted: false,
  note: '',
  ...change,
  maxTotal: 4,
  student: { account: '', email, id, file: '' },
  name,
  flags: [],
});

const file = (path: string, text: string) => ({
  path,
  content: { base64url: toBase64url(new TextEncoder().encode(text)) },
});

it('shows both sides of each student’s marks, and keeps the side that is picked for each', () => {
  const own = [
    mark('Ines', 'a1', { total: 3, note: 'Late' }),
    mark('Omar', 'a2', { isAccepted: true }),
    mark('Equal', 'a3', { total: 0 }),
    mark('Only here', 'a4', { total: 1 }),
  ];
  const offered = [
    mark('Ines', 'a1', { total: 3, note: 'Excused' }),
    // That browser's roster had email addresses.
    mark('Omar', 'a2', { total: 0 }, 'omar@example.org'),
    mark('Equal', 'a3', { total: 0 }, 'equal@example.org'),
    mark('Ines', 'a5', { note: 'A namesake' }),
  ];
  const [stored, backup] = [own, offered].map((marks) => toItems({ 'marks.homework A': marks }));
  const { conflicts } = planRestore(stored, backup);
  expect(conflicts.map((one) => [one.label, one.own, one.offered])).toEqual([
    [
      'Ines (a1)',
      'Marked 3 of 4. The note says “Late”.',
      'Marked 3 of 4. The note says “Excused”.',
    ],
    ['Omar (omar@example.org, a2)', 'Reviewed.', 'Marked 0 of 4.'],
  ]);
  const { writes } = planRestore(stored, backup, new Map([[conflicts[1].id, 'offered']]));
  expect(writes).toEqual(
    toItems({ 'marks.homework A': [offered[3], own[0], offered[1], own[2], own[3]] }),
  );
  expect(planRestore(writes, backup).writes.size, 'a second time').toBe(0);
});

it('shows how two rosters with one file name differ', () => {
  const [stored, backup] = ['7,Kim\n', '8,Lea\n9,Max\n'].map((rows) =>
    toItems({ 'roster.homework A': { file: file('class.csv', `ID,Name\n6,Jo\n${rows}`) } }),
  );
  const { conflicts, writes } = planRestore(stored, backup);
  expect(conflicts).toMatchObject([
    {
      label: 'Roster',
      own: 'class.csv, 19 bytes. Only this one has the line “7,Kim”.',
      offered: 'class.csv, 25 bytes. Only this one has 2 lines, starting with “8,Lea · 9,Max”.',
    },
  ]);
  expect(writes.size).toBe(0);
  expect(planRestore(stored, backup, new Map([[conflicts[0].id, 'offered']])).writes).toEqual(
    backup,
  );
});

it('keeps the submissions of both, and refuses damaged grading', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => ({ names: [name], files: [file(name, name)] }));
  const { writes, outcomes } = planRestore(
    toItems({ 'uploads.x': [a, b], 'text.x': 'one', 'marks.x': [] }),
    toItems({ 'uploads.x': [b, c], 'text.x': 'two', 'marks.x': [null], 'roster.x': { file: 1 } }),
  );
  expect(writes).toEqual(toItems({ 'uploads.x': [c, a, b], 'text.x': 'one\ntwo' }));
  expect([outcomes.get('marks.x'), outcomes.get('roster.x')]).toEqual(['unreadable', 'unreadable']);
});

const SEED = '1a2b3c4d5e6f7a0z';
const ID = `homework ${SEED}`;
const lesson = { title: 'Sheet 4', mode: 'homework', seed: SEED };
const version = { id: ID, releasedId: ID, isUnique: true, parts: [] };

it.each<[string, Items, string]>([
  [
    'its latest version',
    toItems({ gradedVersions: ['Old', 'Sheet 4'].map((title) => ({ ...version, title })) }),
    'Sheet 4',
  ],
  ['its draft', new Map([['lesson.d', `{}\n${JSON.stringify({ lesson })}`]]), 'Sheet 4'],
  [
    'a draft that was renamed since',
    new Map([
      ...toItems({
        gradedVersions: [{ ...version, title: 'Old' }],
        last: JSON.stringify({ ...lesson, title: 'Old' }),
      }),
      ['lesson.d', `{}\n${JSON.stringify({ lesson })}`],
    ]),
    'Sheet 4',
  ],
  ['the last graded file', toItems({ last: JSON.stringify(lesson) }), 'Sheet 4'],
  ['no opaque ID', new Map([['lesson.d', `damaged ${SEED}`]]), 'Material with an unknown title'],
])('names grading by %s', (_, others, name) => {
  const items = new Map([...others, ...toItems({ [`marks.${ID}`]: [], [`text.${ID}`]: 'link' })]);
  expect([`marks.${ID}`, `text.${ID}`].map((key) => nameItem(key, items))).toEqual([name, name]);
});

const createTest = (...sizes: readonly number[]): Lesson => ({
  v: 1,
  title: 'Test',
  mode: 'homework',
  scenes: sizes.map((nodes) => ({
    title: `With ${nodes}`,
    scenario: { v: 2, algorithm: 'bully', nodes },
    ask: { text: 'How many messages?', answer: { type: 'number', of: 'messages' } },
  })),
});
const toClass = (id: string, name: string) => ({
  [`text.${id}`]: name,
  [`marks.${id}`]: [mark(name, 'a1', { total: 1 })],
});
const toGrading = (document: Lesson, name: string, id = 'homework Test'): Items =>
  toItems({ ...toClass(id, name), gradedVersions: [{ ...describeVersion(document), id }] });
const toReleasedGrading = (document: Lesson, name: string): Items =>
  toItems({ ...toClass('homework Test', name), last: JSON.stringify(document) });
const restore = (stored: Items, backup: Items): Items =>
  new Map([...stored, ...planRestore(stored, alignGradings(stored, backup)).writes]);

it.each([
  ['two browsers', toGrading, toGrading],
  ['a backup from 0.6', toGrading, toReleasedGrading],
  ['a browser from 0.6', toReleasedGrading, toGrading],
])('keeps the classes of namesakes apart, with %s', (_, toOwn, toOffered) => {
  const [stored, backup] = [toOwn(createTest(3), 'Ines'), toOffered(createTest(4), 'Omar')];
  const restored = restore(stored, backup);
  const { id, parts } = JSON.parse(restored.get('gradedVersions')!)[0];
  expect(parts).toEqual(describeVersion(createTest(4)).parts);
  for (const [key, text] of toItems({
    ...toClass('homework Test', 'Ines'),
    ...toClass(id, 'Omar'),
  }))
    expect(restored.get(key)).toBe(text);
  expect(restore(restored, backup), 'a second time').toEqual(restored);
});

it('joins the classes of corrected material that has another ID in the backup', () => {
  const stored = toGrading(createTest(3, 4), 'Ines');
  const restored = restore(stored, toGrading(createTest(3, 5), 'Omar', 'homework Test\n7'));
  expect([...restored.keys()]).toEqual([...stored.keys()]);
  expect(restored.get('text.homework Test')).toBe(JSON.stringify('Ines\nOmar'));
});
