/**
 * Defines an algorithm's rules in one table by ID, keeping each heading, source, conditions,
 * pseudocode and caption together. Handlers decide which rules apply and record why (`ctx.when`,
 * `ctx.given`, `ctx.rule`). The displayed pseudocode, condition values and captions are derived
 * from the table and those records.
 */
/* oxlint-disable conclave/no-restricted-syntax -- the order of the rules is that of their telling; it decides no run */
import type {
  AnyMessage,
  Presentation,
  RuleCondition as Guard,
  RuleConditionTable,
  RuleImportance,
  Json,
  TranslatablePhrase,
  RuleConditionResult,
  PseudocodeRule,
  Step,
  RuleConditionValues,
  Unlisted,
} from '../engine/protocol';
import { mapValues } from '../lib/collections/mapValues';
import { formatPseudocodeValue } from './ruleConditionHelpers';

/** The step in which a rule was applied, passed to functions that compute caption values. */
export interface RuleCaptionContext<S, P> {
  readonly step: Step;
  readonly before: S;
  readonly after: S;
  readonly params: P;
  /** The fields of the message that the step handled, or an empty object if it handled none. */
  readonly message: Omit<AnyMessage, 'type'>;
  /** The values that the handler recorded when it evaluated this rule's conditions. */
  readonly values: RuleConditionValues;
}

/**
 * Several captions for one rule. `by` names the recorded value that selects the caption, and the
 * caption `other` is the fallback.
 */
export interface CaptionVariants {
  readonly by: string;
  readonly [value: string]: string;
}

/**
 * One condition of a pseudocode rule: either its text, or a function that formats its text and
 * recorded values. A rule that uses a function must give its full pseudocode in `lines`.
 */
export type RuleCondition =
  | string
  | ((values: RuleConditionValues, step: Step) => Omit<Guard, 'holds'>);

/** One value, or one for each of the caption's variants, with `other` for the rest. */
type ByVariant<T extends string> = T | { readonly [variant: string]: T };

/** One rule. `S` is the state of the layer that applies it, and `P` is the resolved parameters. */
export interface RuleDefinition<S = object, P = object> {
  /**
   * The heading under which the rule is listed in the pseudocode, usually the name of a handler.
   */
  readonly group: string;
  /** Citation for the rule: the paper and its section. */
  readonly source: string;
  /**
   * The rule's conditions, in the order in which the handler records them. For a comparison such as
   * `its term < currentTerm`, the first half of the recorded numbers is shown on the left and the
   * second half on the right.
   */
  readonly if?: RuleCondition | readonly RuleCondition[];
  /**
   * Conditions by name, used instead of `if` when several handlers reach the rule through different
   * conditions. The name of the first recorded value selects the condition. If that value is a
   * boolean, it is not displayed.
   */
  readonly ifNamed?: { readonly [name: string]: RuleCondition };
  /**
   * Makes this rule the else branch of the rule named in `of`, so that the handler tests each
   * condition only once. This rule inherits the other rule's conditions with the last one negated,
   * and `if` is the text of the negated condition.
   */
  readonly else?: { readonly of: string; readonly if: RuleCondition };
  /**
   * The rule's action as pseudocode. It follows the conditions on the same line, or is indented
   * below them if it is an array.
   */
  readonly do?: string | readonly string[];
  /**
   * The rule's complete pseudocode. Use it if the pseudocode cannot be built from the `if` and `do`
   * fields.
   */
  readonly lines?: readonly string[];
  /**
   * If a step applies several rules, the one with the highest priority provides the caption, and
   * the last one wins a tie. Defaults to 0.
   */
  readonly priority?: number;
  /**
   * The caption shown for a step that applied this rule. Its placeholders are filled from values
   * recorded in the step or returned by `getValues`. If it has variants and none matches, another
   * rule's caption is shown.
   */
  readonly caption?: string | CaptionVariants;
  /**
   * What the node does, in a few words, for its row in Steps: `vote[s|] for {{peers}}`. It takes the
   * caption's placeholders, and `peers`: the senders of the messages that the node handled in this
   * way. `[one|many]` depends on the number of nodes. `<ID {{id}}|IDs>` is a detail, and its summary
   * for events that differ in it or, if it begins with "a" or "an", that one node repeats.
   */
  readonly row?: ByVariant<string>;
  /**
   * Neighboring events share a step if they have the same action. By default, each `row` is an action of its own.
   * `acceptValue(v)` also tells them apart by the value `v`. Comments are attached to steps, so events that shared an action must keep sharing one.
   * An action that begins with `follow`, `yield` or `resign` tells a round's summary that the row already says so.
   */
  readonly action?: ByVariant<string>;
  /**
   * Why the nodes do it, or with what result, in the notation of `row`: `whose log is longer`. The
   * caption of a merged step and of a round is the row and then the reason, which replaces the
   * words after a colon in the row. An empty text leaves a variant without a reason.
   */
  readonly reason?: ByVariant<string>;
  /** Whether presentations and playback wait at the rule's steps, and whether a round tells them. */
  readonly importance?: ByVariant<RuleImportance>;
  /** Which of the rule's steps get no row in Steps, because they only relay or repeat another. */
  readonly unlisted?: ByVariant<Unlisted>;
  /**
   * Computes caption values that the handler cannot record, such as the state after the step, a
   * manual action or a reformatted value.
   */
  readonly getValues?: {
    bivariant(context: RuleCaptionContext<S, P>): RuleConditionValues;
  }['bivariant'];
}

