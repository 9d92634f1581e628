/** Chooses the rule that explains an event: a plain rule if one is true of the run, or else the pseudocode. */
import type {
  DecisionOutcome,
  PlainRule,
  PseudocodeRule,
  RuleCondition,
  Step,
} from '../../../engine/protocol';
import { findPlainRules } from '../../../lessons/plainRules';
import type { RunView } from '../../../session/types';
import { getVariantName } from './decisions';

export interface NumberedRule extends PlainRule {
  /** Null for the default, "Rule". */
  readonly label: string | null;
  readonly number: number;
}

interface TestedRule extends PseudocodeRule {
  readonly conditions: readonly RuleCondition[];
}

export type RuleExplanation =
  | { readonly plain: NumberedRule }
  | { readonly pseudocode: readonly TestedRule[] };

/** Returns the IDs of the rules that a step applied, in order and without duplicates. */
export const listAppliedRuleIds = ({ effects }: Step): readonly string[] => [
  ...new Set(effects.flatMap((effect) => (effect.do === 'rule' ? effect.id : []))),
];

/** Lists the plain rules of the run's variant and of the options that are on in one of `paramSets`. */
export function listPlainRules(
  run: RunView,
  paramSets: readonly object[],
): readonly NumberedRule[] {
  const numbered: NumberedRule[] = [];
  for (const set of Object.values(findPlainRules(run.scenario.algorithm)?.sets ?? {})) {
    if (set.variants?.includes(getVariantName(run)) === false) continue;
    if (!paramSets.some((params) => set.isOn?.(params) ?? true)) continue;
    const label = set.label ?? null;
    const first = numbered.filter((rule) => rule.label === label).length + 1;
    numbered.push(...set.rules.map((rule, at) => ({ ...rule, label, number: first + at })));
  }
  return numbered;
}

/** Lists the pseudocode, without the rules of options that are off in all of `paramSets`. */
export function listPseudocode(
  run: RunView,
  paramSets: readonly object[],
): readonly PseudocodeRule[] {
  const unused = (findPlainRules(run.scenario.algorithm)?.options ?? []).flatMap((option) =>
    paramSets.some((params) => option.isOn(params)) ? [] : option.ids,
  );
  return run.algorithm.rules.filter(({ id }) => !unused.includes(id));
}

/** Lists the pseudocode rules of a plain rule that the run's bug has replaced. */
const listBuggyIds = (
  { algorithm }: RunView,
  { ids, leadsTo = [] }: PlainRule,
): readonly string[] => [...ids, ...leadsTo].filter((id) => algorithm.bug?.rules.includes(id));

export const isPlainRuleChanged = (run: RunView, rule: PlainRule, params: object): boolean =>
  rule.isChanged?.(params) === true || listBuggyIds(run, rule).length > 0;

/** Returns the applied rule that wrote the event's caption, or else the last one. */
function findMainRuleId({ algorithm }: RunView, step: Step): string | undefined {
  const applied = listAppliedRuleIds(step);
  return applied.findLast((id) => algorithm.presentation.sentences[id]?.(step)) ?? applied.at(-1);
}

/** Explains why a step applied the rule `id`. Null if the step applied no rule. */
export function explainRule(
  run: RunView,
  step: Step,
  id = findMainRuleId(run, step),
): RuleExplanation | null {
  if (id === undefined) return null;
  const applied = listAppliedRuleIds(step);
  const plainRules = listPlainRules(run, [step.params]);
  const plain =
    plainRules.find(
      ({ ids, leadsTo }) => leadsTo?.includes(id) && ids.some((own) => applied.includes(own)),
    ) ?? plainRules.find(({ ids }) => ids.includes(id));
  const isBuggy = applied.some((one) => run.algorithm.bug?.rules.includes(one));
  if (plain && !isBuggy && !isPlainRuleChanged(run, plain, step.params)) return { plain };
  // A bug that removes a check shows in a rule that was not applied.
  const shown = new Set([...(plain ? listBuggyIds(run, plain) : []), ...applied]);
  const pseudocode = [...shown].flatMap((one) =>
    run.algorithm.rules
      .filter((rule) => rule.id === one && (rule.belongsTo?.(step) ?? true))
      .map((rule) => ({ ...rule, conditions: run.algorithm.guards?.[one]?.(step) ?? [] })),
  );
  return pseudocode.length === 0 ? null : { pseudocode };
}

/** Explains the answer to a question of Quiz me, which can take two rules: adopting a term, and refusing a vote. */
export function explainOutcome(
  run: RunView,
  step: Step,
  { rules, explainedBy }: DecisionOutcome,
): readonly RuleExplanation[] {
  const decisive = explainedBy ?? listAppliedRuleIds(step).find((id) => rules.includes(id));
  const [first, main] = [explainRule(run, step, decisive), explainRule(run, step)];
  if (first === null) return [];
  const isAnother =
    main !== null && 'plain' in first && 'plain' in main && main.plain.text !== first.plain.text;
  return isAnother ? [first, main] : [first];
}
