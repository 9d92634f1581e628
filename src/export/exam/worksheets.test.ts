/** Reads generated worksheets back, and compares them with the students' instances. */
import { selectAll } from 'css-select';
import type { AnyNode, Element } from 'domhandler';
import { textContent } from 'domutils';
import { parseDocument } from 'htmlparser2';
import { describe, expect, it } from 'vitest';
import { computeCorrectResponse, formatResponse, instantiateLesson } from '../../lessons';
import second from '../../lessons/testing/secondReleaseHomework.json';
import { buildExamProblems } from './examProblems';
import { loadExamLesson, unwrap } from './testing/loadExamLesson';
import { renderWorksheetHtml } from './worksheetDocument';
import { countSheetPages } from './worksheetPages';
import { buildWorksheets } from './worksheets';

const select = (selector: string, root: AnyNode): Element[] =>
  selectAll<AnyNode, Element>(selector, root);
const readTexts = (selector: string, root: AnyNode): string[] =>
  select(selector, root).map(textContent);

const lesson = await loadExamLesson();
const roster = [
  { id: '0042', name: 'Ada <u>Lovelace</u>' },
  { id: 's7', name: '' },
];
const result = await buildWorksheets(lesson, roster);
const page = parseDocument(renderWorksheetHtml(unwrap(result), { contents: 'both' }));

describe('worksheets', () => {
  it("has each student's own answers in the key", async () => {
    const rows = select('.worksheet--key tbody tr', page).map((row) => readTexts('th, td', row));
    expect(rows).toHaveLength(2);
    for (const [at, { id, name }] of roster.entries()) {
      const instance = await instantiateLesson(lesson, id);
      const answers = (instance.ok ? instance.value.scenes : [])
        .flatMap((scene) => computeCorrectResponse(scene) ?? [])
        .map(formatResponse);
      const [count, ...others] = answers;
      expect(rows[at]).toEqual([name, id, `${count} ± 1`, ...others, 'Grade manually']);
    }
    expect(rows[0]?.slice(2)).not.toEqual(rows[1]?.slice(2));
  });

  it('draws one figure for the parts that share a run, and adds up the points', () => {
    const [bully = page] = select('.worksheet__problem', page);
    expect(readTexts('h2', bully)).toEqual(['1. Bully 3.5 points']);
    expect(readTexts('.worksheet__part b', bully)).toEqual(['(a) ', '(b) ']);
    expect(select('svg', bully)).toHaveLength(1);
    expect(readTexts('.worksheet__identity', page)[0]).toContain('Total: 6.5 points');
    expect(readTexts('.worksheet--key thead th', page).join(' ')).toBe('Student ID 1a 1b 2 3a 3b');
  });

  it('shows the faults, the starter and the logs, but no winner and no explanation', () => {
    const [sheet = page] = select('.worksheet--sheet', page);
    const [bully, cluster, logs] = select('svg', sheet).map(({ attribs }) => attribs['aria-label']);
    expect(bully).toMatch(/^The nodes [\d, ]+\. Crashed: \d+\. Starting an election: \d+\.$/);
    expect(cluster).toMatch(/Sides of the partition: [n\d, ]+; [n\d, ]+\.$/);
    expect(logs).toMatch(/n\d \(starts\): /);
    expect(select('circle[fill="#000"]', sheet)).toEqual([]);
    expect(textContent(sheet)).not.toMatch(/Count & add|Quorums overlap/);
  });

  it("keeps users' text as text", () => {
    expect(select('script, u, i, h1 b', page)).toEqual([]);
    expect(readTexts('h1', page)[0]).toBe('Exam <b>1</b> & I/O');
    expect(readTexts('header b', page)[0]).toBe('Ada <u>Lovelace</u> · ID 0042');
    expect(readTexts('.worksheet--sheet strong', page)).toContain('1 < 2');
  });

  it('reports every scene that it leaves out or that needs a check', () => {
    expect(result.ok && result.warnings).toEqual([
      expect.stringMatching(/“Welcome”.* left out/),
      expect.stringMatching(/“Terms”.* grade manually/),
      expect.stringMatching(/“Terms” does not use textbook timing/),
    ]);
  });

  it('prints the sheets or the key alone', async () => {
    const set = unwrap(await buildWorksheets(lesson, 2));
    const list = (contents: 'sheets' | 'key'): string[] =>
      readTexts(
        '.worksheet__page:first-child header b, .worksheet--key h1',
        parseDocument(renderWorksheetHtml(set, { contents })),
      );
    expect(list('sheets')).toEqual(['Sheet 1', 'Sheet 2']);
    expect(list('key')).toEqual(['Answer key: Exam <b>1</b> & I/O']);
  });

  it('pads a sheet for double-sided printing, and asks for the name on every page', async () => {
    const options = [true, false].map((right) => ({ text: String(right), right }));
    const scenes = [{ title: 'Theory', textOnly: true, ask: { text: 'Why?', options } }];
    const built = await buildWorksheets(await loadExamLesson({ scenes }), 1);
    expect(built).toMatchObject({ warnings: [] });
    const set = unwrap(built);
    expect([countSheetPages(set, false), countSheetPages(set, true)]).toEqual([1, 2]);
    const sheet = parseDocument(
      renderWorksheetHtml(set, { contents: 'sheets', isDoubleSided: true }),
    );
    expect(readTexts('.worksheet__problem', sheet)).toEqual(['1. Theory 1 pointWhy?AtrueBfalse']);
    expect(readTexts('.worksheet__page', sheet)).toEqual([
      expect.stringMatching(/Sheet 1 · Page 1 of 2.*Name:/),
      expect.stringMatching(/Name:Sheet 1 · Page 2 of 2/),
    ]);
  });

  it('refuses a lesson without questions, and too many students', async () => {
    const empty = await loadExamLesson({ scenes: lesson.lesson.scenes.slice(0, 1) });
    expect(await buildExamProblems(empty, '1')).toMatchObject({
      reason: expect.stringContaining('no questions or tasks') as unknown,
    });
    expect(await buildWorksheets(lesson, 1001)).toMatchObject({ ok: false });
  });
});