/** Use with `satisfies` to check a table while keeping its literal rule IDs. */
export type TypedRuleTable<S, P> = { readonly [id: string]: RuleDefinition<S, P> };
export type RuleTable = TypedRuleTable<never, never>;

const toArray = <T extends RuleCondition>(items: T | readonly T[] = []): readonly T[] =>
  typeof items === 'object' ? items : [items];

function buildPseudocodeLines({
  if: conditions,
  do: actions = [],
  lines,
}: RuleDefinition): readonly string[] {
  if (lines !== undefined) return lines;
  if (conditions === undefined) return toArray(actions);
  const head = `if ${toArray(conditions).join(' and ')}:`;
  if (typeof actions === 'string') return [`${head} ${actions}`];
  return [head, ...actions.map((line) => `  ${line}`)];
}

/** Builds the pseudocode of every rule, in table order. */
export function buildPseudocode(table: RuleTable): readonly PseudocodeRule[] {
  return Object.entries(table).map(([id, rule]) => {
    const { source, group } = rule;
    return { id, source, group, lines: buildPseudocodeLines(rule as RuleDefinition) };
  });
}

/**
 * Returns the condition results that a step recorded for a rule. If the rule was evaluated several
 * times, uses the evaluation that applied it, or else the last one. Null if nothing was recorded.
 */
function findRuleReasons(
  { reasons = [] }: Step,
  id: string,
): readonly RuleConditionResult[] | null {
  let last: RuleConditionResult[] | null = null;
  let isOver = true;
  for (const reason of reasons) {
    if (reason.rule !== id) continue;
    if (last === null || isOver) last = [];
    last.push(reason);
    isOver = reason.as !== 'given' || !reason.holds;
    if (reason.as !== 'given' && reason.holds) return last;
  }
  return last;
}

const COMPARISON = / (?:<|<=|=|>=|>) /;

/** Compares two lists of numbers lexicographically. */
function getRelationSymbol(a: readonly number[], b: readonly number[]): string {
  const place = a.findIndex((one, at) => one !== b[at]);
  if (place < 0) return '=';
  return (a[place] ?? 0) < (b[place] ?? 0) ? '<' : '>';
}

const isEvenNumberList = (values: readonly Json[]): values is readonly number[] =>
  values.length > 0 && values.length % 2 === 0 && values.every((one) => typeof one === 'number');

/**
 * Formats a recorded value. An algorithm can supply its own for numbers that are unreadable in raw
 * form.
 */
export type ValueFormatter = (value: Json | undefined) => string;

const formatTuple = (values: readonly number[], format: ValueFormatter): string =>
  values.length === 1 ? format(values[0]) : `(${values.map(format).join(', ')})`;

/**
 * Formats a condition's recorded values: as a relation if the condition is a comparison, otherwise
 * as a list.
 */
