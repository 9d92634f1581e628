/**
 * Follows docs/tutorials/writing-an-algorithm.md: puts its code into the starters, and checks the results that it promises.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { PROGRAM_EXAMPLES, PYTHON_EXAMPLES } from '../programs/examples';
import { findAssignment } from './assignmentCatalog';
import { runAssignment, runAssignmentTest } from './runAssignment';
import type { Assignment } from './types';

const TIMEOUT_MS = 120_000;

const listCode = (fence: string): string[][] =>
  readFileSync(new URL('../../docs/tutorials/writing-an-algorithm.md', import.meta.url), 'utf8')
    .split('\n## Part ')
    .map((part) =>
      [...part.matchAll(new RegExp(`\`{3}${fence}\\n([^\`]*)\\n\`{3}`, 'g'))].map(
        ([, code = '']) => code,
      ),
    );
const [, ringCode = [], bullyCode = [], raftCode = []] = listCode('js');

const getAssignment = (id: string): Assignment => findAssignment(id) as Assignment;

/** Replaces the handler or function that has the snippet's name. */
function applySnippet(source: string, snippet: string): string {
  const name = snippet.slice(0, snippet.indexOf('('));
  const old = new RegExp(`^( *)${name}\\(.*\\n[^]*?^\\1}.*`, 'm');
  expect(source).toMatch(old);
  return source.replace(old, (_, indent: string) => snippet.replaceAll(/^/gm, indent));
}

async function listFailures(assignment: Assignment, program: string): Promise<readonly string[]> {
  const { tests } = await runAssignment(assignment, program);
  return tests.flatMap((test) => (test.passed ? [] : `${test.name}: ${test.actual}`));
}

it(
  'each step of Chang-Roberts runs, and only the last passes',
  async () => {
    const assignment = getAssignment('ring');
    let program = assignment.starter;
    for (const snippet of ringCode.slice(0, -1)) {
      program = applySnippet(program, snippet);
      const result = await runAssignmentTest({ assignment, program, test: 0 });
      expect(result).toMatchObject({ passed: false, programError: null });
    }
    program = applySnippet(program, ringCode.at(-1) ?? '');
    expect(await listFailures(assignment, program)).toEqual([]);
  },
  TIMEOUT_MS,
);

/** The handlers that the tutorial describes in words. */
const BULLY_HANDLERS = [
  `answerTimeout(state, node) {
    Object.assign(state, { role: 'leader', leader: node.id });
    for (const id of node.peers) if (id < node.id) node.send(id, 'COORDINATOR');\n},`,
  `ELECTION(state, node, message, from) {
    node.send(from, 'OK');
    if (state.role === 'follower' || state.role === 'leader') startElection(state, node);\n},`,
  `OK(state, node) {
    if (state.role !== 'candidate') return;
    node.cancelTimer('answerTimeout');
    state.role = 'waiting';
    node.setTimer('leaderTimeout', 400);\n},`,
  `COORDINATOR(state, node, message, from) {
    if (from < node.id) return startElection(state, node);
    Object.assign(state, { role: 'follower', leader: from });
    node.cancelTimer('answerTimeout');
    node.cancelTimer('leaderTimeout');
    node.setTimer('heartbeat', 200);\n},
  PING(state, node, message, from) { if (state.role !== 'follower') node.send(from, 'PONG'); },
  PONG(state, node, message, from) { if (from === state.leader) node.cancelTimer('leaderTimeout'); },`,
  `leaderTimeout(state, node) {
    startElection(state, node);\n},`,
];

it(
  'Bully passes when the remaining handlers follow the instructions',
  async () => {
    const assignment = getAssignment('bully');
    const program = [...bullyCode, ...BULLY_HANDLERS].reduce(applySnippet, assignment.starter);
    expect(await listFailures(assignment, program)).toEqual([]);
  },
  TIMEOUT_MS,
);

it(
  'the search finds two leaders in the buggy Raft, and the answer fixes it',
  async () => {
    const assignment = getAssignment('raft-election');
    const program = PROGRAM_EXAMPLES['raft-with-bug'];
    const test = assignment.tests.length - 1;
    expect(await runAssignmentTest({ assignment, program, test })).toMatchObject({
      property: 'oneLeaderPerTerm',
      scenario: { commands: expect.arrayContaining([expect.objectContaining({ do: 'restart' })]) },
    });
    const dropTitle = (source: string): string => source.slice(source.indexOf('\n'));
    const fixed = program.replace(/^const save = .*/m, raftCode[0] ?? '');
    expect(dropTitle(fixed)).toBe(dropTitle(PROGRAM_EXAMPLES['raft-election']));
  },
  TIMEOUT_MS,
);

/** Replaces the method that has the snippet's name, with its decorator. */
function applyPythonSnippet(source: string, snippet: string): string {
  const old = new RegExp(
    `^( {4}@.*\\n)? {4}${/def \w+\(/.exec(snippet)?.[0].replace('(', '')}\\(.*(\\n {8}.*)+`,
    'm',
  );
  expect(source).toMatch(old);
  return source.replace(old, snippet.replaceAll(/^/gm, '    '));
}

it('the Python code solves the ring, fits the Bully starter, and fixes the buggy Raft', async () => {
  const [, ring = [], bully = [], raft = []] = listCode('python');
  const complete = (id: string, code: string[]): string =>
    code.reduce(applyPythonSnippet, getAssignment(id).pythonStarter ?? '');
  expect(await listFailures(getAssignment('ring'), complete('ring', ring))).toEqual([]);
  const job = { assignment: getAssignment('bully'), program: complete('bully', bully), test: 0 };
  expect(await runAssignmentTest(job)).toMatchObject({ passed: false, programError: null });
  const fixed = raft.reduce(applyPythonSnippet, PYTHON_EXAMPLES['raft-with-bug']);
  const getSave = (source: string): string => source.slice(source.indexOf('def save'));
  expect(getSave(fixed)).toBe(getSave(PYTHON_EXAMPLES['raft-election']));
});
