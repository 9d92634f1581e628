/** Builds `sw.js`, the service worker for offline use, together with the list of assets to precache. */
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { BROWSER_TARGETS } from './browserTargets.mjs';
import { ROOT } from './project.mjs';

/** The editor and the sandbox for users' programs are large and most visitors never need them, so they are cached only on first use. */
const FOR_PYTHON = /^assets\/(CodePage|loadProgram|transpileProgram|pythonInterpreter|python-)/;
const FOR_JAVASCRIPT =
  /^assets\/(javaScriptInterpreter|checkJavaScript|emscripten-module|ffi-|module-)/;

/** @param {string} file */
const isOnDemand = (file) => FOR_PYTHON.test(file) || FOR_JAVASCRIPT.test(file);

async function buildServiceWorker() {
  const built = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: {
      target: BROWSER_TARGETS,
      write: false,
      copyPublicDir: false,
      modulePreload: false,
      rolldownOptions: { input: 'src/ui/app/offline/worker.ts', output: { format: 'iife' } },
    },
  });
  const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (built);
  return output[0].code;
}

/** @returns {import('vite').Plugin} */
export function createServiceWorkerPlugin() {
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
        const entry = Object.values(bundle).find((file) => file.type === 'chunk' && file.isEntry);
        const page = bundle['index.html'];
        if (entry === undefined || page?.type !== 'asset')
          throw new Error('The build has no index.html or entry script to precache.');
        // Asset names contain content hashes, so only the page's own content needs to be hashed.
        const fingerprint = `${files.join()} ${String(page.source)}`;
        const name = createHash('sha256').update(fingerprint).digest('hex').slice(0, 12);
        const version = JSON.stringify({
          name,
          script: entry.fileName,
          files: files.filter((file) => !isOnDemand(file)),
          onDemand: files.filter(isOnDemand),
          python: files.filter((file) => FOR_PYTHON.test(file)),
        });
        const source = `self.VERSION = ${version};\n${await buildServiceWorker()}`;
        this.emitFile({ type: 'asset', fileName: 'sw.js', source });
      },
    },
  };
}
