/**
 * Defines "What if?" switches. A switch is a mutant that users can watch, so it changes the rule
 * table along with the handlers: the pseudocode, its conditions and the captions stay true.
 */
import { applyAlgorithmVariant } from '../../engine/algorithmVariants';
import type {
  Algorithm,
  Bug,
  BugDescription,
  Context,
  NodeDecoration,
  Presentation,
  Texts,
} from '../../engine/protocol';
import { changeSpecialCase } from '../../sdk/changeSpecialCase';
import {
  buildActions,
  buildCaptionFunctions,
  buildCaptionTexts,
  buildPseudocode,
  buildRuleConditionEvaluators,
} from '../../sdk/ruleTable';
import type {
  CommonCaptionValuesGetter,
  RuleDefinition,
  RuleTable,
  TypedRuleTable,
} from '../../sdk/ruleTable';
import { overrideHandlerContext, withMutatedLayer } from './mutationHelpers';
import type { LayerMutation } from './mutationHelpers';

interface BugDefinition<S, P> extends Omit<BugDescription, 'rules' | 'variants'> {
  /** The change to the candidates' handlers. The mutant tests use it too. */
  readonly mutate: LayerMutation;
  /**
   * Changes to the rule table, by rule ID. A change with `lines` replaces the rule's pseudocode.
   * The variants of a `row` are added to the correct rule's, with their own actions. A new `caption` drops the rule's `reason`.
   */
  readonly changes: { readonly [rule: string]: Partial<RuleDefinition<S, P>> };
  /** Replacements for the algorithm's texts that the bug makes untrue. */
  readonly texts?: { readonly [key: string]: string };
  /** Returns replacements for the visuals that the bug makes untrue. */
  readonly present?: (correct: Presentation) => Partial<Presentation>;
}

/** Notes for the steps that explain a violation, with their texts. */
export interface BugAnnotations {
  readonly texts: { readonly [key: string]: string };
  readonly createAnnotator: NonNullable<Presentation['createStepAnnotator']>;
}

/** The rule table of the protocol that the bugs change. */
interface BugTarget<S, P> {
  readonly table: TypedRuleTable<S, P>;
  readonly getCaptionValues?: CommonCaptionValuesGetter;
  readonly annotations?: BugAnnotations;
  /** The variants that use this table. Omitted if all do. */
  readonly variants?: readonly string[];
}

export interface MutantBug extends Bug {
  readonly mutate: LayerMutation;
}

/** Names a caption variant that had to be reworded, for steps in which the bug makes no difference. */
const UNAFFECTED_CASE = '.unaffected';

/** A caption that is only reworded shows the bug only if its rule is among the changed `rules`. */
function listBugCaptionKeys(
  correct: RuleTable,
  buggy: RuleTable,
  rules: readonly string[],
): readonly string[] {
  const correctTexts = buildCaptionTexts(correct);
  const unchanged = new Set(Object.values(correctTexts));
  return Object.entries(buildCaptionTexts(buggy))
    .filter(([key]) => key.startsWith('say.'))
    .filter(([key, text]) => !unchanged.has(text) && !key.endsWith(UNAFFECTED_CASE))
    .filter(([key]) => !(key in correctTexts) || rules.includes(key.split('.')[1] ?? ''))
    .map(([key]) => key);
}

