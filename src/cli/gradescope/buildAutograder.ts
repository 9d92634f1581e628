/** Builds the ZIP file that Gradescope takes as an autograder: two scripts, the assignment and this CLI. */
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { strToU8, zipSync } from 'fflate';
import type { ZippableFile } from 'fflate';
import type { Assignment } from '../../assignments/types';
import runAutograder from './runAutograder.sh?raw';
import setup from './setup.sh?raw';

const UNIX_EXECUTABLE = { os: 3, attrs: 0o100755 << 16 };

/** A checkout on Windows may have added carriage returns, which Bash rejects. */
const toScript = (text: string): ZippableFile => [
  strToU8(text.replaceAll('\r', '')),
  UNIX_EXECUTABLE,
];

/** Works only inside the CLI's bundle. `base` is the URL before each replay link, or empty. */
export async function buildAutograder(assignment: Assignment, base: string): Promise<Uint8Array> {
  const bundle = fileURLToPath(import.meta.url);
  const options = ['--assignment=source/assignment.json', ...(base ? [`--base=${base}`] : [])];
  return zipSync({
    'setup.sh': toScript(setup),
    run_autograder: toScript(runAutograder),
    'options.txt': strToU8(`${options.join('\n')}\n`),
    'assignment.json': strToU8(JSON.stringify(assignment, null, 2)),
    'conclave.mjs': await readFile(bundle),
    'conclave.mjs.LICENSE.txt': await readFile(`${bundle}.LICENSE.txt`),
  });
}
