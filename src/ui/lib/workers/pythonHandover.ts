/** Workers get CPython from the page, so that it is downloaded and compiled only once. */
import { loadPythonBinary } from '../../../programs/python/pythonBinary';
import type { PythonBinary } from '../../../programs/python/pythonBinary';
import type { PythonReply, PythonRequest } from './workerMessages';

/** Runs in a worker, which gets no other message during a job. */
export function requestPython(): Promise<PythonBinary> {
  return new Promise((resolve, reject) => {
    const receive = ({ data: { python } }: MessageEvent<PythonReply>): void =>
      typeof python === 'string' ? reject(new Error(python)) : resolve(python);
    addEventListener('message', receive, { once: true });
    addEventListener('messageerror', () => reject(new Error('A worker could not receive Python.')));
    postMessage({ needsPython: true } satisfies PythonRequest);
  });
}

/** Runs in the page. */
export async function sendPython(worker: Worker): Promise<void> {
  try {
    worker.postMessage({ python: await loadPythonBinary() } satisfies PythonReply);
  } catch (error) {
    worker.postMessage({ python: (error as Error).message } satisfies PythonReply);
  }
}
