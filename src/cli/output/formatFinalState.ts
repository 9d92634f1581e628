/** The "Final state" section of a run's text summary. The JSON report has every variable. */
import { formatProgramValue } from '../../lib/programs/programValues';
import type { Algorithm } from '../../engine/protocol';
import { getCandidateIds } from '../../scenario/expandNodeList';
import type { FinalLog, FinalNodeState } from '../../session/finalNodeStates';
import type { Summary } from '../../session/runSummary';
import { formatTableSection } from './terminalFormatting';

const MAX_LOG_ENTRIES = 16;

/** Formats a log as its terms, such as `log 1 1 4 (committed up to index 2)`. */
function formatLog({ lastIndex, entries }: FinalLog): string {
  if (lastIndex === 0) return 'log empty';
  const shown = entries.slice(-MAX_LOG_ENTRIES);
  const omitted = lastIndex - shown.length;
  const committed = entries.findLast((entry) => entry.committed);
  return [
    'log',
    ...(omitted > 0 ? [`(${omitted} earlier)`] : []),
    ...shown.map(({ term, label }) => label ?? term ?? '-'),
    ...(committed === undefined ? [] : [`(committed up to index ${committed.index})`]),
  ].join(' ');
}

function formatDetails({ variables, log }: FinalNodeState, names: readonly string[]): string {
  const values = names.flatMap((name) => {
    const value = variables[name];
    if (value === undefined) return [];
    return `${name} ${typeof value === 'string' ? value : value === null ? 'none' : formatProgramValue(value)}`;
  });
  return [...values, ...(log === undefined ? [] : [formatLog(log)])].join('; ');
}

export function formatFinalState(
  { scenario, finalState }: Summary,
  { presentation }: Algorithm,
  width: number,
): string[] {
  const names = presentation.summaryVariables ?? presentation.keyVariables ?? [];
  // An object lists numeric keys in ascending order, which would lose the order of a ring.
  const ids = new Set([...getCandidateIds(scenario.nodes), ...Object.keys(finalState)]);
  const rows = [...ids].map((id) => {
    const state = finalState[id] as FinalNodeState;
    return [id, state.role, formatDetails(state, names)];
  });
  return formatTableSection('Final state', rows, width);
}
