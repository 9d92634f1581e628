/**
 * Applies a run's scripted and manual faults to other clusters. Faults are delayed until every
 * cluster has had a leader.
 */
import type { Algorithm, Command, Micros } from '../../../engine/protocol';
import {
  findTimeWhenAllClustersHaveLeader,
  copyFaultsFromFirstScenario,
} from '../../../experiments/clusterComparison';
import type { AdaptedScenario } from '../../../scenario/editing/adaptToAlgorithm';
import { adaptScenarioToAlgorithm } from '../../../scenario/editing/adaptToAlgorithm';
import { getScenarioTimeShiftUs } from '../../../scenario/editing/commandTimeShift';
import { msToUs } from '../../../scenario/parsing/timeUnits';
import type { Result, Scenario } from '../../../scenario/types';
import type { ComparedCluster } from '../../../session/alignComparedClusterLeaders';
import {
  withElectableInitialLeader,
  retargetFaultsToClusterLeader,
} from '../../../session/alignComparedClusterLeaders';
import { createSession } from '../../../session/createSession';
import {
  adaptIntent,
  canApplyIntent,
  withRecordedIntents,
} from '../../../session/commands/faultIntent';
import type { Session } from '../../../session/types';
import { CombinedSession } from './combinedSession';

export interface ComparisonSetup {
  readonly together: CombinedSession;
  /** The time by which every cluster has had a leader. */
  readonly ledUs: Micros;
  /** The number of faults and settings that were dropped because a cluster has no equivalent. */
  readonly leftOut: number;
}

const isManual = ({ origin }: Command): boolean => origin === 'hand';

const withScriptOnly = (scenario: Scenario): Scenario => ({
  ...scenario,
  commands: (scenario.commands ?? []).filter((one) => !isManual(one)),
});

/** Repeats those of the user's commands in `source` that the cluster supports, `delayUs` later. */
function addManualCommands(
  { scenario, algorithm }: ComparedCluster,
  source: Session,
  commands: readonly Command[],
  delayUs: Micros,
): AdaptedScenario {
  const run = createSession(scenario, algorithm, 0, () => []);
  let leftOut = 0;
  for (const { atMs, after: _after, origin: _origin, ...intent } of commands) {
    run.seekUs(msToUs(Number(atMs)) + delayUs);
    if (canApplyIntent(intent, run.toScenario(), algorithm))
      run.act(adaptIntent(intent, source, run));
    else leftOut++;
  }
  return { scenario: run.toScenario(), leftOut };
}

/**
 * Sets up the compared runs so that all get the same faults at the same time. `run` is reopened if
 * that changes it, or if it is given a new `setup`.
 */
export function applySameFaultsToComparedRuns(
  run: Session,
  algorithm: Algorithm,
  others: readonly ComparedCluster[],
  setup?: Scenario,
): Result<ComparisonSetup> {
  const { playhead } = run;
  const recorded = withRecordedIntents(run);
  const manual = (recorded.commands ?? []).filter(isManual);
  const scenario = withScriptOnly(setup ?? recorded);
  const algorithms = [algorithm, ...others.map((other) => other.algorithm)];
  const given = copyFaultsFromFirstScenario(
    [scenario, ...others.map((other) => withScriptOnly(other.scenario))],
    algorithms,
    false,
  );
  const fits: AdaptedScenario[] = [];
  for (const [index, one] of given.entries()) {
    const fit = adaptScenarioToAlgorithm(one, algorithms[index]!);
    if (!fit.ok) return fit;
    const cluster = { scenario: fit.value.scenario, algorithm: algorithms[index]! };
    const start =
      index === 0 ? cluster.scenario : withElectableInitialLeader(cluster, { scenario, algorithm });
    // Nothing is lost if a cluster elects its first leader, because the faults wait for that.
    const electsOwn = !start.initial && Object.keys(one.initial ?? {}).join() === 'leader';
    fits.push({ scenario: start, leftOut: fit.value.leftOut - Number(electsOwn) });
  }
  const ledUs = findTimeWhenAllClustersHaveLeader(
    fits.map((fit) => fit.scenario),
    algorithms,
  );
  // If the scenario's faults were already delayed to wait for a leader, do not delay them again.
  const ownUs = getScenarioTimeShiftUs(scenario);
  const firstUs = scenario.commands?.length
    ? ownUs
    : manual[0]
      ? msToUs(Number(manual[0].atMs))
      : ledUs;
  const delayUs = firstUs < ledUs ? ledUs : 0;
  const shiftMs = (ownUs + delayUs) / 1000;
  const [first, ...rest] = fits.map(({ scenario: { shiftMs: _, ...one } }, index) => ({
    scenario: shiftMs === 0 ? one : { ...one, shiftMs },
    algorithm: algorithms[index]!,
  })) as [ComparedCluster, ...ComparedCluster[]];
  // An unchanged run keeps each command's place among simultaneous events.
  const { untilMs, ...endless } = recorded;
  const isUnchanged = setup === undefined && delayUs === 0;
  const own = isUnchanged
    ? { scenario: endless, leftOut: 0 }
    : addManualCommands(first, run, manual, delayUs);
  // Reopening also ends the autosave, so that later faults stay out of a saved scenario.
  if (!isUnchanged || manual.length > 0 || untilMs !== undefined || run.savedAs)
    run.open(own.scenario, algorithm);
  const copies = rest.map((other) =>
    addManualCommands(
      { ...other, scenario: retargetFaultsToClusterLeader(other, first) },
      run,
      manual,
      delayUs,
    ),
  );
  const together = new CombinedSession([
    run,
    ...copies.map((copy, index) => createSession(copy.scenario, rest[index]!.algorithm)),
  ]);
  together.seekUs(playhead.us + delayUs);
  const leftOut = [...fits, own, ...copies].reduce((sum, one) => sum + one.leftOut, 0);
  return { ok: true, value: { together, ledUs, leftOut } };
}
