/** The jobs that a web worker runs. */
import type { AssignmentJob, TestJob } from '../../../assignments/types';
import { loadAndRunSearchJob } from '../../../fuzz/search/searchJobs';
import { BATCH_JOB_HANDLERS } from '../../../experiments/batchJobHandlers';
import { allowAllPrograms } from '../../../programs/allowPrograms';
import { setPythonLoader } from '../../../programs/python/pythonBinary';
import { reportCalls } from './callReports';
import { requestPython } from './pythonHandover';
import { runTrialJob } from './trialJob';
import type { WorkerRequest } from './workerMessages';

// The page sends only scenarios whose programs the user has agreed to run.
allowAllPrograms();
setPythonLoader(requestPython);

type Job = (job: never, onProgress: (progress: unknown) => void) => Promise<unknown>;

const JOBS: { readonly [kind: string]: Job | undefined } = {
  ...BATCH_JOB_HANDLERS,
  search: loadAndRunSearchJob,
  trial: runTrialJob,
  assignmentTest: async (job: TestJob, onProgress) =>
    (await import('../../../assignments/runAssignment')).runAssignmentTest(job, onProgress),
  assignment: async ({ assignment, program, language }: AssignmentJob, onProgress) => {
    const { runAssignment } = await import('../../../assignments/runAssignment');
    let index = 0;
    return runAssignment(assignment, program, (result) => onProgress([index++, result]), language);
  },
};

export function runJob(
  { kind, job, reportsEveryCall = false }: WorkerRequest,
  onProgress: (progress: unknown) => void,
): Promise<unknown> {
  const perform = JOBS[kind];
  if (perform === undefined) throw new Error(`Unknown job type: ${kind}`);
  // A test's verdict must not depend on the speed of the device.
  reportCalls(reportsEveryCall, kind.startsWith('assignment'));
  return perform(job as never, onProgress);
}
