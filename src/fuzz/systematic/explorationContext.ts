/** What both systematic searches are given, and how they tell that the nodes agree. */
import type { Micros, NodeId } from '../../engine/protocol';
import { outranks } from '../../properties/election/createLivenessProperty';
import type { WinningId } from '../../properties/election/createLivenessProperty';
import type { Property } from '../../properties/types';
import type { Scenario } from '../../scenario/types';
import type { SearchSpace } from '../search/searchSpace';
import type { ConfirmedFinding } from '../search/types';

export interface ExplorationContext {
  readonly space: SearchSpace;
  /** Smallest first, each with one scenario for each of its graphs. No scenario has commands. */
  readonly clusters: readonly { readonly nodes: number; readonly scenarios: readonly Scenario[] }[];
  readonly safety: readonly Property[];
  /** The time after the last fault from which a leader is required. Null if liveness is not checked. */
  readonly timeLimitUs: Micros | null;
  /** The end of the order of IDs from which the leader must come, if any. */
  readonly winner: WinningId | null;
  /** Runs a scenario up to its end, and returns its violation if it has one. */
  readonly confirm: (scenario: Scenario) => ConfirmedFinding | null;
}

/** Returns the share of a search's budget that is used up once it has taken this many steps. */
export type Budget = (steps: number) => number;

interface Voter {
  readonly id: NodeId;
  readonly priority: number;
  readonly belief: { readonly leader: NodeId | null };
}

/** True if all these nodes name the same one of them, which is also the required one. */
export function isAgreed(nodes: readonly Voter[], { winner }: ExplorationContext): boolean {
  const leader = nodes.find(({ id, belief }) => belief.leader === id);
  if (leader === undefined) return false;
  return nodes.every(
    ({ belief, priority }) =>
      belief.leader === leader.id &&
      (winner === null || !outranks(winner, priority, leader.priority)),
  );
}
