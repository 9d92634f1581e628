/**
 * Counts acceptances like an omniscient learner: a value is chosen once a majority has accepted it
 * in one ballot, even if no node knows this.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { createRewindableMap } from '../../../properties/rewindableState';
import type { Rewindable } from '../../../properties/rewindableState';
import { getAcceptedProposals, getInitiallyChosenValue } from './stateAccessors';
import type { SlotProposal } from './stateAccessors';
import { getMajoritySize } from '../../../properties/stepAccessors';

export interface ChosenValueTracker {
  readonly memory: readonly Rewindable[];
  /**
   * Records a step and returns the proposals that reached a majority in it, including values that
   * were already chosen.
   */
  see(step: Step): readonly SlotProposal[];
  /** Returns the value chosen for a slot: null for a no-op, undefined if none is chosen yet. */
  chosen(slot: number): string | null | undefined;
}

/** Encodes a value as a map key that distinguishes a no-op from a request. */
const toValueKey = (value: string | null): string => (value === null ? '' : `=${value}`);

export function createChosenValueTracker(candidates: readonly NodeId[]): ChosenValueTracker {
  /** The acceptors of each proposal, keyed by slot, ballot and value. */
  const votes = createRewindableMap<string, readonly NodeId[]>();
  const chosen = createRewindableMap<number, { readonly value: string | null }>();
  const needed = getMajoritySize(candidates);
  return {
    memory: [votes, chosen],
    chosen: (slot) => chosen.get(slot)?.value,
    see: (step) => {
      const given = getInitiallyChosenValue(step);
      if (given !== null && chosen.get(0) === undefined) chosen.set(0, { value: given });
      const { node } = step;
      const completed: SlotProposal[] = [];
      for (const one of node === null ? [] : getAcceptedProposals(step)) {
        const key = `${one.slot} ${one.ballot} ${toValueKey(one.value)}`;
        const before = votes.get(key) ?? [];
        if (node === null || before.includes(node)) continue;
        votes.set(key, [...before, node]);
        if (before.length + 1 !== needed) continue;
        completed.push(one);
        if (chosen.get(one.slot) === undefined) chosen.set(one.slot, { value: one.value });
      }
      return completed;
    },
  };
}
