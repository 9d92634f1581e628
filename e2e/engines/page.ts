/**
 * The browser side of the cross-engine comparison. It handles requests on the main thread and in a
 * web worker.
 */
import type { Question } from './answer';
import { answer } from './answer';

interface Answered {
  readonly answer?: unknown;
  readonly failed?: string;
}

function inWorker(question: Question): Promise<unknown> {
  const worker = new Worker(new URL('./pageWorker.ts', import.meta.url), { type: 'module' });
  const answered = new Promise<unknown>((done, fail) => {
    worker.onmessage = ({ data }: MessageEvent<Answered>) => {
      if (data.failed === undefined) done(data.answer);
      else fail(new Error(data.failed));
    };
    worker.onerror = ({ message }) => fail(new Error(`The worker failed: ${message}`));
    worker.postMessage(question);
  });
  return answered.finally(() => worker.terminate());
}

/** `scripts/engines.mjs` calls these through `window.engines`. */
const engines = { page: answer, worker: inWorker };
Object.assign(window, { engines });
