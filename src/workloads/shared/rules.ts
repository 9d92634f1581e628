/** Adapts a workload's rule table so that it can be merged with the rules of any algorithm. */
import type { Face, Guards, Step } from '../../engine/protocol';
import { guardsOf, pseudocodeOf, sentencesOf, textsOf } from '../../sdk/ruleTable';
import type { Common, RuleTable } from '../../sdk/ruleTable';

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
export function describeRules(workload: string, table: RuleTable, common?: Common) {
  // i18next would read the colon as a namespace separator.
  const toKey = (key: string): string => `${workload}.${key.replace('app:', '')}`;
  const guards: Guards = Object.fromEntries(
    Object.entries(guardsOf(table)).map(([id, explain]) => [
      id,
      (step: Step) => (isWorkloadRule(id, step) ? explain(step) : null),
    ]),
  );
  const sentences: Face['sentences'] = Object.fromEntries(
    Object.entries(sentencesOf(table, common)).map(([id, say]) => [
      id,
      (step: Step) => {
        const phrase = isWorkloadRule(id, step) ? say(step) : null;
        return phrase && { ...phrase, key: toKey(phrase.key) };
      },
    ]),
  );
  const ruleTexts = Object.fromEntries(
    Object.entries(textsOf(table)).map(([key, text]) => [toKey(key), text]),
  );
  return { rules: pseudocodeOf(table), guards, sentences, ruleTexts };
}
