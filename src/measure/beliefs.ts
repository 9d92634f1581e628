/** Reads what a node believed at any position from the facts, without a replay. */
import type { NodeId } from '../engine/protocol';
import type { RecordedRunView } from './types';

type Facts = Pick<RecordedRunView, 'facts'>;

/** Returns the node that `node` takes for the leader after the first `events` events. */
export function findBelievedLeader({ facts }: Facts, node: NodeId, events: number): NodeId | null {
  const belief = facts.findLast(
    (fact) =>
      (fact.fact === 'belief' || fact.fact === 'crashed') &&
      fact.node === node &&
      fact.event < events,
  );
  return belief?.fact === 'belief' ? belief.leader : null;
}

export const isUpAfter = ({ facts }: Facts, node: NodeId, events: number): boolean =>
  facts.findLast(
    (one) =>
      (one.fact === 'up' || one.fact === 'crashed') && one.node === node && one.event < events,
  )?.fact !== 'crashed';
