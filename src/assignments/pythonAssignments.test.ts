/**
 * Assignments in Python: their starters, their verdicts and the explanations of failures.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { listStepDetails } from '../diagnosis/formatDetails';
import { PROGRAM_EXAMPLES, PYTHON_EXAMPLES } from '../programs/examples';
import { ASSIGNMENT_IDS, findAssignment, findAssignmentDocument } from './assignmentCatalog';
import { chooseLanguage } from './assignmentLanguages';
import { readAssignment } from './readAssignment';
import { runAssignment, runAssignmentTest } from './runAssignment';
import type { Assignment } from './types';

const getAssignment = (id: string): Assignment => findAssignment(id) as Assignment;

it.each(ASSIGNMENT_IDS)(
  'the Python starter of %s runs without a warning, and fails',
  async (id) => {
    const assignment = getAssignment(id);
    const result = await runAssignmentTest({
      assignment,
      program: assignment.pythonStarter ?? '',
      test: 0,
    });
    expect(result).toMatchObject({
      passed: false,
      programError: null,
      scenario: { language: 'python' },
    });
    expect(result).not.toHaveProperty('warnings');
  },
);

it('an assignment may allow only one language, and needs a starter in it', async () => {
  const document = { ...findAssignmentDocument('ring'), language: 'python' };
  const read = readAssignment(document);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  expect(chooseLanguage(read.value, 'javascript')).toBe('python');
  const job = { assignment: read.value, program: PROGRAM_EXAMPLES['chang-roberts'], test: 0 };
  expect(await runAssignmentTest(job)).toMatchObject({
    actual: expect.stringContaining('allows only Python'),
  });
  expect(
    await runAssignmentTest({ ...job, program: PYTHON_EXAMPLES['chang-roberts'] }),
  ).toMatchObject({ passed: true });
  const { pythonStarter: _, ...withoutStarter } = read.value;
  expect(readAssignment(withoutStarter)).toMatchObject({ problems: [{ path: 'starter' }] });
});

it('a node that takes IDs from self.all fails, in the words of Python', async () => {
  const program = PYTHON_EXAMPLES['chang-roberts'].replace(
    'candidate=self.id',
    'candidate=self.id) if self.id == max(self.all) else (0',
  );
  const assignment = getAssignment('ring');
  const test = assignment.tests.findIndex((one) => 'idsFromMessages' in one);
  expect(await runAssignmentTest({ assignment, program, test })).toMatchObject({
    expected: 'Nodes learn the IDs from messages, not from `self.all` or `self.peers`.',
  });
});

it.each([
  'max(self.all)',
  'self.peers[:]',
  '[self.id] + self.peers',
  'sorted(self.peers + self.all)',
  'set(self.all) - set(self.neighbors)',
  'self.persist({"all": self.all})',
  'list(reversed(self.all)), self.all.index(self.id), self.id in self.all',
])('on a graph, %s is traced and noted', async (use) => {
  const program = PYTHON_EXAMPLES['chang-roberts'].replace(
    /def on_start.*\n/,
    `$&        ${use}\n`,
  );
  const line = program.split('\n').findIndex((text) => text.includes(use)) + 1;
  const assignment = getAssignment('ring');
  const test = assignment.tests.findIndex((one) => 'idsFromMessages' in one);
  expect(await runAssignmentTest({ assignment, program, test })).toMatchObject({
    passed: true,
    notes: [expect.stringContaining(`at line ${line}.`)],
  });
});

it('a failure on a graph has the right lines, and keeps the initiator of its test', async () => {
  const program = `from conclave import Node, on_message
class Echo(Node):
    def on_start(self, saved):
        if self.is_initiator:
            self.broadcast("WAVE")
    @on_message("WAVE")
    def on_wave(self, sender):
        self.heard = set()
        self.heard.add(sender)
        for other in self.neighbors:
            if other != sender:
                return self.send(other, "WAVE")
        self.send(sender, "ECHO")`;
  const result = await runAssignmentTest({
    assignment: getAssignment('echo-election'),
    program,
    test: 1,
  });
  expect(result).toMatchObject({
    programError: { line: 13 },
    scenario: { params: { initiators: ['4'] } },
  });
  expect(!result.passed && result.cause?.steps.flatMap(({ changes }) => changes)).toContainEqual(
    expect.objectContaining({ name: 'heard', line: 9 }),
  );
});

it('a term that is saved in a dataclass, but not loaded, is blamed on on_start', async () => {
  const program = PYTHON_EXAMPLES['raft-election']
    .replace(
      'class Raft',
      'import dataclasses\nDisk = dataclasses.make_dataclass("Disk", ["term", "vote"])\n$&',
    )
    .replace(/self\.persist\(.*\)/, 'self.persist(Disk(self.term, self.voted_for))')
    .replace('saved["term"] if saved else 0', '0')
    .replace('saved["voted_for"]', 'saved.vote');
  const assignment = getAssignment('raft-election');
  const test = assignment.tests.findIndex(({ name }) => name === 'Crashes and restarts');
  const result = await runAssignmentTest({ assignment, program, test });
  const line = program.split('\n').findIndex((text) => text.includes('self.term = 0')) + 1;
  expect(result).toMatchObject({ cause: { line } });
  expect(JSON.stringify(result)).toMatch(/the disk held Disk\(term=1, vote=\d\)/);
});

it('a lost term is explained if `term` is a property', async () => {
  const program = PYTHON_EXAMPLES['raft-election']
    .replaceAll('self.term', 'self.current')
    .replace('    def on_start(', '    term = property(lambda self: self.current)\n$&')
    .replace(/self\.persist\(.*\)/, 'pass');
  const assignment = getAssignment('raft-election');
  const test = assignment.tests.findIndex(({ name }) => name === 'Crashes and restarts');
  const result = await runAssignmentTest({ assignment, program, test });
  expect(JSON.stringify(result)).toContain('where `current` went from');
});

it.each([
  ['ring', 'chang-roberts'],
  ['echo-election', 'echo-election'],
  ['bully', 'bully'],
  ['raft-election', 'raft-election'],
] as const)('the Python example passes %s', async (id, example) => {
  const report = await runAssignment(getAssignment(id), PYTHON_EXAMPLES[example]);
  expect(report.tests.filter((test) => !test.passed || test.warnings)).toEqual([]);
});

it('the search finds the lost vote, and explains it with the lines of Python', async () => {
  const assignment = getAssignment('raft-election');
  const program = PYTHON_EXAMPLES['raft-with-bug'];
  const result = await runAssignmentTest({
    assignment,
    program,
    test: assignment.tests.length - 1,
  });
  const cause = result.passed ? undefined : result.cause;
  expect(cause?.conclusions[0]?.text).toMatch(/voted twice.*`voted_for` went from \d to None/);
  const findLine = (text: string): number =>
    program.split('\n').findIndex((line) => line.includes(text)) + 1;
  expect(cause?.steps.flatMap(listStepDetails)).toContainEqual(
    expect.stringMatching(`^Saves \\{term: \\d\\} \\(line ${findLine('self.persist(')}\\)`),
  );
  expect(cause?.code).toContainEqual({ line: findLine('def save'), text: '    def save(self):' });
});
