/** Traits of an algorithm's protocol layers that determine which faults can affect it. */
import type { Algorithm, ProtocolLayer } from '../engine/protocol';

const getProtocolLayers = ({ kinds }: Algorithm): readonly ProtocolLayer[] =>
  Object.values(kinds).flatMap(({ parts }) => Object.values(parts));

/**
 * True if some node is notified when a connected process dies. Only then does a power failure
 * differ from a process crash.
 */
export function usesNetworkConnections(algorithm: Algorithm): boolean {
  return getProtocolLayers(algorithm).some(({ connection }) => connection !== undefined);
}

/** True if some node uses the wall clock for timing. Otherwise, a wall clock jump has no effect. */
export function readsWallClock(algorithm: Algorithm, params: object): boolean {
  return getProtocolLayers(algorithm).some(({ wallClock }) => wallClock?.(params) === true);
}
