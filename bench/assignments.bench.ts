/** The time to test one correct solution and to grade a class. As in the CLI, each submission starts a new thread. */
import { findAssignment } from '../src/assignments/assignmentCatalog';
import { readSolution } from '../src/assignments/testing/sampleSolutions';
import { testUnderWatchdog } from '../src/cli/testUnderWatchdog';
import { PROGRAM_EXAMPLES } from '../src/programs/examples';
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
const CLASS_SIZE = 120;
const JOBS = 2;

/** A correct solution runs every test to its end. */
async function measureGradingMs(id: keyof typeof SOLUTIONS, submissions: number): Promise<number> {
  const [name, program] = SOLUTIONS[id];
  const assignment = findAssignment(name);
  if (assignment === null) throw new Error(`Unknown assignment '${name}'`);
  let left = submissions;
  const work = async (): Promise<void> => {
    while (left-- > 0) {
      const report = await testUnderWatchdog({ assignment, program });
      if (!report.passed) throw new Error(`The solution '${id}' fails`);
    }
  };
  const startMs = performance.now();
  await Promise.all(Array.from({ length: JOBS }, work));
  return performance.now() - startMs;
}

export const bench: Bench = {
  name: 'assignments',
  isOptIn: true,
  async run() {
    const results: BenchResult[] = [];
    for (const id of Object.keys(SOLUTIONS) as (keyof typeof SOLUTIONS)[]) {
      const atMost = id.endsWith('polling') ? 30_000 : 10_000;
      const value = await measureGradingMs(id, 1);
      results.push({ id: `assignments/${id}`, value, unit: 'ms', goal: { atMost } });
    }
    const value = await measureGradingMs('raft-election', CLASS_SIZE);
    return [
      ...results,
      {
        id: `assignments/raft-election-${CLASS_SIZE}`,
        value,
        unit: 'ms',
        goal: { atMost: 360_000 },
      },
    ];
  },
};
