/**
 * The Node.js entry point for checking that runs are identical across JavaScript engines. It is
 * both imported and started as a worker thread.
 */
import { parentPort, workerData } from 'node:worker_threads';
import type { JsEngineCheckRequest } from './answer';
import { answer } from './answer';

export { answer };
export { describeCheckpointMismatch } from '../../src/tests/golden/hashCheckpoints';
export {
  toComparableRecording,
  formatRunDivergence,
  findFirstDivergence,
} from '../../src/session/replay/findRunDivergence';

/** The `workerData` value that tells this module it was started as a worker thread. */
const WORKER_DATA = 'conclave:engines';

if (workerData === WORKER_DATA) {
  parentPort?.on('message', (question: JsEngineCheckRequest) => {
    answer(question).then(
      (result) => parentPort?.postMessage({ answer: result }),
      (error: unknown) => parentPort?.postMessage({ failed: String(error) }),
    );
  });
}
