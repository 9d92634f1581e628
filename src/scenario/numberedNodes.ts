/** Creates and resizes lists of numbered nodes, whose number is both name and priority. */
import { isNumericNodeId } from '../lib/numericNodeId';
import { getCandidateIds, getCandidatePriorities } from './expandNodeList';
import { MAX_DOCUMENT_INTEGER } from './limits';
import type { Scenario } from './types';

type Nodes = Scenario['nodes'];

export const createNumberedNodes = (numbers: readonly number[]): Nodes =>
  numbers.map((priority) => ({ id: String(priority), priority }));

/** Alternates low and high numbers: 1, 4, 2, 5, 3. */
export const createMixedNodes = (count: number): Nodes =>
  createNumberedNodes(
    Array.from({ length: count }, (_, at) => 1 + (at >> 1) + (at % 2) * Math.ceil(count / 2)),
  );

export const areNodesNumbered = (nodes: Nodes): boolean =>
  getCandidateIds(nodes).every(isNumericNodeId);

/** True if priorities rise (1) or fall (-1) all along the list of nodes. */
export function arePrioritiesSorted(nodes: Nodes, direction: 1 | -1): boolean {
  const all = getCandidatePriorities(nodes);
  return all.slice(1).every((next, at) => Math.sign(next - (all[at] as number)) === direction);
}

/**
 * Changes the number of numbered nodes by removing the highest numbers or adding higher ones. The
 * other nodes keep their order, so an ascending or descending ring stays that way.
 */
export function resizeNumberedNodes(nodes: Nodes, count: number): Nodes {
  const numbers = getCandidatePriorities(nodes);
  const lowest = numbers.toSorted((a, b) => a - b).slice(0, count);
  const kept = numbers.filter((number) => lowest.includes(number));
  const highest = Math.max(...numbers);
  const added = Array.from({ length: count - kept.length }, (_, at) => highest + at + 1);
  if (highest + added.length > MAX_DOCUMENT_INTEGER) return count;
  const isDescending = numbers.length > 1 && arePrioritiesSorted(nodes, -1);
  return createNumberedNodes(isDescending ? [...added.toReversed(), ...kept] : [...kept, ...added]);
}