function found(text: string, values: RuleConditionValues, format: ValueFormatter): string {
  const all = Object.entries(values);
  const found = Object.values(values);
  if (COMPARISON.test(text) && isEvenNumberList(found)) {
    const numbers: readonly number[] = found;
    const [a, b] = [numbers.slice(0, numbers.length / 2), numbers.slice(numbers.length / 2)];
    return `${formatTuple(a, format)} ${getRelationSymbol(a, b)} ${formatTuple(b, format)}`;
  }
  if (all.length === 1) return format(found[0]);
  return all.map(([name, value]) => `${name} ${format(value)}`).join(', ');
}

/**
 * Builds, for each rule, a function that explains why the rule was or was not applied in a step.
 */
export function buildRuleConditionEvaluators(
  table: RuleTable,
  format: ValueFormatter = formatPseudocodeValue,
): RuleConditionTable {
  const toGuard = (
    condition: RuleCondition,
    { holds, values }: RuleConditionResult,
    step: Step,
  ): Guard =>
    typeof condition === 'string'
      ? { text: condition, value: found(condition, values, format), holds }
      : { ...condition(values, step), holds };

  const toNamedGuard = (
    named: NonNullable<RuleDefinition['ifNamed']>,
    reason: RuleConditionResult,
    step: Step,
  ): Guard => {
    const [name = '', value] = Object.entries(reason.values)[0] ?? [];
    const condition = named[name] ?? '';
    return typeof condition === 'string' && typeof value === 'boolean'
      ? { text: condition, value: '', holds: reason.holds }
      : toGuard(condition, reason, step);
  };

  const inherit = (branch: NonNullable<RuleDefinition['else']>, step: Step): readonly Guard[] => {
    const guards = explain(branch.of, step) ?? [];
    const last = findRuleReasons(step, branch.of)?.at(-1);
    if (last?.as !== 'when') return guards;
    return [...guards.slice(0, -1), toGuard(branch.if, { ...last, holds: !last.holds }, step)];
  };

  const explain = (id: string, step: Step): readonly Guard[] | null => {
    const rule = table[id];
    const inherited = rule?.else === undefined ? [] : inherit(rule.else, step);
    const reasons = findRuleReasons(step, id);
    if (reasons === null) return inherited.every(({ holds }) => holds) ? null : inherited;
    const conditions = toArray(rule?.if);
    const own = reasons
      .filter(({ as }) => as !== 'rule')
      .map((reason, place) =>
        rule?.ifNamed
          ? toNamedGuard(rule.ifNamed, reason, step)
          : toGuard(conditions[place] ?? '', reason, step),
      );
    return [...inherited, ...own];
  };

  return Object.fromEntries(
    Object.keys(table).map((id) => [id, (step: Step) => explain(id, step)]),
  );
}

/** Lists one field of every rule under the keys `prefix.RULE` and `prefix.RULE.variant`. */
function listByVariant<T extends string>(
  table: RuleTable,
  prefix: string,
  read: (rule: RuleTable[string]) => ByVariant<T> | undefined,
): { [key: string]: T } {
  const byKey: { [key: string]: T } = {};
  for (const [id, rule] of Object.entries(table)) {
    const field = read(rule) ?? {};
    for (const [name, value] of Object.entries<T>(
      typeof field === 'string' ? { other: field as T } : field,
    ))
      byKey[name === 'other' ? `${prefix}.${id}` : `${prefix}.${id}.${name}`] = value;
  }
  return byKey;
}

export const buildImportances = (table: RuleTable): Presentation['importances'] =>
  listByVariant(table, 'say', ({ importance }) => importance);

/** A single action applies to all of its rule's rows. */
export const buildActions = (table: RuleTable): Presentation['actions'] =>
  listByVariant(table, 'row', ({ action, row }) =>
    typeof action === 'string' && typeof row === 'object' ? mapValues(row, () => action) : action,
  );

export const buildUnlisted = (table: RuleTable): Presentation['unlisted'] =>
  listByVariant(table, 'say', ({ unlisted }) => unlisted);

