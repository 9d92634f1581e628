/** Keeps the topology valid after a change of algorithm or node count. */
import { loadAlgorithm } from '../../../algorithms/registry';
import { adaptTopology } from '../../../scenario/editing/adaptTopology';
import type { Scenario } from '../../../scenario/types';
import { showNotice } from '../stores/noticeStore';

/** Programs are not in the registry, and run on any graph. */
const PROGRAM = { topology: { requires: 'any' } } as const;

/** Tells the user if the topology had to change. */
export async function fitTopology(before: Scenario, edited: Scenario): Promise<Scenario> {
  const algorithm = (await loadAlgorithm(edited.algorithm)) ?? PROGRAM;
  const after = adaptTopology(edited, before.nodes, algorithm);
  if (after.topology !== before.topology) {
    const key = after.topology === undefined ? 'notice.topologyReset' : 'notice.topologyResized';
    showNotice({ key, values: {}, tone: 'info', way: null });
  }
  return after;
}
