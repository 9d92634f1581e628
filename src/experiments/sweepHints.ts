/** Explains why the results of a parameter sweep do not depend on the swept value. */
import type { Scenario } from '../scenario/types';
import type { BatchStatisticsReport } from './statistics';

/** `results` has one entry per distinct value. Returns null if there is nothing to explain. */
export function findSweepHint(
  name: string,
  { nodes, timing }: Scenario,
  results: readonly Pick<BatchStatisticsReport, 'measures'>[],
): string | null {
  const listed = typeof nodes === 'number' ? [] : nodes;
  const own = listed.flatMap((node) =>
    typeof node === 'object' && node.params?.[name] !== undefined ? [node.id] : [],
  );
  if (own.length > 0 && own.length === listed.length)
    return `Every node has its own ${name}, which overrides the swept value. Remove the nodes' own values to sweep it.`;
  if (own.length > 0) {
    const who =
      own.length === 1
        ? `node ${own[0]}, which has its`
        : `nodes ${own.join(', ')}, which have their`;
    return `The swept value does not apply to ${who} own ${name}.`;
  }
  const distinct = new Set(results.map(({ measures }) => JSON.stringify(measures)));
  if (results.length < 2 || distinct.size > 1) return null;
  const cause =
    timing === 'textbook'
      ? 'In an exercise, a background timer such as a heartbeat runs only if its timeout is given, and it may matter only under other faults.'
      : 'It may matter only under other faults.';
  return `Every value of ${name} gave the same results. ${cause}`;
}
