/**
 * The web worker entry point. It runs each job sent by the worker pool and posts back the result.
 */
import type { AssignmentJob, TestJob } from '../../../assignments/types';
import { loadAndRunSearchJob } from '../../../fuzz/search/searchJobs';
import type { BatchJobHandler } from '../../../lab/batchJobHandlers';
import { BATCH_JOB_HANDLERS } from '../../../lab/batchJobHandlers';
import type { ProgramErrorDetails } from '../../../lib/programError';
import { allowAllPrograms } from '../../../programs/allowPrograms';
import { reportCalls } from './callReports';
import { runTrialJob } from './trialJob';

// The page sends only scenarios whose programs the user has agreed to run.
allowAllPrograms();

export interface WorkerRequest {
  readonly kind: string;
  readonly job: object;
  /** Makes the worker report every call of a user's program to the watchdog, instead of a sample. */
  readonly reportsEveryCall?: boolean;
}

/** The job's result, or an error message. */
export type WorkerResponse =
  | { readonly answer: unknown }
  | { readonly failed: string; readonly programError?: ProgramErrorDetails };

const JOBS: { readonly [kind: string]: BatchJobHandler | undefined } = {
  ...BATCH_JOB_HANDLERS,
  search: loadAndRunSearchJob,
  trial: runTrialJob,
  assignmentTest: async (job: TestJob) =>
    (await import('../../../assignments/runAssignment')).runAssignmentTest(job, (progress) =>
      postMessage({ progress }),
    ),
  assignment: async ({ assignment, program, language }: AssignmentJob) => {
    const { runAssignment } = await import('../../../assignments/runAssignment');
    let index = 0;
    return runAssignment(
      assignment,
      program,
      (result) => postMessage({ progress: [index++, result] }),
      language,
    );
  },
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
  // A test's verdict must not depend on the speed of the device.
  reportCalls(data.reportsEveryCall === true, data.kind.startsWith('assignment'));
  void handleRequest(data).then((response) => postMessage(response));
});