describe('a question with timeouts', () => {
  const build = async (settings: object, ask: object = { type: 'node', of: 'leader' }) => {
    const scenario = { v: 2, algorithm: 'raft', timing: 'textbook', untilMs: 40, ...settings };
    const scenes = [{ title: 'Q', scenario, ask: { text: 'Who wins?', answer: ask } }];
    const built = await buildWorksheets(await loadExamLesson({ scenes }), 1);
    const key = parseDocument(renderWorksheetHtml(unwrap(built), { contents: 'key' }));
    return { warnings: built.ok ? built.warnings.join(' ') : '', key };
  };

  it('has the answer of version 0.2.0 below the key, if that was another one', async () => {
    const nodes = [{ id: 'a', params: { electionTimeoutMs: 5 } }, 'b', 'c'];
    const changed = await build({ nodes });
    expect(readTexts('tbody td', changed.key)).toEqual(['a']);
    expect(readTexts('p', changed.key).at(-1)).toBe('Sheet 1. Question 1: None.');
    expect(changed.warnings).toMatch(/^“Q” had another answer in version 0\.2\.0/);
    const same = await build({ nodes }, { type: 'number', of: 'quorumSize' });
    expect(same.warnings + textContent(same.key)).not.toContain('0.2.0');
  });

  it.each([
    [{ params: { electionTimeoutMs: [5, 9] } }, 'electionTimeoutMs'],
    [{ nodes: [{ id: 'a', params: { electionTimeoutMs: [5, 9] } }, 'b'] }, 'electionTimeoutMs'],
    [{ network: { delayMs: [1, 2] } }, 'the message delay'],
    [{ commands: [{ atMs: [0, 2], do: 'timeout', node: 'n1' }] }, 'the time of an event'],
    [{ commands: [{ atMs: 0, do: 'set', network: { loss: 0.5 } }] }, 'message loss'],
    [{ network: { links: { 'n1>n2': { loss: 0.5 } } } }, 'message loss'],
    [{ params: { electionTimeoutMs: [5, 5] }, network: { delayMs: 2 } }, undefined],
  ])('is reported if the seed can decide it: %j', async (settings, name) => {
    const { warnings } = await build({ nodes: 3, ...settings });
    expect(/In “Q”, (.+) is random/.exec(warnings)?.[1]).toBe(name);
  });
});

it('lists the answers of a sheet that version 0.3.0 printed', { tags: ['full'] }, async () => {
  const built = await buildWorksheets(
    await loadExamLesson({ ...second.lesson, seed: second.lesson.title }),
    1,
  );
  const key = parseDocument(renderWorksheetHtml(unwrap(built), { contents: 'key' }));
  expect(readTexts('p', key).slice(-2)).toEqual([
    expect.stringContaining('printed with version 0.3.0'),
    expect.stringContaining(`Question 2: ${second.firstSheet[1]}.`),
  ]);
});
