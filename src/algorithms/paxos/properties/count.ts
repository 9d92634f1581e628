/**
 * Counts acceptances like an omniscient learner: a value is chosen once a majority has accepted it
 * in one ballot, even if no node knows this.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { history } from '../../../properties/history';
import type { Rewindable } from '../../../properties/history';
import { accepted, givenAsChosen } from './view';
import type { Ballotted } from './view';
import { majorityOf } from '../../../properties/steps';

export interface Count {
  readonly memory: readonly Rewindable[];
  /**
   * Records a step and returns the proposals that reached a majority in it, including values that
   * were already chosen.
   */
  see(step: Step): readonly Ballotted[];
  /** Returns the value chosen for a slot: null for a no-op, undefined if none is chosen yet. */
  chosen(slot: number): string | null | undefined;
}

/** Encodes a value as a map key that distinguishes a no-op from a request. */
const keyOf = (value: string | null): string => (value === null ? '' : `=${value}`);

export function countOf(candidates: readonly NodeId[]): Count {
  /** The acceptors of each proposal, keyed by slot, ballot and value. */
  const votes = history<string, readonly NodeId[]>();
  const chosen = history<number, { readonly value: string | null }>();
  const needed = majorityOf(candidates);
  return {
    memory: [votes, chosen],
    chosen: (slot) => chosen.get(slot)?.value,
    see: (step) => {
      const given = givenAsChosen(step);
      if (given !== null && chosen.get(0) === undefined) chosen.set(0, { value: given });
      const { node } = step;
      const completed: Ballotted[] = [];
      for (const one of node === null ? [] : accepted(step)) {
        const key = `${one.slot} ${one.ballot} ${keyOf(one.value)}`;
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
