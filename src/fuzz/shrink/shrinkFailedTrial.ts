/** Shrinks a failed trial of the swarm fuzzer. */
import type { Algorithm, Command } from '../../engine/protocol';
import type { Property } from '../../properties/types';
import type { Scenario } from '../../scenario/types';
import type { FuzzTrial } from '../generateTrial';
import { runFuzzTrial } from '../runTrial';
import type { FuzzTrialOutcome } from '../runTrial';
import { createScenarioLink } from '../search/counterexampleLink';
import { ERROR_PROPERTY } from '../search/judgedRun';
import { RECOVERY_PROPERTY } from '../search/recoveryCheck';
import { confirmViolation } from '../search/searchGoal';
import type { Counterexample, SearchTarget } from '../search/types';
import { minimizeList } from './deltaDebugging';
import { cutAtViolation } from './reductions';
import { measureScenario, shrinkCounterexample } from './shrinkCounterexample';

type Shrunk = Pick<Counterexample, 'property' | 'before' | 'after' | 'scenario'>;

export interface ShrunkTrial extends Shrunk {
  readonly link: string | null;
}

function getFailedProperty({ verdict, broken }: FuzzTrialOutcome): string {
  if (verdict === 'crash') return ERROR_PROPERTY;
  return (broken.find((one) => one.verdict === 'bug') ?? broken[0] ?? RECOVERY_PROPERTY).id;
}

/** Returns null if a plain replay does not show the failure as a bug. */
function shrinkPlainFailure(target: SearchTarget, outcome: FuzzTrialOutcome): Shrunk | null {
  const property = getFailedProperty(outcome);
  const breach = outcome.broken.find(({ id }) => id === property)?.breach;
  const whole = target.scenario;
  const scenario = breach ? cutAtViolation(whole, { atMs: breach.us / 1000 }) : whole;
  const violation = confirmViolation(target, scenario, property);
  if (violation === null || violation.verdict === 'lesson') return null;
  const { v, algorithm, nodes, params, workload } = whole;
  const variant = params?.['variant'];
  const defaults: Scenario = {
    v,
    algorithm,
    nodes,
    ...(variant !== undefined && { params: { variant } }),
    ...(workload && { workload: { kind: workload.kind } }),
  };
  const shrunk = shrinkCounterexample(target, scenario, violation, defaults);
  const before = measureScenario(whole, violation.event + 1);
  return { property, before, after: shrunk.after, scenario: shrunk.scenario };
}

/**
 * Removes faults only. The recovery phase stays as it is, because a correct algorithm would fail
 * without it too.
 */
function shrinkFaultPhase(
  { algorithm, properties }: SearchTarget,
  trial: FuzzTrial,
  outcome: FuzzTrialOutcome,
): Shrunk {
  const property = getFailedProperty(outcome);
  const { commands = [] } = trial.scenario;
  const isFault = ({ atMs }: Command): boolean =>
    Math.round(Number(atMs) * 1000) < trial.faultsEndUs;
  let smallest = { scenario: trial.scenario, events: outcome.events };
  minimizeList(commands.filter(isFault), (faults) => {
    const kept = commands.filter((one) => !isFault(one) || faults.includes(one));
    const scenario = { ...trial.scenario, commands: kept };
    const next = runFuzzTrial({ ...trial, scenario }, algorithm, properties);
    const isSame = next.verdict === outcome.verdict && getFailedProperty(next) === property;
    if (isSame) smallest = { scenario, events: next.events };
    return isSame;
  });
  return {
    property,
    before: measureScenario(trial.scenario, outcome.events),
    after: measureScenario(smallest.scenario, smallest.events),
    scenario: smallest.scenario,
  };
}

/** Returns null unless the trial violates a property, fails to recover, or throws. */
export function shrinkFailedTrial(
  trial: FuzzTrial,
  algorithm: Algorithm,
  properties: readonly Property[],
): ShrunkTrial | null {
  const outcome = runFuzzTrial(trial, algorithm, properties);
  if (!['safety', 'liveness', 'crash'].includes(outcome.verdict)) return null;
  const target = { scenario: trial.scenario, algorithm, properties };
  const shrunk = shrinkPlainFailure(target, outcome) ?? shrinkFaultPhase(target, trial, outcome);
  return { ...shrunk, link: createScenarioLink(shrunk.scenario, algorithm) };
}
