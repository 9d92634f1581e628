/** Bundles an entry point for Node into a single file, with its license notices next to it. */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { build } from 'vite';
import { createLicensesPlugin, getLicenseText } from './licenses.mjs';
import { createMeteredWasmPlugin } from './meteredWasm.mjs';
import { ROOT } from './project.mjs';

/**
 * @param {string} entry absolute, or relative to the root
 * @param {string} output absolute, or relative to the root
 */
export async function bundle(entry, output) {
  const built = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    plugins: [createLicensesPlugin(), createMeteredWasmPlugin()],
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      write: false,
      target: 'node20',
      minify: false,
      copyPublicDir: false,
      rolldownOptions: { output: { codeSplitting: false } },
    },
  });
  const { output: files } = /** @type {import('vite').Rolldown.RolldownOutput} */ (built);
  const file = resolve(ROOT, output);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.LICENSE.txt`, getLicenseText(files));
  // Write and rename, so that a concurrent command never reads a partial file.
  writeFileSync(`${file}.${process.pid}`, files[0].code);
  renameSync(`${file}.${process.pid}`, file);
}
