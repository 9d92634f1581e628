/** Finds the test files that are tagged `full` as a whole. Vitest would load them only to skip every test. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath } from 'vite';
import { ROOT } from './project.mjs';

/** @returns {string[]} paths from the root */
export function listFullTestFiles() {
  return ['src', 'bench', 'scripts']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((file) =>
        normalizePath(join(folder, file)),
      ),
    )
    .filter((file) => /\.test\.tsx?$/.test(file))
    .filter((file) => /^ \* @module-tag full$/m.test(readFileSync(join(ROOT, file), 'utf8')));
}
