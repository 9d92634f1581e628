/** Lints the Python files with Ruff. The guest's files share one namespace, so they are linted as one. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { PositionEncoding, Workspace } from '@astral-sh/ruff-wasm-nodejs';
import { ROOT } from './lib/project.mjs';
import { GUEST_FILES } from './lib/python/buildPython.mjs';

const RULES = ['E', 'F', 'W', 'B'];

/** @param {string} path */
const readFile = (path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') });

/** @param {string} folder */
const readPythonFiles = (folder) =>
  readdirSync(join(ROOT, folder))
    .filter((name) => /\.pyi?$/.test(name))
    .map((name) => readFile(`${folder}/${name}`));

/**
 * @param {readonly { path: string, text: string }[]} files
 * @param {object} settings
 * @returns {string[]}
 */
function lint(files, settings) {
  const lines = files.flatMap(({ path, text }) =>
    text.split('\n').map((_, at) => `${path}:${at + 1}`),
  );
  const workspace = new Workspace({ 'line-length': 160, ...settings }, PositionEncoding.Utf16);
  /** @type {import('@astral-sh/ruff-wasm-nodejs').Diagnostic[]} */
  const found = workspace.check(files.map(({ text }) => text).join('\n'));
  return found.map(
    ({ code, message, start_location: { row } }) => `${lines[row - 1]}: ${code} ${message}`,
  );
}

const problems = [
  ...readPythonFiles('examples/programs').flatMap((file) =>
    lint([file], { lint: { select: RULES } }),
  ),
  ...lint(GUEST_FILES.map(readFile), {
    // Each file has its own docstring and imports, and the guest defines a name after the functions that use it.
    lint: { select: [...RULES, 'ANN'], ignore: ['E402', 'E721', 'B018'] },
  }),
];
for (const problem of problems) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
