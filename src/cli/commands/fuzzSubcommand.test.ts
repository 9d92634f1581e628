/** Tests the `fuzz` subcommand in the current thread: its report, its exit codes and its errors. */
import { describe, expect, it } from 'vitest';
import { PROGRAM_EXAMPLES } from '../../programs/examples';
import { withOnStart } from '../../programs/testing/runProgram';
import { withProgramsAllowed } from '../../programs/testing/withProgramsAllowed';
import { fuzz } from '../library';
import type { FuzzResult } from '../library';
import { runCli } from '../testing/runCli';

const BUGGY = { v: 2, algorithm: 'raft', nodes: 3, bug: 'votes-twice' } as const;
const FILES = { 'buggy.json': BUGGY, 'bully.json': { v: 2, algorithm: 'bully', nodes: 3 } };

const runFuzz = (...argv: string[]) => runCli(['fuzz', ...argv, '--jobs', '1'], FILES);

describe('fuzz', () => {
  it('exits 11 for a bug, with a link that replays it and the same report as the library', async () => {
    const { code, stdout } = await runFuzz('buggy.json');
    const report = JSON.parse(stdout) as FuzzResult;
    expect([code, report.found, report.property]).toEqual([11, true, 'R1']);
    expect((await runCli(['run', report.link ?? ''])).code).toBe(11);
    expect(await fuzz(BUGGY)).toEqual(report);
  });

  it('has counterexamples to the recovery check that fail in `run` too', async () => {
    const stalled = {
      v: 2,
      algorithm: 'bully',
      nodes: 3,
      seed: '5338',
      bug: 'coordinator-not-announced',
      commands: [{ atMs: 2000, do: 'crash', node: 'n3' }],
      untilMs: 59_245,
      view: { explain: 'liveness' },
    };
    const { code, stdout, stderr } = await runCli(['run', 'a.json'], { 'a.json': stalled });
    expect(code).toBe(12);
    expect(JSON.parse(stdout)).toMatchObject({ recoveryViolation: { verdict: 'stalled' } });
    expect(stderr).toContain('The recovery check (liveness) failed: The live nodes did not agree');
  });

  it('exits 16 for an error in a program', async () => {
    const program = withOnStart("node.send(99, 'PING');");
    const files = { 'a.json': { v: 2, algorithm: 'custom', program, nodes: 3 } };
    const { code } = await withProgramsAllowed(() =>
      runCli(['fuzz', 'a.json', '--jobs', '1'], files),
    );
    expect(code).toBe(16);
  });

  it("explains a program's counterexample in both formats", { tags: ['full'] }, async () => {
    const program = PROGRAM_EXAMPLES['raft-election'].replace(
      'state.votedFor === null ||',
      'true ||',
    );
    const files = { 'a.json': { v: 2, algorithm: 'custom', program, nodes: 3 } };
    const argv = ['fuzz', 'a.json', '--jobs', '1', '--property', 'oneLeaderPerTerm'];
    const run = (...more: string[]) => withProgramsAllowed(() => runCli([...argv, ...more], files));
    const { cause } = JSON.parse((await run()).stdout) as FuzzResult;
    expect(cause?.conclusions[0]?.pattern).toBe('votedTwice');
    expect((await run('--format', 'text')).stdout).toMatch(
      /Cause: +n\d voted twice[^]*\n> +\d+\. At .* receives RequestVote \{term: \d+\}[^]* \| .*true \|\|/,
    );
  });

  it('exits 0 for an expected violation, and names the assumption', async () => {
    const { code, stdout } = await runFuzz(
      'bully.json',
      '--faults',
      'partition',
      '--runs',
      '5',
      '--format',
      'text',
    );
    expect(code).toBe(0);
    expect(stdout).toContain('Broken assumption: the network was partitioned.');
    expect(stdout).toMatch(/How it happened:\n[^]*\d\. .* declares itself coordinator/);
  });

  it('says what it tried if it finds nothing', async () => {
    const { code, stdout } = await runFuzz(
      'bully.json',
      '--property',
      'b4',
      '--faults',
      'loss,crash',
      '--runs',
      '5',
      '--format',
      'text',
    );
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /of B4 was found in 5 runs\.\nNumber of nodes tried: 3\.\nFaults tried: crash, loss\.\nThis is not a proof/,
    );
  });

  it.each([
    ['--faults', 'los', "Did you mean 'loss'?"],
    ['--property', 'R1', 'Choose from: any, B1'],
    ['--runs', '0', '--runs'],
  ])('rejects %s %s', async (option, value, message) => {
    const { code, stderr } = await runFuzz('bully.json', option, value);
    expect(code).toBe(1);
    expect(stderr).toContain(message);
  });
});
