/** Builds worksheets or a question bank in the background, and starts again when the input changes. */
import { useEffect, useState } from 'react';
import type { ExamResult, ReportProgress } from '../../../../export/exam/examTypes';

/** Lets the user finish typing a number before the work starts. */
const START_DELAY_MS = 150;
const SLICE_MS = 20;

export type ExamBuilder<T> = (reportProgress: ReportProgress) => Promise<ExamResult<T>>;

export interface ExamBuild<T> {
  /** From 0 to 1. Null if no work is under way. */
  readonly progress: number | null;
  readonly result: ExamResult<T> | null;
}

/** `build` must keep its identity between renders. An exception goes to the error boundary. */
export function useExamBuild<T>(build: ExamBuilder<T> | null): ExamBuild<T> {
  const [state, setState] = useState<(ExamBuild<T> & { readonly build: unknown }) | null>(null);
  useEffect(() => {
    if (build === null) return undefined;
    const canceler = new AbortController();
    const { signal } = canceler;
    let sliceStartMs = performance.now();
    const reportProgress: ReportProgress = async (done, total) => {
      if (performance.now() - sliceStartMs < SLICE_MS) return;
      setState({ build, progress: done / total, result: null });
      await new Promise((resolve) => setTimeout(resolve, 0));
      signal.throwIfAborted();
      sliceStartMs = performance.now();
    };
    const timer = setTimeout(() => {
      build(reportProgress).then(
        (result) => signal.aborted || setState({ build, progress: null, result }),
        (error: unknown) =>
          signal.aborted ||
          setState(() => {
            throw error;
          }),
      );
    }, START_DELAY_MS);
    return () => {
      clearTimeout(timer);
      canceler.abort();
    };
  }, [build]);
  return state?.build === build ? state : { progress: build === null ? null : 0, result: null };
}
