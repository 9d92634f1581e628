/**
 * Warns about node names such as N80 that suggest an ID which the scenario does not give. The run
 * is not affected.
 */
import type { Algorithm } from '../../engine/protocol';
import { getCandidatePriorities } from '../expandNodeList';
import type { Problem, Scenario } from '../types';
import { createValidationProblem } from './validationProblems';

const PREFIX_AND_NUMBER = /^(\D+)(\d+)$/;
const MAX_NUMBERS_IN_HINT = 8;

/** Returns one note if a node is ranked by its position, and its name suggests another rank. */
export function getSuggestedIdNotes(
  { nodes }: Scenario,
  { ranksNodes }: Algorithm,
): readonly Problem[] {
  if (ranksNodes !== true || typeof nodes === 'number') return [];
  const names = nodes.map(({ id }) => PREFIX_AND_NUMBER.exec(id));
  // In names such as east1 and west1, the numbers are not IDs.
  if (!names.every((name) => name !== null && name[1] === names[0]?.[1])) return [];
  const suggested = names.map((name) => Number(name?.[2]));
  const actual = getCandidatePriorities(nodes);
  const misnamed = nodes
    .map(({ id, priority }, at) => ({ id, priority, number: suggested[at] ?? 0, rank: actual[at] }))
    .filter(({ priority, number, rank }) => priority === undefined && number !== rank);
  // The highest number makes the best example, because the reader expects that node to win.
  const [example] = misnamed.toSorted((a, b) => b.number - a.number);
  if (example === undefined) return [];
  const { id, number, rank } = example;
  const more = suggested.length > MAX_NUMBERS_IN_HINT ? ', …' : '';
  return [
    createValidationProblem(
      'nodes',
      `${id} has ID ${rank}, not ${number}, because named nodes are ranked by their position in the list.`,
      `To use the numbers as IDs, write "nodes": [${suggested.slice(0, MAX_NUMBERS_IN_HINT).join(', ')}${more}], or give each node a "priority".`,
    ),
  ];
}
