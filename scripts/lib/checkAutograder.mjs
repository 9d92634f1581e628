/** Runs the Gradescope package in an empty folder that is laid out as Gradescope's specification says. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import { ROOT } from './project.mjs';

/**
 * @param {string} command the installed CLI
 * @param {string} root stands for /autograder
 */
export async function checkAutograder(command, root) {
  const options = { cwd: root, env: { ...process.env, AUTOGRADER_DIR: root } };
  /** @type {(program: string, ...args: string[]) => Promise<string>} */
  const run = async (program, ...args) =>
    (await promisify(execFile)(program, args, options)).stdout;
  /** @param {Buffer | string} program */
  const grade = async (program) => {
    writeFileSync(join(root, 'submission/my ring.py'), program);
    await run('./run_autograder');
    return JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8'));
  };
  for (const name of ['source', 'submission']) mkdirSync(join(root, name), { recursive: true });
  await run(
    command,
    'assignment',
    'ring',
    '--gradescope',
    '--out=a.zip',
    '--base=https://example.org/',
  );
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(join(root, 'a.zip'))))) {
    mkdirSync(dirname(join(root, 'source', name)), { recursive: true });
    writeFileSync(join(root, 'source', name), bytes, { mode: 0o755 });
  }
  cpSync(join(root, 'source/run_autograder'), join(root, 'run_autograder'));
  await run('bash', 'source/setup.sh');

  const solved = await grade(readFileSync(join(ROOT, 'examples/programs/chang_roberts.py')));
  assert.equal(solved.score, 7);
  assert.deepEqual(solved.tests[0], {
    name: 'Three nodes',
    status: 'passed',
    score: 1,
    max_score: 1,
    output: '',
  });
  const untouched = await grade(
    await run(command, 'assignment', 'ring', '--starter', '--language=python'),
  );
  assert.equal(untouched.score, 0);
  assert.match(untouched.tests[0].output, /Replay: +https:\/\/example\.org\/#s=/);

  const optionsFile = join(root, 'source/options.txt');
  writeFileSync(optionsFile, readFileSync(optionsFile, 'utf8').replace('limit=540', 'limit=1'));
  const stopped = await grade(
    'Array.prototype.indexOf.call({ length: 2 ** 50 }, 1); export default {};',
  );
  assert.match(stopped.output, /provisional/);
  assert.match(stopped.tests[0].output, /time limit was reached/);
}
