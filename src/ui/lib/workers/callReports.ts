/** The worker's half of the watchdog in `watchedWorker.ts`. It tells the page when a user's program is running. */
import { setCallMonitor } from '../../../programs/callMonitor';
import type { CallSite } from '../../../programs/callMonitor';

/** The handler that is about to run, or null once it has returned. */
export interface CallReport {
  readonly call: CallSite | null;
}

const SAMPLE_INTERVAL_MS = 100;

/** Call this before each job. Reporting every call would flood the page during many runs, so by default only a few are reported. */
export function reportCalls(reportsEveryCall: boolean): void {
  let reportedAtMs = -Infinity;
  const report = (call: CallSite | null): void => postMessage({ call } satisfies CallReport);
  setCallMonitor({
    enter(site) {
      const nowMs = performance.now();
      if (!reportsEveryCall && nowMs - reportedAtMs < SAMPLE_INTERVAL_MS) return;
      reportedAtMs = nowMs;
      report(site);
    },
    leave() {
      if (reportsEveryCall) report(null);
    },
  });
}
