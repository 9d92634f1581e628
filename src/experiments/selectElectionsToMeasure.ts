/** Selects the elections that the rows of a batch describe. */
import { isFault } from '../engine/commands/commandTable';
import type { Fact } from '../engine/protocol';
import { isUncontested } from '../measure/isUncontested';
import type { ElectionRecord, ElectionHistory } from '../measure/electionHistory';
import type { Scenario } from '../scenario/types';

/**
 * Which elections of a run to measure: the first, the last, all, the first after the first fault,
 * or the Nth (counting from 1).
 */
export type ElectionToMeasure = 'first' | 'last' | 'all' | 'fault' | number;

export function getDefaultElectionToMeasure({ commands = [] }: Scenario): ElectionToMeasure {
  return commands.some(isFault) ? 'fault' : 'last';
}

/** Returns the event index of the first fault that took effect, or null if none did. */
function findFirstFaultEvent(facts: readonly Fact[]): number | null {
  for (const fact of facts) {
    if (fact.fact !== 'command' || fact.effect !== 'done') continue;
    if (isFault(fact.action)) return fact.event;
  }
  return null;
}

/**
 * Returns the first election that starts at or after the first fault, ignoring the run's initial election. An uncontested
 * one must not hide a later failover. If there is none, returns the election that was open when the fault occurred.
 */
function findElectionAfterFault(
  history: ElectionHistory,
  facts: readonly Fact[],
): ElectionRecord | undefined {
  const fault = findFirstFaultEvent(facts);
  if (fault === null) return undefined;
  const later = history.elections.filter(({ startEvent }) => startEvent >= fault && startEvent > 0);
  return (
    later.find((one) => !isUncontested(one, history)) ??
    later[0] ??
    history.elections.find((one) => one.endEvent === null || one.endEvent >= fault)
  );
}

/** Returns the elections to measure, or an empty list if the run has no such election. */
export function selectElectionsToMeasure(
  history: ElectionHistory,
  facts: readonly Fact[],
  selection: ElectionToMeasure,
): readonly ElectionRecord[] {
  const { elections } = history;
  if (selection === 'all') return elections;
  if (selection === 'fault')
    return [findElectionAfterFault(history, facts)].filter((one) => one !== undefined);
  const index = selection === 'first' ? 0 : selection === 'last' ? -1 : selection - 1;
  const one = elections.at(index);
  return one === undefined ? [] : [one];
}
