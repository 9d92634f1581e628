/** Assignments in Python: their starters, their verdicts and the explanations of failures. */
import { expect, it } from 'vitest';
import { listStepDetails } from '../explanation/formatDetails';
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
] as const)('the Python example passes %s', { tags: ['full'] }, async (id, example) => {
  const report = await runAssignment(getAssignment(id), PYTHON_EXAMPLES[example]);
  expect(report.tests.filter((test) => !test.passed || test.warnings)).toEqual([]);
});

it(
  'the search finds the lost vote, and explains it with the lines of Python',
  { tags: ['full'] },
  async () => {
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
  },
);
