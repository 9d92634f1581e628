/** Lists a run's round summaries for tests. */
import type { RunView } from '../../session/types';
import { getRoundNumber } from '../rounds/rounds';
import { summarizeRound } from '../rounds/roundSummary';

/** Summarizes every round that has been simulated, including those in which nothing happens. */
export function summarizeRounds(run: RunView, say: Parameters<typeof summarizeRound>[2]) {
  const { trace } = run;
  const length = trace.length === 0 ? 0 : getRoundNumber(trace.timeUs(trace.length - 1));
  return Array.from({ length }, (_, index) => summarizeRound(run, index + 1, say));
}
