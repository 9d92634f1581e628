/** Lists the parameters that a run has used, for assumptions that must hold for all of them. */
import type { WorldView } from '../engine/protocol';

/**
 * Returns every parameter set that any node has had. If an assumption relates one node's timeout
 * to another node's period, `withPeers` returns a node's set with the worst values among its peers.
 */
export function listParamSets<P extends object>(
  { paramHistory }: WorldView,
  withPeers: (own: P, all: readonly P[]) => P = (own) => own,
): readonly P[] {
  return (paramHistory as readonly (readonly P[])[]).flatMap((sets) =>
    sets.map((own) => withPeers(own, sets)),
  );
}

/** Returns the first nonempty explanation for any of the parameter sets, or an empty string. */
export function explainForAnyParams<P>(sets: readonly P[], explain: (params: P) => string): string {
  return sets.map(explain).find((why) => why !== '') ?? '';
}
