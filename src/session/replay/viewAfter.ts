/** Reads a run's state at another position, without moving the playhead. */
import type { RunView } from '../types';

/** The earliest state that a trace has is that after its first event. */
export function viewAfter(run: RunView, events: number): Pick<RunView, 'algorithm' | 'world'> {
  const { world } = run.trace.length === 0 ? run : run.step(Math.max(0, events - 1));
  return { algorithm: run.algorithm, world };
}
