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
 * True if this rule ID belongs to the workload rather than to the election algorithm. Both may use
 * the same ID, such as PD1, so workload rules on candidate nodes have the prefix `app:`.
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
  // Remove `app:` from the translation key, because i18next treats a colon as a namespace
  // separator.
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
