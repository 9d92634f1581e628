/**
 * The browser entry point for checking that runs are identical across JavaScript engines. It
 * handles requests on the main thread and in a web worker.
 */
import type { JsEngineCheckRequest } from './answer';
import { answer } from './answer';

interface WorkerResponse {
  readonly answer?: unknown;
  readonly failed?: string;
}

function runInWorker(question: JsEngineCheckRequest): Promise<unknown> {
  const worker = new Worker(new URL('./pageWorker.ts', import.meta.url), { type: 'module' });
  const response = new Promise<unknown>((done, fail) => {
    worker.onmessage = ({ data }: MessageEvent<WorkerResponse>) => {
      if (data.failed === undefined) done(data.answer);
      else fail(new Error(data.failed));
    };
    worker.onerror = ({ message }) => fail(new Error(`The worker failed: ${message}`));
    worker.postMessage(question);
  });
  return response.finally(() => worker.terminate());
}

/** `scripts/compareEngines.mjs` calls these through `window.engines`. */
const engines = { page: answer, worker: runInWorker };
Object.assign(window, { engines });
