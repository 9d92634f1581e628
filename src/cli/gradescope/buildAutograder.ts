/** Builds the ZIP file that Gradescope takes as an autograder: two scripts, the assignment and this CLI. */
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import type { ZippableFile } from 'fflate';
import type { Assignment } from '../../assignments/types';
import { BUNDLE_FOLDER } from '../bundleFolder';
import { AUTOGRADER_SECONDS } from './limits';
import runAutograder from './runAutograder.sh?raw';
import setup from './setup.sh?raw';

const UNIX_EXECUTABLE = { os: 3, attrs: 0o100755 << 16 };

/** A checkout on Windows may have added carriage returns, which Bash rejects. */
const toScript = (text: string): ZippableFile => [
  strToU8(text.replaceAll('\r', '')),
  UNIX_EXECUTABLE,
];

async function readCliFiles(): Promise<Record<string, Uint8Array>> {
  const files: Record<string, Uint8Array> = {
    'cli/package.json': strToU8('{ "type": "module" }\n'),
  };
  for (const name of await readdir(BUNDLE_FOLDER)) {
    if (/\.(js|txt)$/.test(name)) files[`cli/${name}`] = await readFile(join(BUNDLE_FOLDER, name));
  }
  return files;
}

/** Works only inside the CLI's bundle. `base` is the URL before each replay link, or empty. */
export async function buildAutograder(assignment: Assignment, base: string): Promise<Uint8Array> {
  const options = [
    '--assignment=source/assignment.json',
    `--time-limit=${AUTOGRADER_SECONDS}`,
    ...(base ? [`--base=${base}`] : []),
  ];
  return zipSync({
    'setup.sh': toScript(setup),
    run_autograder: toScript(runAutograder),
    'options.txt': strToU8(`${options.join('\n')}\n`),
    'assignment.json': strToU8(JSON.stringify(assignment, null, 2)),
    'conclave.mjs': strToU8("import './cli/main.js';\n"),
    ...(await readCliFiles()),
  });
}
