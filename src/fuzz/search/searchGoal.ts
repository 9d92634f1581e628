/** Decides which violations count in a search, and which of them it prefers. */
import { getPropertyCategory } from '../../properties/propertyCategory';
import { switchBugOff } from '../../scenario/bugSettings';
import type { Scenario } from '../../scenario/types';
import { validateScenario } from '../../scenario/validation/validateScenario';
import { cutAtViolation } from '../shrink/reductions';
import { ERROR_PROPERTY, replayScenario } from './judgedRun';
import type { RunChecks } from './judgedRun';
import type { PlayedRun } from './playPlan';
import { RECOVERY_PROPERTY } from './recoveryCheck';
import { ANY_PROPERTY } from './searchOptions';
import type { ConfirmedFinding, FoundViolation, SearchTarget } from './types';

/** Lower ranks are preferred. */
export const RANKS = { visibleBug: 0, internalBug: 1, expected: 2 } as const;

/** Returns the checks that can report a violation of `property`, which may be `any`. */
export function selectChecks({ properties }: SearchTarget, property: string): RunChecks {
  if (property === ANY_PROPERTY) return { properties, recovery: true };
  return {
    properties: properties.filter(({ id }) => id === property),
    recovery: property === RECOVERY_PROPERTY.id,
  };
}

/** Returns the violation's rank in a search for `wanted`, or null if it does not count. */
export function rankViolation(
  { properties, bug }: SearchTarget,
  wanted: string,
  { property: id, verdict }: FoundViolation,
): number | null {
  const isExpected = verdict === 'lesson';
  // With an injected bug, an expected violation would show nothing about the bug.
  if (isExpected && bug !== undefined) return null;
  if (wanted !== ANY_PROPERTY) {
    if (id !== wanted) return null;
    return isExpected ? RANKS.expected : RANKS.visibleBug;
  }
  if (id === ERROR_PROPERTY) return RANKS.visibleBug;
  const property = properties.find((one) => one.id === id);
  if (property === undefined) return RANKS.internalBug;
  const category = getPropertyCategory(property);
  // No algorithm makes progress or keeps to its message counts during faults, so such violations do not count.
  if (isExpected) return category === 'safety' && !property.isInternal ? RANKS.expected : null;
  const isVisible = !property.isInternal && (category === 'safety' || category === 'liveness');
  return isVisible ? RANKS.visibleBug : RANKS.internalBug;
}

/**
 * True if the scenario forces a timeout after the start, acts on single messages or invokes an
 * action. That alone breaks the assumptions of many properties, so an expected violation could not
 * be attributed to a fault.
 */
export function hasManualScheduling({ commands = [], initial }: Scenario): boolean {
  return commands.some(
    (command) =>
      'message' in command ||
      command.do === 'act' ||
      (command.do === 'timeout' && (command.atMs !== 0 || initial?.leader !== undefined)),
  );
}

/** True if the algorithm without the injected bug has no bug in this run, and keeps `property`. */
function passesWithoutBug(target: SearchTarget, scenario: Scenario, property: string): boolean {
  if (target.bug === undefined) return true;
  const checks = selectChecks(target, ANY_PROPERTY);
  const correct = replayScenario(switchBugOff(scenario), target.bug.correct, checks);
  return correct
    .listViolations()
    .every((one) => one.verdict === 'lesson' && one.property !== property);
}

/** Replays the scenario, and returns its violation if it is a counterexample for this property. */
export function confirmViolation(
  target: SearchTarget,
  scenario: Scenario,
  property: string,
): FoundViolation | null {
  const replay = replayScenario(scenario, target.algorithm, selectChecks(target, property));
  const found = replay.listViolations().find((one) => one.property === property);
  if (found === undefined) return null;
  if (found.verdict === 'lesson' && hasManualScheduling(scenario)) return null;
  return passesWithoutBug(target, scenario, property) ? found : null;
}

/** Returns the run's best violation with a rank below `belowRank`, confirmed by a replay. */
export function findInRun(
  target: SearchTarget,
  wanted: string,
  { scenario, judged }: PlayedRun,
  belowRank: number,
): ConfirmedFinding | null {
  let best: ConfirmedFinding | null = null;
  for (const seen of judged.listViolations()) {
    const limit: number = best?.rank ?? belowRank;
    // Faults after a bug can make it look expected, so the run is judged again without them.
    const cut = cutAtViolation(scenario, seen);
    const isConditional = target.properties.some(
      ({ id, kind }) => id === seen.property && kind !== 'MUST',
    );
    const mayBeBug = isConditional && cut.commands?.length !== scenario.commands?.length;
    const hoped = rankViolation(target, wanted, mayBeBug ? { ...seen, verdict: 'bug' } : seen);
    if (hoped === null || hoped >= limit) continue;
    for (const candidate of seen.verdict === 'lesson' ? [cut] : [cut, scenario]) {
      const violation = confirmViolation(target, candidate, seen.property);
      const rank = violation && rankViolation(target, wanted, violation);
      if (violation === null || rank === null || rank >= limit) continue;
      // The algorithm or the timing mode may not accept every command or starting state.
      if (!validateScenario(candidate, target.algorithm, 'link').ok) continue;
      best = { rank, scenario: candidate, violation };
      break;
    }
  }
  return best;
}
