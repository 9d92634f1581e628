/**
 * Checks docs/reference/lessons.md: the example lesson works, the tables list every key, condition and
 * metric, and each example is valid.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadProperties } from '../properties/registry';
import { loadAlgorithmWithWorkload } from '../scenario/loadWorkload';
import { createSession } from '../session/createSession';
import { RUN_METRICS, listMetricNames } from '../measure/released/lessonMetrics';
import { workloadKinds } from '../workloads/registry';
import { BUILT_IN_PLACEHOLDER_NAMES } from './fillMetricPlaceholders';
import { readLesson } from './readLesson';
import { createLessonSceneCheckReport } from './sceneCheckReport';
import { readTaskSolutions } from './readTaskSolutions';
import type { Lesson, LessonScene } from './types';

const PAGE = readFileSync(join(import.meta.dirname, '../../docs/reference/lessons.md'), 'utf8');
const EXAMPLES = ['lesson', 'solutions', 'puzzle', 'puzzle-solution'];
const [LESSON, SOLUTIONS, PUZZLE, PUZZLE_SOLUTION] = EXAMPLES.map(
  (name) =>
    JSON.parse(
      readFileSync(join(import.meta.dirname, `../../examples/${name}.json`), 'utf8'),
    ) as unknown,
);

/** All lesson keys. The type makes a missing key a compile error. */
const LESSON_KEYS: Readonly<Record<keyof Lesson, true>> = {
  v: true,
  title: true,
  about: true,
  mode: true,
  seed: true,
  scenes: true,
  end: true,
  variants: true,
};

/** All scene keys. The type makes a missing key a compile error. */
const SCENE_KEYS: Readonly<Record<keyof LessonScene, true>> = {
  title: true,
  part: true,
  scenario: true,
  continues: true,
  textOnly: true,
  titleSlide: true,
  table: true,
  links: true,
  vary: true,
  pool: true,
  sameRunAs: true,
  beside: true,
  from: true,
  until: true,
  formerUntil: true,
  staysPaused: true,
  say: true,
  caption: true,
  shortSay: true,
  givens: true,
  rules: true,
  keepsPicture: true,
  ask: true,
  task: true,
  freePlay: true,
  notes: true,
  show: true,
};

/** Returns the cells of the first table after `heading` whose first column is titled `first`. */
function readTable(heading: string, first: string): string[][] {
  const part = PAGE.slice(PAGE.indexOf(`## ${heading}`));
  const rows = part.slice(part.indexOf(`| ${first} |`)).split('\n\n')[0] ?? '';
  return rows
    .split('\n')
    .slice(2)
    .map((row) => row.split(' | ').map((cell) => cell.replace(/^\| | \|$/g, '')));
}

const extractNames = (cell = ''): string[] =>
  [...cell.matchAll(/`\{*(\w+)\}*`/g)].map(([, name = '']) => name);
const parseJsonCell = (cell = ''): unknown =>
  JSON.parse(/^`(.*)`$/.exec(cell)?.[1]?.replaceAll('\\|', '|') ?? '');

async function expectValid(scene: object): Promise<void> {
  const base = { title: 'One', scenario: 'raft/old-leader' };
  const read = await readLesson(
    {
      v: 1,
      title: 'x',
      scenes: [
        { ...base, title: 'Part (a)' },
        { ...base, ...scene },
      ],
    },
    'link',
  );
  expect(read.ok ? [] : read.problems).toEqual([]);
}

it.each([
  ['lesson', LESSON, SOLUTIONS, [[], []]],
  ['puzzle', PUZZLE, PUZZLE_SOLUTION, [[]]],
])(
  'the example %s passes its checks, and its solution solves the task',
  async (_, lesson, solved, none) => {
    const read = await readLesson(lesson, 'link');
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    const solutions = readTaskSolutions(solved, read.value);
    if (!solutions.ok) throw new Error(JSON.stringify(solutions.problems));
    const reports = read.value.scenes.map((one) =>
      createLessonSceneCheckReport(one, solutions.value.get(one.scene.title)),
    );
    expect(reports.map(({ problems }) => problems)).toEqual(none);
    expect(reports.at(-1)?.task?.solution?.solved).toBe(true);
  },
);

it('lists all top-level keys of a lesson', () => {
  const [sentence = ''] = /^A lesson has the keys .*$/m.exec(PAGE) ?? [];
  expect(extractNames(sentence)).toEqual(Object.keys(LESSON_KEYS));
});

describe('the table of keys', () => {
  const rows = readTable('Keys', 'Key');
  it('lists every scene key', () => {
    expect(rows.map(([key]) => extractNames(key)[0])).toEqual(Object.keys(SCENE_KEYS));
  });
  it.each(rows)('%s: %s is valid', async (key, example) => {
    const name = extractNames(key)[0] ?? '';
    const ask = { text: 'x', options: [true, false].map((right) => ({ text: `${right}`, right })) };
    const needed = {
      textOnly: { ask },
      titleSlide: { textOnly: true },
      table: { textOnly: true },
      links: { say: 'Bully' },
      freePlay: { ask, scenario: (PUZZLE as Lesson).scenes[0]!.scenario },
    };
    await expectValid({ ...needed[name as keyof typeof needed], [name]: parseJsonCell(example) });
  });
});

it.each(readTable('Templates', 'Key'))('vary: %s: %s is valid', async (key, example) => {
  const name = extractNames(key)[0] ?? '';
  const scenario =
    {
      topology: 'echo/one-wave',
      leaderLogs: 'raft/old-leader',
      zxids: 'zookeeper-fle/by-zxid',
      draws: 'itai-rodeh/tie',
      capacities: 'wireless/election',
    }[name] ?? 'raft/figure-7-a';
  await expectValid({ scenario, vary: { [name]: parseJsonCell(example) } });
});

describe('the tables of conditions', () => {
  it.each(readTable('Conditions', 'Condition'))('%s: %s is valid', async (_name, example) => {
    await expectValid({ task: { text: 'x', goal: parseJsonCell(example) } });
  });
  it.each(readTable('Conditions', 'State'))('%s is a valid state condition', async (state) => {
    await expectValid({ from: { when: extractNames(state)[0], forMs: 5 } });
  });
});

it('the metric tables list every metric and placeholder, with the descriptions used in the code', async () => {
  const rows = readTable('Metrics', 'Metric');
  const getMetricNames = (owner: string): string[] =>
    rows.filter(([, rowOwner]) => rowOwner === owner).flatMap(([names]) => extractNames(names));
  for (const [name, { words }] of Object.entries(RUN_METRICS)) {
    expect(rows).toContainEqual([`\`${name}\``, 'every run', words]);
  }
  expect(getMetricNames('every run')).toEqual(Object.keys(RUN_METRICS));
  for (const kind of workloadKinds) {
    const algorithm = (await loadAlgorithmWithWorkload('raft', kind))!;
    await loadProperties('raft', kind);
    const scenario = { v: 2, algorithm: 'raft', nodes: 3, workload: { kind } } as const;
    const names = listMetricNames(createSession(scenario, algorithm)).slice(
      getMetricNames('every run').length,
    );
    expect(getMetricNames(`\`${kind}\``).sort(compareText)).toEqual([...names].sort(compareText));
  }
  expect(
    readTable('Metrics', 'Placeholder')
      .flatMap(([names]) => extractNames(names))
      .sort(compareText),
  ).toEqual([...BUILT_IN_PLACEHOLDER_NAMES].sort(compareText));
});

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
