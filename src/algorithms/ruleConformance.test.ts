/**
 * Conformance tests for rules: every documented rule is applied in some run, and its conditions all
 * hold exactly when it is applied.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { RuleCondition, RuleConditionTable, Step } from '../engine/protocol';
import { isRequiredToHaveAllDocsAndTests } from './testing/completeAlgorithms';
import type { VariantUnderTest } from './testing/conformanceRuns';
import {
  runScenariosCoveringAllRules,
  allAlgorithmVariants,
  runToCompletion,
  createFaultyRunSpec,
} from './testing/conformanceRuns';

/** Pairs of a rule ID and the function that evaluates its conditions. */
type GuardEntries = readonly (readonly [string, RuleConditionTable[string]])[];

interface Tally {
  steps: number;
  /** The IDs of the rules that were applied at least once. */
  readonly held: Set<string>;
  readonly failed: Set<string>;
}

/**
 * Checks a condition written as one comparison (`its term <= currentTerm`) against its displayed
 * values (`2 = 2`).
 */
function isConsistentWithValues({ text, value, holds }: RuleCondition): boolean {
  const signs = [...text.matchAll(/ (<=|>=|<|=|>) /g)].map(([, sign]) => sign ?? '');
  const found = /^-?\d+ ([<=>]) -?\d+$/.exec(value)?.[1];
  if (signs.length !== 1 || found === undefined) return true;
  return (signs[0] ?? '').includes(found) === holds;
}

/** Throws unless each rule's conditions agree with whether the step applied it. */
function assertGuardsMatchStep(guards: GuardEntries, step: Step, tally: Tally): void {
  const applied = new Set<string>();
  for (const effect of step.effects) if (effect.do === 'rule') applied.add(effect.id);
  for (const [id, evaluate] of guards) {
    const found = evaluate(step);
    const applies = found !== null && found.every(({ holds }) => holds);
    if (applies !== applied.has(id)) {
      const { number, kind } = step.event;
      const where = `event ${number} (${kind} ${step.message?.type ?? ''}) at ${step.node}`;
      const details = JSON.stringify(found);
      throw new Error(`${id} was ${applied.has(id) ? '' : 'not '}applied in ${where}: ${details}`);
    }
    for (const guard of found ?? []) {
      const { text, value } = guard;
      const isWritten = text !== '' && !/undefined|NaN|object/.test(`${text} ${value}`);
      if (!isWritten || !isConsistentWithValues(guard))
        throw new Error(`${id} says "${text}", "${value}"`);
    }
    if (found !== null) (applied.has(id) ? tally.held : tally.failed).add(id);
  }
  tally.steps += 1;
}

/** The results of the runs that exercise every rule. */
interface RuleCoverage {
  readonly applied: ReadonlySet<string>;
  readonly tally: Tally;
  /**
   * The error from the first step in which a rule's displayed conditions disagreed with what
   * happened. Null if there was no such step.
   */
  readonly wrong: Error | null;
}

function measureRuleCoverage(variant: VariantUnderTest): RuleCoverage {
  const applied = new Set<string>();
  const guards: GuardEntries = Object.entries(variant.guards);
  const tally: Tally = { steps: 0, held: new Set(), failed: new Set() };
  let wrong: Error | null = null;
  runScenariosCoveringAllRules(variant, (step) => {
    for (const effect of step.effects) if (effect.do === 'rule') applied.add(effect.id);
    if (wrong !== null) return;
    try {
      assertGuardsMatchStep(guards, step, tally);
    } catch (error) {
      wrong = error as Error;
    }
  });
  return { applied, tally, wrong };
}

describe.each(allAlgorithmVariants.map((variant) => [variant.name, variant] as const))(
  '%s',
  (_, variant) => {
    const { whole: baseAlgorithm, algorithm, guards } = variant;
    let coverage: RuleCoverage | null = null;
    const getCoverage = (): RuleCoverage => (coverage ??= measureRuleCoverage(variant));

    it('applies every documented rule in some run, and no undocumented rule', () => {
      const { applied } = getCoverage();
      const written = algorithm.rules.map((rule) => rule.id);
      expect(new Set(written).size).toBe(written.length);
      for (const id of applied)
        expect(written, `rule ${id} is applied but not documented`).toContain(id);
      for (const id of written) expect([...applied], `rule ${id} is never applied`).toContain(id);
    });

    it('has conditions for every rule, which all hold exactly when the rule is applied', () => {
      // Include the rules of every variant that defines its own.
      const all = [baseAlgorithm, algorithm, ...Object.values(baseAlgorithm.variants ?? {})];
      const ids = new Set(all.flatMap(({ rules = [] }) => rules.map(({ id }) => id)));
      expect(Object.keys(guards).sort()).toEqual([...ids].sort());
      const { tally, wrong } = getCoverage();
      if (wrong !== null) throw wrong;
      const asked = Object.entries(guards);
      const see = (step: Step): void => assertGuardsMatchStep(asked, step, tally);
      const slow = { disk: { loUs: 0, hiUs: 4000 } };
      for (const seed of ['g1', 'g2', 'g3'])
        runToCompletion(createFaultyRunSpec(variant, 5, seed, slow), see);
      runToCompletion(createFaultyRunSpec(variant, 1, 'g1', slow), see);
      expect(tally.steps).toBeGreaterThan(isRequiredToHaveAllDocsAndTests(algorithm.id) ? 1500 : 0);
      for (const { id } of algorithm.rules)
        expect([...tally.held], `${id} never holds`).toContain(id);
      if (!isRequiredToHaveAllDocsAndTests(algorithm.id)) return;
      // Conditions that are always true explain nothing, so require that many rules also had a false
      // condition at some point.
      expect(tally.failed.size).toBeGreaterThan(tally.held.size / 3);
    });
  },
);
