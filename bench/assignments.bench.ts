/** The CPU time to test one correct solution and with `--class`, to grade a class. As in the CLI, each submission starts a new thread. */
import { findAssignment } from '../src/assignments/assignmentCatalog';
import { readSolution } from '../src/assignments/testing/sampleSolutions';
import { testUnderWatchdog } from '../src/cli/workers/testUnderWatchdog';
import { PROGRAM_EXAMPLES, PYTHON_EXAMPLES } from '../src/programs/examples';
import { getCpuSeconds } from './measure';
import type { Bench, BenchResult } from './types';

/** By result ID, an assignment and a correct solution. One that polls the clock defeats the sandbox's cache. */
const SOLUTIONS = {
  ring: ['ring', PROGRAM_EXAMPLES['chang-roberts']],
  'echo-election': ['echo-election', PROGRAM_EXAMPLES['echo-election']],
  bully: ['bully', PROGRAM_EXAMPLES.bully],
  'bully-polling': ['bully', readSolution('bully-tick.txt')],
  'raft-election': ['raft-election', PROGRAM_EXAMPLES['raft-election']],
  'raft-election-polling': ['raft-election', readSolution('raft-election-tick.txt')],
} as const;
/** By assignment, the example that exists in both languages. */
const PYTHON_SOLUTIONS = {
  ring: 'chang-roberts',
  'echo-election': 'echo-election',
  bully: 'bully',
  'raft-election': 'raft-election',
} as const;
const MAX_PYTHON_RATIO = 1.5;
const CLASS_SIZE = 120;
const JOBS = 2;

/** A correct solution runs every test to its end. */
async function measureGradingMs(
  [name, program]: readonly [string, string],
  submissions = 1,
): Promise<number> {
  const assignment = findAssignment(name);
  if (assignment === null) throw new Error(`Unknown assignment '${name}'`);
  let left = submissions;
  const work = async (): Promise<void> => {
    while (left-- > 0) {
      const report = await testUnderWatchdog({ assignment, program });
      if (!report.passed) throw new Error(`A solution to '${name}' fails`);
    }
  };
  const startSeconds = getCpuSeconds();
  await Promise.all(Array.from({ length: JOBS }, work));
  return 1000 * (getCpuSeconds() - startSeconds);
}

export const bench: Bench = {
  name: 'assignments',
  isOptIn: true,
  async run(args) {
    const results: BenchResult[] = [];
    for (const id of Object.keys(SOLUTIONS) as (keyof typeof SOLUTIONS)[]) {
      const atMost = id.endsWith('polling') ? 500e6 : 130e6;
      const value = await measureGradingMs(SOLUTIONS[id]);
      results.push({ id: `assignments/${id}`, value, unit: 'ms', atMost });
    }
    const getMs = (name: string): number =>
      results.find(({ id }) => id === `assignments/${name}`)?.value ?? NaN;
    for (const [name, example] of Object.entries(PYTHON_SOLUTIONS)) {
      const pythonMs = await measureGradingMs([name, PYTHON_EXAMPLES[example]]);
      const value = pythonMs / getMs(name);
      results.push({
        id: `assignments/${name}-python-to-javascript`,
        value,
        unit: 'ratio',
        atMost: MAX_PYTHON_RATIO,
      });
    }
    if (!args.includes('--class')) return results;
    const value = await measureGradingMs(SOLUTIONS['raft-election'], CLASS_SIZE);
    const id = `assignments/raft-election-${CLASS_SIZE}`;
    const singleMs = getMs('raft-election');
    return [
      ...results,
      { id, value, unit: 'ms' },
      {
        id: `${id}/each-to-single`,
        value: value / CLASS_SIZE / singleMs,
        unit: 'ratio',
        atMost: 2,
      },
    ];
  },
};
