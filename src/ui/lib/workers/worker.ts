/**
 * The web worker entry point. WebKit evaluates an entry again when another chunk imports it, which would run each job
 * twice. This file therefore has no static imports for the bundler to share with those chunks.
 */
import type { Numbered, PythonReply, WorkerRequest } from './workerMessages';

addEventListener('message', ({ data }: MessageEvent<Numbered<WorkerRequest> | PythonReply>) => {
  if ('python' in data) return;
  const { id } = data;
  import('./workerJobs')
    .then(({ runJob }) => runJob(data, (progress) => postMessage({ id, progress })))
    .then((answer) => postMessage({ id, answer }))
    .catch((error: unknown) =>
      postMessage({ id, failed: error instanceof Error ? error.message : String(error) }),
    );
});
