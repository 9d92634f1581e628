/** The time bounds that follow from the timeouts, for both variants. */
import type { Micros } from '../../../engine/protocol';
import { isGarciaMolina } from './stateAccessors';
import type { AnyParams } from './stateAccessors';

/** Returns how long it takes to call `nodes` nodes one after another if every call times out. */
function getCallRoundUs({ okWaitUs }: AnyParams, nodes: number): Micros {
  return nodes * okWaitUs;
}

/**
 * The longest time for which a leader crash can go undetected, plus 1% for slow clocks. The
 * Garcia-Molina variant makes its calls sequentially, so its bound depends on the number of nodes.
 */
export function getMaxDetectionUs(params: AnyParams, nodes: number): Micros {
  const { pingEveryUs, pingWaitUs } = params;
  const calls = isGarciaMolina(params) ? getCallRoundUs(params, nodes + 1) : 0;
  return Math.ceil((pingEveryUs + pingWaitUs + calls) * 1.01);
}

/**
 * Returns the longest time the nodes may take to agree on a leader after the last fault. `crashes`
 * is the number of crashes during the election. The Garcia-Molina bound allows for four rounds of
 * calls, and for a missed node that the coordinator's next check finds.
 */
export function getMaxConvergenceUs(params: AnyParams, crashes: number, nodes: number): Micros {
  const { okWaitUs, coordinatorWaitUs, pingEveryUs } = params;
  const detectionTimeUs = getMaxDetectionUs(params, nodes);
  if (!isGarciaMolina(params)) {
    return (
      detectionTimeUs + (crashes + 1) * (okWaitUs + coordinatorWaitUs) + getMaxSafeDelayUs(params)
    );
  }
  const electionUs = 4 * getCallRoundUs(params, nodes);
  const checkUs = pingEveryUs + getCallRoundUs(params, nodes);
  return (crashes + 1) * (detectionTimeUs + coordinatorWaitUs + checkUs + 2 * electionUs);
}

/** The longest message delay at which a round trip still fits within the reply timeout. */
export function getMaxSafeDelayUs({ okWaitUs }: AnyParams): Micros {
  return Math.floor(okWaitUs / 2);
}
