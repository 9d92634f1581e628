/**
 * Stored test reports are valid for one name of the worker, although Python is not part of its code.
 *
 * @module-tag full
 */
import { build } from 'vite';
import type { Plugin, Rolldown } from 'vite';
import { expect, it } from 'vitest';
import { createPythonPlugin } from './lib/pythonPlugin.mjs';

async function buildWorker(...plugins: Plugin[]): Promise<Rolldown.OutputChunk> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    plugins,
    build: {
      write: false,
      rolldownOptions: { input: 'src/ui/lib/workers/worker.ts', external: ['./workerJobs'] },
    },
  });
  return (built as Rolldown.RolldownOutput).output[0];
}

it('includes Python in the hash that names the worker', async () => {
  const plain = await buildWorker();
  const withPython = await buildWorker(createPythonPlugin({ omitsFile: true }));
  expect(withPython.code).toBe(plain.code);
  expect(withPython.fileName).not.toBe(plain.fileName);
});
