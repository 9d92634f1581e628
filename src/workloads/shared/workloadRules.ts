/** Adapts a workload's rule table so that it can be merged with the rules of any algorithm. */
import type { Presentation, RuleConditionTable, Step } from '../../engine/protocol';
import {
  buildRuleConditionEvaluators,
  buildPseudocode,
  buildCaptionFunctions,
  buildCaptionTexts,
} from '../../sdk/ruleTable';
import type { CommonCaptionValuesGetter, RuleTable } from '../../sdk/ruleTable';

/**
 * An algorithm may use the same rule ID as a workload (Ring and payments both have PD1). On a candidate, only
 * the IDs that start with `app:` belong to the workload.
 */
function isWorkloadRule(id: string, { node, world }: Step): boolean {
  return node !== null && world.node(node).candidate === id.startsWith('app:');
}

/**
 * Builds a workload's pseudocode, conditions, captions and texts. Text keys start with the
 * workload's ID.
 */
export function buildWorkloadRules(
  workload: string,
  table: RuleTable,
  common?: CommonCaptionValuesGetter,
) {
  // i18next would read the colon as a namespace separator.
  const toKey = (key: string): string => `${workload}.${key.replace('app:', '')}`;
  const guards: RuleConditionTable = Object.fromEntries(
    Object.entries(buildRuleConditionEvaluators(table)).map(([id, explain]) => [
      id,
      (step: Step) => (isWorkloadRule(id, step) ? explain(step) : null),
    ]),
  );
  const sentences: Presentation['sentences'] = Object.fromEntries(
    Object.entries(buildCaptionFunctions(table, common)).map(([id, getCaption]) => [
      id,
      (step: Step) => {
        const phrase = isWorkloadRule(id, step) ? getCaption(step) : null;
        return phrase && { ...phrase, key: toKey(phrase.key) };
      },
    ]),
  );
  const ruleTexts = Object.fromEntries(
    Object.entries(buildCaptionTexts(table)).map(([key, text]) => [toKey(key), text]),
  );
  return { rules: buildPseudocode(table), guards, sentences, ruleTexts };
}
