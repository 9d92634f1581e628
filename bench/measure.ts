/** Timing helpers. They are too coarse for single events, which take less time than the clock's resolution. */

/** For work that is too short for the CPU clock, whose resolution is 16 ms on Windows. */
export function measureWallMs(work: () => void): number {
  const startMs = performance.now();
  work();
  return performance.now() - startMs;
}

export function measureCpuMs(work: () => void): number {
  const startSeconds = getCpuSeconds();
  work();
  return 1000 * (getCpuSeconds() - startSeconds);
}

/** The first round also warms up. Other processes can only slow a round down, so the fastest one counts. */
const ROUNDS = 3;

/** @param work starts from scratch, and returns the number of events that it processed */
export function measureNsPerEvent(work: () => number): number {
  const [best = NaN] = measureBestOfEach(() => {
    let events = 0;
    const ms = measureCpuMs(() => {
      events = work();
    });
    return [(1e6 * ms) / events];
  });
  return best;
}

/** @param round times the same pieces of work in every call */
export function measureBestOfEach(round: () => readonly number[]): readonly number[] {
  return Array.from({ length: ROUNDS }, round).reduce((best, times) =>
    times.map((time, index) => Math.min(time, best[index] ?? NaN)),
  );
}

export function getPercentile(values: readonly number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length * fraction)] ?? NaN;
}

/** Returns the CPU time that this process has used. Other processes affect it less than the wall clock. */
export function getCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
