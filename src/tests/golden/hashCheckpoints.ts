/**
 * Trace hashes after each quarter of a run's events. If two engines agree on them, they computed
 * the same run. Otherwise, the first mismatch narrows down where they diverge.
 */
import { Kernel } from '../../engine/kernel';
import type { RunObserver } from '../../engine/simulationState';
import type { RunSpec } from '../../engine/types/runSpec';

/** The event count and trace hashes that are stored for a reference run. */
export interface HashCheckpoints {
  /** The total number of events in the run. */
  readonly events: number;
  /** The trace hashes after 25, 50, 75 and 100% of the events, rounded down. */
  readonly hashes: readonly string[];
}

/** Returns the event count at the end of each quarter of a run. */
export function getHashCheckpointEventCounts(events: number): readonly number[] {
  return [1, 2, 3, 4].map((quarter) => Math.floor((events * quarter) / 4));
}

/**
 * Computes the trace hash after each quarter of a run's events. `expected` is the expected event
 * count. If it is omitted, an extra run counts the events. Checkpoints past the end get the final
 * hash.
 */
export function computeHashCheckpoints(
  spec: RunSpec,
  expected?: number,
  observer: RunObserver | null = null,
): HashCheckpoints {
  const kernel = new Kernel(spec);
  kernel.observe(observer);
  const hashes: string[] = [];
  for (const end of getHashCheckpointEventCounts(expected ?? countEvents(spec))) {
    while (kernel.events < end && kernel.step());
    hashes.push(kernel.hash());
  }
  while (kernel.step());
  return { events: kernel.events, hashes };
}

function countEvents(spec: RunSpec): number {
  const kernel = new Kernel(spec);
  while (kernel.step());
  return kernel.events;
}

/** Describes where the two runs diverge, or returns null if they match. */
export function describeCheckpointMismatch(
  golden: HashCheckpoints,
  found: HashCheckpoints,
): string | null {
  const ends = getHashCheckpointEventCounts(golden.events);
  const wrong = golden.hashes.findIndex((hash, quarter) => hash !== found.hashes[quarter]);
  if (wrong >= 0) {
    const from = wrong === 0 ? 0 : (ends[wrong - 1] ?? 0);
    return `differs at ${25 * (wrong + 1)} % of its events, between event ${from} and event ${ends[wrong]}`;
  }
  if (golden.events === found.events) return null;
  return `has ${found.events} events instead of ${golden.events}`;
}
