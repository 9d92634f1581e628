/**
 * The types that go with a bundled entry: declarations of it and of what it names, and of nothing else. Their
 * imports get an ending, so that they are found whichever way a project resolves modules.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { ROOT, node, tool } from './project.mjs';

/** What follows `from`, or stands in `import(...)`, where it is a file of ours. */
const NAMED = /(from |import\()(['"])(\.[^'"]+)\2/g;

/**
 * The text with `./a` written as `./a.js`, and the files it names, without ending.
 * @param {string} text of a declaration
 * @param {string} folder in which it stands
 */
export function withEndings(text, folder) {
  /** @type {string[]} */
  const named = [];
  const written = text.replaceAll(NAMED, (_, before, quote, path) => {
    named.push(join(folder, path));
    return `${before}${quote}${path}.js${quote}`;
  });
  return { written, named };
}

/**
 * Writes the declarations of `entry` below `output`, in folders as in `src/`. Throws with the compiler's words.
 * @param {string} entry below `src/`, without ending
 * @param {string} output relative to the root; emptied before
 */
export async function declare(entry, output) {
  const all = join(ROOT, 'node_modules/.cache/declarations');
  rmSync(all, { recursive: true, force: true });
  const { code, output: said } = await node([
    ...[tool('typescript-native/bin/tsc'), '-p', 'config/tsconfig.package.json', '--outDir', all],
  ]);
  if (code !== 0) throw new Error(said.trim());
  rmSync(join(ROOT, output), { recursive: true, force: true });
  const reached = new Set([join(all, entry)]);
  for (const file of reached) {
    const { written, named } = withEndings(readFileSync(`${file}.d.ts`, 'utf8'), dirname(file));
    for (const other of named) reached.add(other);
    const target = join(ROOT, output, `${relative(all, file)}.d.ts`);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, written);
  }
}
