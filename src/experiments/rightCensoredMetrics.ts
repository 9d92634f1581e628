/**
 * Handles metrics that are still growing when a run ends (right-censored data). Such a metric has
 * only a lower bound, and reports list the run as "never recovered".
 */
import type { ElectionRecord, ElectionHistory } from '../measure/electionHistory';
import type { ElectionToMeasure } from './selectElectionsToMeasure';

export const ELECTION_OUTCOMES = [
  'elected',
  'leaderSurvived',
  'noLeader',
  'unresolved',
  'noSuchElection',
  'unknown',
] as const;

/**
 * - `elected`: the election ended.
 * - `leaderSurvived`: the leader stayed in place, so no election began, or the election did not
 * replace it.
 * - `noLeader`: the run ended without a leader.
 * - `unresolved`: the run ended with a leader, but the election was still open after an outage or
 * in split brain.
 * - `noSuchElection`: the Nth election was requested, and the run had fewer.
 * - `unknown`: the row comes from a report that did not record outcomes.
 */
export type ElectionOutcome = (typeof ELECTION_OUTCOMES)[number];

/** The metrics of an election that grow for as long as it is open, with or without a leader. */
export const ELECTION_METRIC_NAMES = ['electedMs', 'rounds', 'messages'] as const;

/** Classifies how an election ended. `election` is null if the run has no such election. */
export function findElectionOutcome(
  election: ElectionRecord | null,
  { leadershipPeriods, elections, selfBeliefs }: ElectionHistory,
  selection: ElectionToMeasure,
): ElectionOutcome {
  if (election !== null && election.endUs !== null) return 'elected';
  if (leadershipPeriods.every(({ toUs }) => toUs !== null)) return 'noLeader';
  if (election === null) {
    return selection === 'fault' || elections.length === 0 ? 'leaderSurvived' : 'noSuchElection';
  }
  const hasSurvived = leadershipPeriods.some(
    ({ fromUs, toUs }) => fromUs <= election.startUs && toUs === null,
  );
  const hasRival = selfBeliefs.filter(({ toUs }) => toUs === null).length > 1;
  return hasSurvived && !hasRival ? 'leaderSurvived' : 'unresolved';
}

/** The names of the election's metrics that the end of the run cut off. */
export function listMetricsCutOffByRunEnd(
  election: ElectionRecord | null,
  outcome: ElectionOutcome,
): readonly string[] {
  const isOpen = election === null ? outcome === 'noLeader' : election.endUs === null;
  return isOpen ? ELECTION_METRIC_NAMES : [];
}

/**
 * True if the metric was still growing when the run ended. A workload's metric is named with its
 * prefix, as in `workload.unavailableMs`.
 */
export function isMetricCutOffByRunEnd(
  { neverRecovered }: { readonly neverRecovered?: readonly string[] },
  metric: string,
): boolean {
  return neverRecovered?.includes(metric) === true;
}
