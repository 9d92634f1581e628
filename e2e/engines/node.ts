/**
 * The Node side of the cross-engine comparison. The script imports this module and also starts it
 * as a worker thread.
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
} from '../../src/session/findRunDivergence';

/** The `workerData` value that identifies the script's worker thread. */
const WORKER_DATA = 'conclave:engines';

if (workerData === WORKER_DATA) {
  parentPort?.on('message', (question: JsEngineCheckRequest) => {
    answer(question).then(
      (result) => parentPort?.postMessage({ answer: result }),
      (error: unknown) => parentPort?.postMessage({ failed: String(error) }),
    );
  });
}
