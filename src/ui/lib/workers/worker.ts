/**
 * The web worker entry point. It runs each job sent by the worker pool and posts back the result.
 */
import { loadAndRunSearchJob } from '../../../fuzz/search/searchJobs';
import type { BatchJobHandler } from '../../../lab/batchJobHandlers';
import { BATCH_JOB_HANDLERS } from '../../../lab/batchJobHandlers';
import { allowAllPrograms } from '../../../programs/allowPrograms';

// The page sends only scenarios that it has already loaded under its own policy.
allowAllPrograms();

export interface WorkerRequest {
  readonly kind: string;
  readonly job: object;
}

/** The job's result, or an error message. */
export type WorkerResponse = { readonly answer: unknown } | { readonly failed: string };

const JOBS: { readonly [kind: string]: BatchJobHandler | undefined } = {
  ...BATCH_JOB_HANDLERS,
  search: loadAndRunSearchJob,
};

async function handleRequest({ kind, job }: WorkerRequest): Promise<WorkerResponse> {
  const perform = JOBS[kind];
  if (perform === undefined) return { failed: `Unknown job type: ${kind}` };
  try {
    return { answer: await perform(job as never) };
  } catch (error) {
    return { failed: error instanceof Error ? error.message : String(error) };
  }
}

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  void handleRequest(data).then((response) => postMessage(response));
});
