/** A reply from a worker reaches only the job that it belongs to. */
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Numbered, WorkerRequest } from './workerMessages';
import { createDedicatedWorkers, createWorkerPool } from './workerPool';

class RepeatingWorker {
  onmessage = (_: { readonly data: object }): void => undefined;
  terminate = (): void => undefined;
  postMessage({ id, kind, job }: Numbered<WorkerRequest>): void {
    const replies = [...(kind === 'test' ? [{ id, progress: job }] : []), { id, answer: job }];
    for (const data of [...replies, ...replies]) setTimeout(() => this.onmessage({ data }));
  }
}

it('ignores a second reply to a job', async () => {
  vi.stubGlobal('Worker', RepeatingWorker);
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
  const workers = createDedicatedWorkers();
  onTestFinished(() => {
    workers.stop();
    vi.unstubAllGlobals();
  });
  const jobs = [{ seed: 1 }, { seed: 2 }, { seed: 3 }];
  expect(await createWorkerPool(() => undefined).runJobs('lab', jobs)).toEqual(jobs);
  for (const job of jobs) {
    const onProgress = vi.fn<(progress: object) => void>();
    expect(await workers.run(0, 'test', job, onProgress)).toEqual(job);
    expect(onProgress.mock.calls).toEqual([[job]]);
  }
});
