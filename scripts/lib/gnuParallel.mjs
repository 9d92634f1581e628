/** Finds or installs GNU parallel. Only the sharding test needs it, and that test is skipped without it. */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { aptInstall, isDebian, isRoot, getLastLine } from './debian.mjs';

export const PARALLEL_MISSING_MESSAGE =
  'GNU parallel is not installed, so the test that needs it is skipped. To install it, run `sudo apt-get install -y parallel`.';

/** @returns {string | null} the path of GNU parallel, or null if it is not installed */
export function findParallel() {
  for (const folder of (process.env['PATH'] ?? '').split(delimiter)) {
    const path = join(folder, 'parallel');
    try {
      accessSync(path, constants.X_OK);
      return path;
    } catch {
      // Not in this folder.
    }
  }
  return null;
}

/** Installs GNU parallel if it is missing and the script runs as root on Debian. Otherwise prints a warning. */
export async function ensureParallel() {
  if (findParallel()) return;
  if (isDebian() && isRoot) {
    const { code, output } = await aptInstall('parallel', 'No GNU parallel found');
    if (code === 0 && findParallel()) return;
    console.error(`apt-get could not install it (${getLastLine(output)}).`);
  }
  console.error(PARALLEL_MISSING_MESSAGE);
}
