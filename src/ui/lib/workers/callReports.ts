/** The worker's half of the watchdog in `watchedWorker.ts`. It tells the page when a user's program is running. */
import { setCallMonitor } from '../../../programs/callMonitor';
import type { CallSite } from '../../../programs/callMonitor';

/** The handler that is about to run, or null once it has returned. */
export interface CallReport {
  readonly call: CallSite | null;
}

const SAMPLE_INTERVAL_MS = 100;

/**
 * Call this before each job. Reporting every call would flood the page during many runs, so by default only a few are
 * reported. With `waitsForStepLimit`, a call that keeps taking steps is reported again, so that it never looks like a hang.
 */
export function reportCalls(reportsEveryCall: boolean, waitsForStepLimit: boolean): void {
  let running: CallSite | null = null;
  let reportedAtMs = -Infinity;
  const report = (call: CallSite | null): void => postMessage({ call } satisfies CallReport);
  const reportSample = (): void => {
    const nowMs = performance.now();
    if (nowMs - reportedAtMs < SAMPLE_INTERVAL_MS) return;
    reportedAtMs = nowMs;
    report(running);
  };
  setCallMonitor({
    enter(site) {
      running = site;
      if (reportsEveryCall) report(site);
      else reportSample();
    },
    progress() {
      if (waitsForStepLimit) reportSample();
    },
    leave() {
      if (reportsEveryCall) report(null);
    },
  });
}
