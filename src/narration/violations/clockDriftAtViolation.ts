/** Measures clock drift for the explanation of a violation, because no single step shows its effect. */
import type { Micros, NodeId } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';

export interface ClockDrift {
  readonly node: NodeId;
  /** When the clock's rate was last set. */
  readonly sinceUs: Micros;
  /** The time that the clock has gained since then. Negative for a slow clock. */
  readonly gainedUs: Micros;
}

/** Lists the clocks that run fast or slow after `event`, with their error at time `us`. */
export function listClockDrifts(run: RunView, event: number, us: Micros): readonly ClockDrift[] {
  const drifts = new Map<NodeId, ClockDrift>();
  for (const fact of getRunHistory(run).factsIn(0, event + 1)) {
    if (fact.fact !== 'clock') continue;
    const gainedUs = Math.round(((us - fact.us) * fact.ppm) / 1_000_000);
    drifts.set(fact.node, { node: fact.node, sinceUs: fact.us, gainedUs });
  }
  return [...drifts.values()].filter(({ gainedUs }) => gainedUs !== 0);
}
