/** The answer to an exercise in the output of `run`. */
import { expect, it } from 'vitest';
import { run } from './library';
import { formatAnswerLines } from './runReport';

const BULLY = {
  v: 2,
  algorithm: 'bully',
  nodes: 4,
  initial: { leader: 'n4', down: ['n4'] },
  commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
} as const;

it('states the count with its formulas and conventions', async () => {
  const report = await run({
    ...BULLY,
    timing: 'textbook',
    counting: { toCrashedNodes: false },
  });
  const text = formatAnswerLines(report, report.answer!, 200).join('\n').replace(/ +/g, ' ');
  expect(text).toContain(
    'Winner n3\n Messages 8 (3 ELECTION, 3 OK, 2 COORDINATOR)\n Time 4 message delays',
  );
  expect(text).toContain('Worst case n² − 2n = 8 messages for n = 4');
  expect(text).toContain('Messages to a crashed node: not counted (counting.toCrashedNodes)');
});

it('has no answer without textbook timing', async () => {
  expect(await run({ ...BULLY, untilMs: 10 })).not.toHaveProperty('answer');
});
