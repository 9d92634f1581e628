/** Sentences on what a search explored, for the page, the CLI and test reports. */
import { formatNameList } from '../../lib/formatNameList';
import type { SystematicSummary } from './types';

export const NOT_A_PROOF = 'This is not a proof: the search tries only some of the possible runs.';

/** Returns, for example, `1,200 runs`. */
export const formatCount = (count: number, noun: string): string =>
  `${String(count).replace(/\B(?=(\d{3})+$)/g, ',')} ${noun}${count === 1 ? '' : 's'}`;

const formatSizes = (nodes: readonly number[]): string =>
  `clusters of ${formatNameList(nodes.map(String))} nodes`;

/** Returns no sentence if the systematic search did not run. */
export function describeSystematicSearch(
  summary: SystematicSummary | undefined,
): readonly string[] {
  if (summary === undefined) return [];
  const { faults, orders } = summary;
  const placed = `A systematic search added ${formatCount(faults.runs, 'run')}, which branched off at ${formatCount(faults.points, 'moment')} in ${formatSizes(faults.nodes)}.`;
  if (orders === null || orders.transitions === 0) return [placed];
  const events = orders.timeouts ? 'messages and timeouts' : 'messages';
  return [
    placed,
    `It also tried different orders of ${events} in ${formatSizes(orders.nodes)}, for ${formatCount(orders.transitions, 'step')}.`,
  ];
}
