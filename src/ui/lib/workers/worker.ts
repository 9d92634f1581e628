/**
 * The web worker entry point. It runs each job sent by the worker pool and posts back the result.
 */
import type { Perform } from '../../../lab/jobs';
import { LAB_JOBS } from '../../../lab/jobs';

export interface Asked {
  readonly kind: string;
  readonly job: object;
}

/** The job's result, or an error message. */
export type Answered = { readonly answer: unknown } | { readonly failed: string };

const JOBS: { readonly [kind: string]: Perform | undefined } = LAB_JOBS;

async function answerTo({ kind, job }: Asked): Promise<Answered> {
  const perform = JOBS[kind];
  if (perform === undefined) return { failed: `Unknown job type: ${kind}` };
  try {
    return { answer: await perform(job as never) };
  } catch (error) {
    return { failed: error instanceof Error ? error.message : String(error) };
  }
}

addEventListener('message', ({ data }: MessageEvent<Asked>) => {
  void answerTo(data).then((answered) => postMessage(answered));
});
