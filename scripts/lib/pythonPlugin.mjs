/**
 * Supplies `src/programs/python/pythonFile.ts`. Building CPython takes seconds, so all builds, the development server
 * and the unit tests share one cached copy, which is named by a hash of its inputs.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath } from 'vite';
import { ROOT, runNode } from './project.mjs';

const CACHE = join(ROOT, 'node_modules/.cache/conclave-python');
const PACK_SCRIPT = join(ROOT, 'scripts/lib/packPython.mjs');

/** @param {string} folder relative to the root */
const listSources = (folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(mjs|py)$/.test(name))
    .toSorted()
    .map((name) => join(ROOT, folder, name));

const listInputs = () => [
  PACK_SCRIPT,
  join(ROOT, 'node_modules/pyodide/package.json'),
  ...['scripts/lib/python', 'src/programs/python'].flatMap(listSources),
];

function hashInputs() {
  const hash = createHash('sha256');
  for (const file of listInputs()) hash.update(readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

/** @param {string} key */
async function buildIfMissing(key) {
  const folder = join(CACHE, key);
  if (existsSync(join(folder, 'sizes.json'))) return folder;
  const { code, output } = await runNode([PACK_SCRIPT, folder]);
  if (code !== 0) throw new Error(`Failed to build Python.\n${output}`);
  for (const other of readdirSync(CACHE).filter((name) => name !== key))
    rmSync(join(CACHE, other), { recursive: true, force: true });
  return folder;
}

/** @type {{ key: string, folder: Promise<string> } | undefined} */
let latest;

/** Resolves to the folder that `packPython.mjs` has filled. */
function ensurePython() {
  const key = hashInputs();
  if (latest?.key !== key) latest = { key, folder: buildIfMissing(key) };
  return latest.folder;
}

/**
 * @param {{ omitsFile?: boolean }} options `omitsFile`: for the app's workers, which get Python from the page
 * @returns {import('vite').Plugin}
 */
export function createPythonPlugin({ omitsFile = false } = {}) {
  return {
    name: 'conclave:python',
    enforce: 'pre',
    config: () => ({ assetsInclude: /\/python\.bin$/ }),
    buildStart() {
      // Runs beside the rest of the build. `load` awaits the same promise, and reports the error.
      if (this.environment.mode === 'build') ensurePython().catch(() => {});
    },
    // Stored test reports hold until the worker's name changes, so the name must cover Python too.
    augmentChunkHash: ({ isEntry }) => (omitsFile && isEntry ? hashInputs() : undefined),
    load: {
      filter: { id: /[\\/]python[\\/]pythonFile\.ts$/ },
      async handler() {
        if (omitsFile) return 'export const PYTHON_FILE = null;';
        const folder = await ensurePython();
        const query = this.environment.config.consumer === 'server' ? 'inline' : 'url';
        const file = `${normalizePath(join(folder, 'python.bin'))}?${query}`;
        const sizes = readFileSync(join(folder, 'sizes.json'), 'utf8');
        return `import url from ${JSON.stringify(file)};\nexport const PYTHON_FILE = { url, ...${sizes} };`;
      },
    },
  };
}
