/** Timing helpers. They are too coarse for single events, which take less time than the clock's resolution. */

export function measureSeconds(work: () => void): number {
  const startMs = performance.now();
  work();
  return (performance.now() - startMs) / 1000;
}

/**
 * Returns events per second in the fastest round, after one warm-up round. Other processes can only slow a round
 * down.
 * @param work starts from scratch, and returns the number of events that it processed
 */
export function measureBestRate(work: () => number, rounds = 5): number {
  work();
  let best = 0;
  for (let round = 0; round < rounds; round += 1) {
    let events = 0;
    const seconds = measureSeconds(() => {
      events = work();
    });
    best = Math.max(best, events / seconds);
  }
  return best;
}

/** Returns the CPU time that this process has used. Other processes affect it less than the wall clock. */
export function getCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
