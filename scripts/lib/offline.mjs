/** `sw.js`: what keeps the page on a device, with the list of all that the page may ever ask for. */
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { BROWSER_TARGETS } from './browserTargets.mjs';
import { ROOT } from './project.mjs';

/** The code of the worker as one script. */
async function workerCode() {
  const built = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: {
      target: BROWSER_TARGETS,
      write: false,
      copyPublicDir: false,
      modulePreload: false,
      rolldownOptions: { input: 'src/ui/features/offline/worker.ts', output: { format: 'iife' } },
    },
  });
  const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (built);
  return output[0].code;
}

/**
 * Writes the worker beside the page.
 * @returns {import('vite').Plugin}
 */
export function offlineWorker() {
  return {
    name: 'conclave:offline',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const files = [
          ...Object.keys(bundle).filter((name) => name.startsWith('assets/')),
          ...readdirSync(join(ROOT, 'public')),
        ].toSorted();
        const entry = Object.values(bundle).find((one) => one.type === 'chunk' && one.isEntry);
        const page = bundle['index.html'];
        if (entry === undefined || page?.type !== 'asset')
          throw new Error('there is no page to keep');
        // The names of all others hold what is in them.
        const all = `${files.join()} ${String(page.source)}`;
        const name = createHash('sha256').update(all).digest('hex').slice(0, 12);
        const version = JSON.stringify({ name, script: entry.fileName, files });
        const source = `self.VERSION = ${version};\n${await workerCode()}`;
        this.emitFile({ type: 'asset', fileName: 'sw.js', source });
      },
    },
  };
}
