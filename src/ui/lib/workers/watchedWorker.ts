/**
 * A web worker with a watchdog, which fails the job if a user's program hangs in a built-in function. The page has no
 * shared memory, so the worker reports its calls by message, and normally only a sample of them. Silence after a sample
 * proves nothing, so the job is then repeated with every call reported.
 */
import { ProgramError } from '../../../lib/programs/programError';
import { describeHungCall } from '../../../programs/callMonitor';
import type { CallSite } from '../../../programs/callMonitor';
import { PROGRAM_LIMITS } from '../../../programs/limits';
import { isSingleFileBuild } from '../detectHosting';
import { reloadIfAssetIsGone } from '../reloadOnStaleChunk';
import type { CallReport } from './callReports';
import { sendPython } from './pythonHandover';
import { getTrustedScriptUrl } from './trustedTypesPolicy';
import type { Numbered, PythonRequest, WorkerRequest, WorkerResponse } from './workerMessages';

/** The subset of `Worker` that the page uses, so that tests can supply a fake. */
export type JobWorker = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>;

const START_FAILURE = 'A worker could not be started. Check your connection, and try again.';
const POLL_MS = 250;
const SUSPICIOUS_SILENCE_MS = 1500;

/** The name of the worker's script changes whenever one of its chunks does. */
const reloadIfOutdated = (): void => void reloadIfAssetIsGone(getTrustedScriptUrl('worker'));

/** The worker takes one job at a time, and cannot be used again after a hang. */
export function startWatchedWorker(): JobWorker {
  let request: WorkerRequest;
  /** The number of the job that is running, or of the next one. */
  let id = 0;
  let call: CallSite | null = null;
  /** Counted in polls instead of read from the clock, so that a suspended tab does not look like a hang. */
  let silenceMs = 0;

  const respond = (data: WorkerResponse): void => {
    call = null;
    watched.onmessage?.call(worker, new MessageEvent('message', { data }));
  };
  const start = (): Worker => {
    // A page that is opened from disk cannot start a module from a blob.
    const type = isSingleFileBuild ? 'classic' : 'module';
    const started = new Worker(getTrustedScriptUrl('worker'), { type });
    started.onerror = ({ message }) => {
      reloadIfOutdated();
      watched.onerror?.call(
        started,
        new ErrorEvent('error', { message: message || START_FAILURE }),
      );
    };
    started.onmessage = ({
      data,
    }: MessageEvent<Numbered<WorkerResponse> | CallReport | PythonRequest>) => {
      silenceMs = 0;
      if ('call' in data) ({ call } = data);
      else if ('needsPython' in data) {
        // Waiting for the download is not a hang.
        call = null;
        void sendPython(started);
      } else if (data.id === id) {
        if (!('progress' in data)) id++;
        if ('failed' in data) reloadIfOutdated();
        respond(data);
      }
    };
    return started;
  };
  const poll = (): void => {
    if (call === null) return;
    silenceMs += POLL_MS;
    if (request.reportsEveryCall !== true) {
      if (silenceMs < SUSPICIOUS_SILENCE_MS) return;
      worker.terminate();
      worker = start();
      call = null;
      watched.postMessage({ ...request, reportsEveryCall: true });
    } else if (silenceMs >= PROGRAM_LIMITS.watchdogMs) {
      watched.terminate();
      const programError = describeHungCall(call);
      respond({ failed: new ProgramError(programError).message, programError });
    }
  };

  let worker = start();
  const timer = setInterval(poll, POLL_MS);
  const watched: JobWorker = {
    onmessage: null,
    onerror: null,
    postMessage: (next: WorkerRequest) => {
      request = next;
      worker.postMessage({ ...next, id });
    },
    terminate() {
      clearInterval(timer);
      worker.terminate();
    },
  };
  return watched;
}
