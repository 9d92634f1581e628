/** Tests that handwritten and pasted scenarios load, and that syntax errors name their cause. */
import { describe, expect, it } from 'vitest';
import { parseJsonFile } from './parseJsonText';
import { loadScenarioText } from '../loadScenario';

const CRASH = '{ "atMs": 1000, "do": "crash", "node": "leader" }';
const RAFT = `{ "v": 2, "algorithm": "raft", "nodes": 5, "commands": [${CRASH}] }`;

/** Returns the loaded scenario and its notes, or the error messages. */
async function loadSummary(text: string): Promise<unknown> {
  const loaded = await loadScenarioText(text);
  if (!loaded.ok) return loaded.problems.map(({ problem, hint }) => `${problem} ${hint}`);
  return { scenario: loaded.value.scenario, notes: loaded.notes?.map(({ problem }) => problem) };
}

const scenario = JSON.parse(RAFT) as unknown;

describe('a scenario', () => {
  it.each([
    ['a leading comment', `// crash the leader, see https://example.org\n${RAFT}`],
    ['inline comments', RAFT.replace('{', '{ /* five { nodes */').replace('}]', '} // now\n]')],
    ['trailing commas', RAFT.replace('}]', '}, ]').replace(/\}$/, ',\n}')],
    ['non-breaking spaces', RAFT.replaceAll(' ', '\u00a0')],
    ['a Markdown code block', `\`\`\`json\n${RAFT}\n\`\`\`\n`],
    ['a code block in an email', `Try this:\n\n~~~\n// so\n${RAFT}\n~~~\n\nWhat do you see?`],
    ['the npm banner', `\n> conclave@0.1.0 sim\n> node scripts/sim.mjs open x\n\n${RAFT}\n`],
  ])('loads with %s', async (_, text) => {
    expect(await loadSummary(text)).toEqual({ scenario, notes: undefined });
  });

  it('is extracted from a run report', async () => {
    const report = JSON.stringify({ scenario, algorithm: 'raft', seed: '1', events: 3 });
    expect(await loadSummary(report)).toEqual({
      scenario,
      notes: ['This file is a report. Opened the scenario that it contains.'],
    });
  });

  it('is rejected if the report contains several scenarios', async () => {
    expect(await loadSummary(JSON.stringify({ over: 'nodes', points: [{ scenario }] }))).toEqual([
      'This report contains several scenarios. Copy one of the scenarios into a separate file.',
    ]);
  });

  it('keeps comment markers and commas inside strings', () => {
    const text = '{"name": "a // b, ] /* c */", "list": [1, 2]}';
    expect(parseJsonFile(text)).toEqual({ ok: true, value: JSON.parse(text) as unknown });
  });
});

it.each([
  ['{"atMs": 1,000, "do": 1}', 'column 12: A number cannot contain a comma. Write 1000, not'],
  [
    '[[1,000]]',
    'column 6: A number cannot have a leading zero. Omit leading zeros and thousands separators: 1000, not 1,000.',
  ],
  ['{v: 2}', 'column 2: Expected a key in double quotes. Put the key in double quotes: "v".'],
  [
    '{“v”: 2}',
    'column 2: The quotation mark “ is not allowed in JSON. Use straight double quotes (").',
  ],
  [
    '{"v": \'x\'}',
    "column 7: The quotation mark ' is not allowed in JSON. Use straight double quotes",
  ],
  ['{"v": True}', 'column 7: "True" must be lowercase. Use true.'],
  ['{"v": NaN}', 'column 7: JSON does not support NaN. Use a number, or omit this key.'],
  [
    '{"v": leader}',
    'column 7: Expected a value, but found "l". Put strings in double quotes: "leader".',
  ],
  ['{"v": 2 /* so }', 'column 9: Unterminated comment.'],
  ['/* so', 'column 1: Unterminated comment.'],
  ['{"v": 2,,}', 'column 9: Expected a key in double quotes.'],
])('explains the cause of a syntax error: %s', (text, expected) => {
  const read = parseJsonFile(text);
  const { problem = '', hint = '' } = (read.ok ? undefined : read.problems[0]) ?? {};
  expect(`${problem} ${hint}`).toContain(expected);
});

it('reports error positions relative to the pasted text', () => {
  const read = parseJsonFile('Look:\n```json\n{\n  "v": 2;\n}\n```\n');
  expect(read).toMatchObject({
    problems: [{ problem: 'Invalid JSON at line 4, column 9: Expected a comma or }.' }],
  });
});