/** Returns a function that defines a bug in the protocol with this rule table. */
export function createBugFactory<S, P>(target: BugTarget<S, P>) {
  const { table, getCaptionValues, annotations, variants } = target;
  return ({ mutate, changes, texts, present, ...facts }: BugDefinition<S, P>): MutantBug => {
    const changed = { ...table };
    const ids = Object.keys(table).filter((id) => Object.hasOwn(changes, id));
    for (const id of ids) changed[id] = { ...(table[id] as RuleDefinition<S, P>), ...changes[id] };
    const buggyTable: RuleTable = changed;
    const isStale = (key: string): boolean =>
      key.startsWith('reason.') && changes[key.split('.')[1]!]?.caption !== undefined;
    const omitStale = (all: Texts): Texts =>
      Object.fromEntries(Object.entries(all).filter(([key]) => !isStale(key)));
    const changedRows = Object.keys(buildCaptionTexts(changes as RuleTable)).filter((key) =>
      key.startsWith('row.'),
    );
    const description: BugDescription = {
      ...facts,
      rules: ids.filter((id) => changes[id]?.lines !== undefined),
      ...(variants && { variants }),
    };

    const mutateVariant = (algorithm: Algorithm) => {
      const { rules, presentation } = algorithm;
      const replacements = buildPseudocode(buggyTable).filter(({ id }) =>
        description.rules.includes(id),
      );
      return {
        kinds: withMutatedLayer(algorithm, mutate).kinds,
        rules: rules.map((rule) => {
          const replacement = replacements.find(({ id }) => id === rule.id);
          return replacement ? { ...replacement, correctLines: rule.lines } : rule;
        }),
        presentation: {
          ...presentation,
          sentences: {
            ...presentation.sentences,
            ...buildCaptionFunctions(buggyTable, getCaptionValues),
          },
          actions: {
            ...presentation.actions,
            ...buildActions(table),
            ...Object.fromEntries(changedRows.map((key) => [key, key])),
            ...buildActions(changes as RuleTable),
          },
          texts: {
            en: {
              ...omitStale({ ...presentation.texts.en, ...buildCaptionTexts(buggyTable) }),
              ...buildCaptionTexts(changes as RuleTable),
              ...annotations?.texts,
              ...texts,
            },
          },
          ...(annotations && { createStepAnnotator: annotations.createAnnotator }),
          ...present?.(presentation),
        },
      };
    };

    const inject = (algorithm: Algorithm): Algorithm => {
      const overrides = { ...algorithm.variants };
      for (const name of variants ?? algorithm.variantNames) {
        if (!Object.hasOwn(overrides, name)) continue;
        const variant = applyAlgorithmVariant(algorithm, name);
        overrides[name] = { ...overrides[name], ...mutateVariant(variant) };
      }
      // The default variant may lack the handlers that another variant's bug changes.
      const isInBase =
        variants?.some(
          (name) => name === algorithm.variantNames[0] || !Object.hasOwn(overrides, name),
        ) ?? true;
      return {
        ...algorithm,
        ...(isInBase && mutateVariant(algorithm)),
        ...changeSpecialCase(algorithm, mutateVariant),
        ...(algorithm.variants && { variants: overrides }),
        guards: { ...algorithm.guards, ...buildRuleConditionEvaluators(buggyTable) },
        bug: {
          ...description,
          captionKeys: listBugCaptionKeys(table, buggyTable, description.rules),
        },
      };
    };
    return { ...description, mutate, inject };
  };
}

type Decision = (holds: boolean, values: Parameters<Context['when']>[2]) => boolean;

/**
 * Returns a context in which the named rules are decided differently. A replacement gets what the
 * correct handler found, records on `ctx` what it really tests, and returns the outcome.
 */
export function overrideConditions<C extends Context>(
  ctx: C,
  method: 'when' | 'given',
  decisions: { readonly [rule: string]: Decision },
): C {
  const decide: Context['when'] = (id, holds, values) =>
    decisions[id]?.(holds, values) ?? ctx[method](id, holds, values);
  return overrideHandlerContext<Context>(ctx, { [method]: decide }) as C;
}

/** Returns a decision that applies a rule without testing its condition. */
export function applyUnconditionally(ctx: Context, rule: string): Decision {
  return (_holds, values) => {
    ctx.rule(rule, values);
    return true;
  };
}

/** Returns visuals that do not list the named variables as stored on disk. */
export function withVolatileVariables(
  { variables }: Presentation,
  names: readonly string[],
): Pick<Presentation, 'variables'> {
  return {
    variables: (state) =>
      variables(state).map((one) => (names.includes(one.name) ? { ...one, durable: false } : one)),
  };
}

/** Returns visuals whose ring of votes marks the quorum size that the bug uses. */
export function withQuorumMark(
  { decorations }: Presentation,
  getQuorumSize: (ring: Extract<NodeDecoration, { kind: 'voters' }>) => number,
): Pick<Presentation, 'decorations'> {
  return {
    decorations: (state, world, node) =>
      decorations(state, world, node).map((mark) =>
        mark.kind === 'voters' ? { ...mark, notch: getQuorumSize(mark) } : mark,
      ),
  };
}
