/**
 * Keeps the manual's picture of the timeline up to date, and tests the CLI's time range.
 *
 * @module-tag full
 */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCli } from '../../cli/testing/runCli';

async function draw(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await runCli(['picture', ...args, '--what', 'timeline']);
  expect(code, stderr).toBe(0);
  return stdout;
}

it('matches the picture in the docs', async () => {
  await expect(await draw('raft/leader-crashes')).toMatchFileSnapshot(
    join(import.meta.dirname, '../../../docs/images/timeline.svg'),
  );
});

it('names a fault before the election, and shows it with --from', async () => {
  const note = 'Earlier, at 500 ms: n5, the leader, crashes.';
  expect(await draw('bully/leader-crashes')).toContain(note);
  const whole = await draw('bully/leader-crashes', '--from', '400');
  expect(whole).not.toContain(note);
  expect(whole).toContain('>crash<');
});
