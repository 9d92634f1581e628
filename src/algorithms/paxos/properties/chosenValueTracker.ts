/**
 * Counts acceptances like an omniscient learner: a value is chosen once a majority has accepted it
 * in one ballot, even if no node knows this.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { createRewindableMap } from '../../../properties/rewindableState';
import { getMajoritySize } from '../../../properties/stepAccessors';
import { getAcceptedProposals, getInitiallyChosenValue } from './stateAccessors';
import type { SlotProposal } from './stateAccessors';

export function createChosenValueTracker(candidates: readonly NodeId[]) {
  return {
    needed: getMajoritySize(candidates),
    /** The acceptors of each proposal, keyed by slot, ballot and value. */
    votes: createRewindableMap<string, readonly NodeId[]>(),
    /** The first value chosen for each slot. Null is a no-op. */
    chosen: createRewindableMap<number, string | null>(),
  };
}

/** Encodes a value as a map key that distinguishes a no-op from a request. */
const toValueKey = (value: string | null): string => (value === null ? '' : `=${value}`);

/** Records a step and returns the proposals that reached a majority in it, including values that were already chosen. */
export function trackChosenValues(
  step: Step,
  { needed, votes, chosen }: ReturnType<typeof createChosenValueTracker>,
): readonly SlotProposal[] {
  const given = getInitiallyChosenValue(step);
  if (given !== null && chosen.get(0) === undefined) chosen.set(0, given);
  const { node } = step;
  if (node === null) return [];
  const completed: SlotProposal[] = [];
  for (const one of getAcceptedProposals(step)) {
    const key = `${one.slot} ${one.ballot} ${toValueKey(one.value)}`;
    const before = votes.get(key) ?? [];
    if (before.includes(node)) continue;
    votes.set(key, [...before, node]);
    if (before.length + 1 !== needed) continue;
    completed.push(one);
    if (chosen.get(one.slot) === undefined) chosen.set(one.slot, one.value);
  }
  return completed;
}
