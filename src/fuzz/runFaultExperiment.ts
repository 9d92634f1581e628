/**
 * Runs fault experiments (`TEACH` rows in reports). The expected effect must appear in at least a
 * fifth of the runs with the fault, and in none without it.
 */
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import type { Algorithm } from '../engine/protocol';
import type { Property } from '../properties/types';
import { buildRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import type { FaultExperiment, CoverageReportRow, CoverageVerdict } from './coverage/types';
import { PropertyCheckedRun } from './propertyCheckedRun';

/** The effect must appear in at least one faulty run in this many. */
const MIN_EFFECT_ONE_IN = 5;

const files = import.meta.glob<{ readonly faultExperiments: readonly FaultExperiment[] }>(
  '../{algorithms,workloads}/*/fuzz/faultExperiments.ts',
  {
    eager: true,
  },
);

/** `id` is the ID of an algorithm or a workload. */
export function getFaultExperiments(id: string): readonly FaultExperiment[] {
  return findModuleByFolderId(files, id)?.faultExperiments ?? [];
}

/** Runs a scenario to its end while checking the given properties. */
export function runToEndCheckingProperties(
  scenario: Scenario,
  algorithm: Algorithm,
  properties: readonly Property[],
): PropertyCheckedRun {
  const run = new PropertyCheckedRun(buildRunSpec(scenario, algorithm), properties);
  while (run.kernel.step());
  return run;
}

/** The results of the faulty runs or of the control runs, over all seeds. */
interface SideResult {
  readonly seen: readonly string[];
  /**
   * Descriptions of the unexpected failures, such as `R4 with seed 7`. They include bugs, lack of
   * progress and violations of properties that must always hold.
   */
  readonly broken: readonly string[];
}

function runSide(
  experiment: FaultExperiment,
  isFaulty: boolean,
  seeds: number,
  algorithm: Algorithm,
  properties: readonly Property[],
): SideResult {
  const checked = properties.filter(({ id }) => experiment.properties.includes(id));
  const seen: string[] = [];
  const broken: string[] = [];
  for (let number = 1; number <= seeds; number++) {
    const seed = String(number);
    const run = runToEndCheckingProperties(experiment.scenario(seed, isFaulty), algorithm, checked);
    if (experiment.showsEffect(run)) seen.push(seed);
    for (const { id, verdict } of run.findings(run.kernel.us)) {
      const isBug = verdict === 'bug' || verdict === 'stalled';
      const isKept = verdict === 'holds' || !experiment.mustHold.includes(id);
      if (isBug || !isKept) broken.push(`${id} with seed ${seed}`);
    }
  }
  return { seen, broken };
}

function evaluateSides(
  faulty: SideResult,
  control: SideResult,
  seeds: number,
): readonly [CoverageVerdict, string] {
  const broken = [...faulty.broken, ...control.broken];
  if (broken.length > 0)
    return ['leaks', `Unexpected violations: ${broken.slice(0, 5).join(', ')}.`];
  if (control.seen.length > 0) {
    return [
      'leaks',
      `The effect also occurred without the fault (seeds: ${control.seen.slice(0, 5).join(', ')}).`,
    ];
  }
  if (faulty.seen.length * MIN_EFFECT_ONE_IN >= seeds) return ['ok', ''];
  return [
    'weak',
    `The fault had the expected effect in only ${faulty.seen.length} of ${seeds} runs.`,
  ];
}

/** Runs `seeds` seeds with the fault and the same seeds without it. */
export function runFaultExperiment(
  experiment: FaultExperiment,
  seeds: number,
  algorithm: Algorithm,
  properties: readonly Property[],
): CoverageReportRow {
  const faulty = runSide(experiment, true, seeds, algorithm, properties);
  const control = runSide(experiment, false, seeds, algorithm, properties);
  const [verdict, why] = evaluateSides(faulty, control, seeds);
  const { id, what, fault } = experiment;
  const counts = { with: faulty.seen.length, without: control.seen.length, seeds };
  return { id, kind: 'TEACH', what, fault, ...counts, verdict, why };
}