/** Returns all the rules' templates by translation key. */
export function buildCaptionTexts(table: RuleTable): { readonly [key: string]: string } {
  const texts = {
    ...listByVariant(table, 'row', ({ row }) => row),
    ...listByVariant(table, 'reason', ({ reason }) => reason),
  };
  for (const [id, { caption }] of Object.entries(table)) {
    if (typeof caption === 'string') texts[`say.${id}`] = caption;
    else if (caption !== undefined) {
      const { by: _, ...sentences } = caption;
      for (const [name, text] of Object.entries(sentences)) texts[`say.${id}.${name}`] = text;
    }
  }
  return texts;
}

/**
 * Returns the translation key of the caption that matches the recorded values. A caption that
 * includes a count is stored under plural forms of that key.
 */
function selectCaptionKey(
  id: string,
  caption: string | CaptionVariants,
  values: RuleConditionValues,
): string | null {
  if (typeof caption === 'string') return `say.${id}`;
  const chosen = String(values[caption.by]);
  const isThere = Object.hasOwn(caption, chosen) || Object.hasOwn(caption, `${chosen}_other`);
  if (isThere) return `say.${id}.${chosen}`;
  return caption['other'] === undefined ? null : `say.${id}.other`;
}

function pickPlaceholderValues(
  values: RuleConditionValues,
): NonNullable<TranslatablePhrase['values']> {
  const isPrintable = (value: Json): value is string | number =>
    typeof value === 'string' || typeof value === 'number';
  return Object.fromEntries(
    Object.entries(values).filter((one): one is [string, string | number] => isPrintable(one[1])),
  );
}

/** Computes values that every caption of an algorithm may use, in addition to `node` and `from`. */
export type CommonCaptionValuesGetter = {
  bivariant(context: RuleCaptionContext<never, never>): RuleConditionValues;
}['bivariant'];

/**
 * Builds one rule's caption for a step. Returns null if none of the rule's captions matches, or if
 * the step did not record its conditions.
 */
function buildRuleCaption(
  table: RuleTable,
  id: string,
  step: Step,
  common?: CommonCaptionValuesGetter,
): TranslatablePhrase | null {
  const rule = table[id] as RuleDefinition | undefined;
  const { node, before, after, message, params, reasons = [] } = step;
  const last = findRuleReasons(step, id)?.at(-1);
  if (rule?.caption === undefined || node === null || after === null || last === undefined)
    return null;
  const known = reasons.slice(0, reasons.indexOf(last) + 1).map(({ values }) => values);
  const recorded = Object.assign({}, ...known) as RuleConditionValues;
  const context = {
    step,
    before: before ?? after,
    after,
    params,
    message: message ?? {},
    values: recorded,
  };
  const from = step.from ?? '';
  const values = {
    node,
    from,
    ...common?.(context as never),
    ...recorded,
    ...rule.getValues?.(context),
  };
  const key = selectCaptionKey(id, rule.caption, values);
  return key === null ? null : { key, values: pickPlaceholderValues(values) };
}

/** Selects the one applied rule that provides the step's caption. */
function selectStepCaption(
  table: RuleTable,
  step: Step,
  common?: CommonCaptionValuesGetter,
): { readonly id: string; readonly phrase: TranslatablePhrase } | null {
  const getPriority = (id: string): number => table[id]?.priority ?? 0;
  const applied = step.effects.flatMap((effect) => (effect.do === 'rule' ? [effect.id] : []));
  const ranked = applied.reverse().sort((a, b) => getPriority(b) - getPriority(a));
  for (const id of ranked) {
    const phrase = buildRuleCaption(table, id, step, common);
    if (phrase !== null) return { id, phrase };
  }
  return null;
}

/** Builds a caption function for each rule. For any step, at most one of them returns a caption. */
export function buildCaptionFunctions(
  table: RuleTable,
  common?: CommonCaptionValuesGetter,
): Presentation['sentences'] {
  const caption = (id: string) => (step: Step) => {
    const context = selectStepCaption(table, step, common);
    return context?.id === id ? context.phrase : null;
  };
  return Object.fromEntries(Object.keys(table).map((id) => [id, caption(id)]));
}
