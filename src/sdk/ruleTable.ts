/**
 * The rules of an algorithm as one table by id: heading, source, conditions, pseudocode and sentence stand
 * together. Handlers decide a rule and note upon what (`ctx.when`, `ctx.given`, `ctx.rule`); from the table and
 * from what was noted come the pseudocode, the conditions with their values, the sentences and their texts.
 */
/* oxlint-disable conclave/no-restricted-syntax -- the order of the rules is that of their telling; it decides no run */
import type {
  AnyMessage,
  Face,
  Guard,
  Guards,
  Json,
  Phrase,
  Reason,
  RuleText,
  Step,
  Values,
} from '../engine/protocol';
import { shown } from './conditions';

/** A step in which a rule was applied, for what only the step knows. */
export interface Told<S, P> {
  readonly step: Step;
  readonly before: S;
  readonly after: S;
  readonly params: P;
  /** The message that was handled; empty where none was. */
  readonly message: Omit<AnyMessage, 'type'>;
  /** What the handler noted. */
  readonly values: Values;
}

/** Several sentences: the value named by `by` chooses, `other` is said where it fits none. */
export interface Sentences {
  readonly by: string;
  readonly [value: string]: string;
}

/**
 * The text of a condition, or a function that formats both its text and the values that the handler recorded.
 * A rule that uses a function gives its pseudocode in `lines`.
 */
export type Condition = string | ((values: Values, step: Step) => Omit<Guard, 'holds'>);

/** One rule. `S`: the state of the part that applies it; `P`: the parameters as handlers read them. */
export interface Rule<S = object, P = object> {
  /** Heading under which it stands: a handler. */
  readonly group: string;
  /** Paper and section. */
  readonly source: string;
  /**
   * Its conditions in the order in which the handler notes them. One that is written as a comparison
   * (`its term < currentTerm`) compares the first half of the numbers of its note with the second.
   */
  readonly if?: Condition | readonly Condition[];
  /**
   * Replaces `if` for a rule that several handlers reach through different conditions. Each condition is looked up
   * by the name of the first value recorded with it. A boolean there only names the condition and is not shown.
   */
  readonly ifNamed?: { readonly [name: string]: Condition };
  /**
   * Makes this rule the else branch of rule `of`. It inherits that rule's conditions, with the last one negated
   * and worded as `if`, so the handler tests each condition only once.
   */
  readonly else?: { readonly of: string; readonly if: Condition };
  /** What it does. With conditions they are put before it; several lines then stand below them. */
  readonly do?: string | readonly string[];
  /** The whole pseudocode, where conditions and deeds do not make it up. */
  readonly lines?: readonly string[];
  /** Of several rules of a step the one with more news is told; of equals the last. Left out: 0. */
  readonly news?: number;
  /**
   * What is said of a step that applied it. A value in braces was noted, here or earlier in the step, or comes
   * from `tell`. Of several sentences none may fit: then another rule is told.
   */
  readonly say?: string | Sentences;
  /** What the handler cannot note: the state after the step, what a hand did, values in other words. */
  readonly tell?: { bivariant(told: Told<S, P>): Values }['bivariant'];
}

/** What a table is checked against where it is written (`satisfies`), so that its ids stay known. */
export type Rules<S, P> = { readonly [id: string]: Rule<S, P> };
export type RuleTable = Rules<never, never>;

const listed = <T extends Condition>(items: T | readonly T[] = []): readonly T[] =>
  typeof items === 'object' ? items : [items];

// --------------------------------------------------------------------------------- pseudocode

function linesOf({ if: conditions, do: deeds = [], lines }: Rule): readonly string[] {
  if (lines !== undefined) return lines;
  if (conditions === undefined) return listed(deeds);
  const head = `if ${listed(conditions).join(' and ')}:`;
  if (typeof deeds === 'string') return [`${head} ${deeds}`];
  return [head, ...deeds.map((line) => `  ${line}`)];
}

/** The numbered pseudocode. */
export function pseudocodeOf(table: RuleTable): readonly RuleText[] {
  return Object.entries(table).map(([id, rule]) => {
    const { source, group } = rule;
    return { id, source, group, lines: linesOf(rule as Rule) };
  });
}

// --------------------------------------------------------------------------------- conditions

/**
 * What a step decided of a rule: of several tries the one in which it was applied, else the last. Null: it
 * never came to the rule, or nobody asked for reasons.
 */
function decided({ reasons = [] }: Step, id: string): readonly Reason[] | null {
  let last: Reason[] | null = null;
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

/** How two numbers, or two rows of them, stand to each other. */
function relation(a: readonly number[], b: readonly number[]): string {
  const place = a.findIndex((one, at) => one !== b[at]);
  if (place < 0) return '=';
  return (a[place] ?? 0) < (b[place] ?? 0) ? '<' : '>';
}

const isNumbers = (values: readonly Json[]): values is readonly number[] =>
  values.length > 0 && values.length % 2 === 0 && values.every((one) => typeof one === 'number');

/** How a noted value is written; an algorithm may have numbers that say little as they are. */
type Write = (value: Json | undefined) => string;

const row = (values: readonly number[], write: Write): string =>
  values.length === 1 ? write(values[0]) : `(${values.map(write).join(', ')})`;

/** The values of a condition: how two numbers stand where it compares them, else what it found. */
function found(text: string, values: Values, write: Write): string {
  const all = Object.entries(values);
  const found = Object.values(values);
  if (COMPARISON.test(text) && isNumbers(found)) {
    const numbers: readonly number[] = found;
    const [a, b] = [numbers.slice(0, numbers.length / 2), numbers.slice(numbers.length / 2)];
    return `${row(a, write)} ${relation(a, b)} ${row(b, write)}`;
  }
  if (all.length === 1) return write(found[0]);
  return all.map(([name, value]) => `${name} ${write(value)}`).join(', ');
}

/** Why each rule was applied or not, as its handler decided it. */
export function guardsOf(table: RuleTable, write: Write = shown): Guards {
  const toGuard = (condition: Condition, { holds, values }: Reason, step: Step): Guard =>
    typeof condition === 'string'
      ? { text: condition, value: found(condition, values, write), holds }
      : { ...condition(values, step), holds };

  const toNamedGuard = (named: NonNullable<Rule['ifNamed']>, reason: Reason, step: Step): Guard => {
    const [name = '', value] = Object.entries(reason.values)[0] ?? [];
    const condition = named[name] ?? '';
    return typeof condition === 'string' && typeof value === 'boolean'
      ? { text: condition, value: '', holds: reason.holds }
      : toGuard(condition, reason, step);
  };

  const inherit = (branch: NonNullable<Rule['else']>, step: Step): readonly Guard[] => {
    const guards = explain(branch.of, step) ?? [];
    const last = decided(step, branch.of)?.at(-1);
    if (last?.as !== 'when') return guards;
    return [...guards.slice(0, -1), toGuard(branch.if, { ...last, holds: !last.holds }, step)];
  };

  const explain = (id: string, step: Step): readonly Guard[] | null => {
    const rule = table[id];
    const inherited = rule?.else === undefined ? [] : inherit(rule.else, step);
    const reasons = decided(step, id);
    if (reasons === null) return inherited.every(({ holds }) => holds) ? null : inherited;
    const conditions = listed(rule?.if);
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

// ---------------------------------------------------------------------------------- sentences

/** All its sentences by their keys. */
export function textsOf(table: RuleTable): { readonly [key: string]: string } {
  const texts: { [key: string]: string } = {};
  for (const [id, { say }] of Object.entries(table)) {
    if (typeof say === 'string') texts[`say.${id}`] = say;
    else if (say !== undefined) {
      const { by: _, ...sentences } = say;
      for (const [name, text] of Object.entries(sentences)) texts[`say.${id}.${name}`] = text;
    }
  }
  return texts;
}

/** The key of the sentence that a value chooses; one that counts has its plural forms in place of one. */
function keyOf(id: string, say: string | Sentences, values: Values): string | null {
  if (typeof say === 'string') return `say.${id}`;
  const chosen = String(values[say.by]);
  const isThere = Object.hasOwn(say, chosen) || Object.hasOwn(say, `${chosen}_other`);
  if (isThere) return `say.${id}.${chosen}`;
  return say['other'] === undefined ? null : `say.${id}.other`;
}

function spoken(values: Values): NonNullable<Phrase['values']> {
  const isWord = (value: Json): value is string | number =>
    typeof value === 'string' || typeof value === 'number';
  return Object.fromEntries(
    Object.entries(values).filter((one): one is [string, string | number] => isWord(one[1])),
  );
}

/** What every sentence of an algorithm may name, beside the node and who sent the message. */
export type Common = { bivariant(told: Told<never, never>): Values }['bivariant'];

/** The sentence of one rule in a step that applied it; null: none fits, or nobody has told the reasons. */
function sentenceOf(table: RuleTable, id: string, step: Step, common?: Common): Phrase | null {
  const rule = table[id] as Rule | undefined;
  const { node, before, after, message, params, reasons = [] } = step;
  const last = decided(step, id)?.at(-1);
  if (rule?.say === undefined || node === null || after === null || last === undefined) return null;
  const known = reasons.slice(0, reasons.indexOf(last) + 1).map(({ values }) => values);
  const noted = Object.assign({}, ...known) as Values;
  const told = {
    step,
    before: before ?? after,
    after,
    params,
    message: message ?? {},
    values: noted,
  };
  const from = step.from ?? '';
  const values = { node, from, ...common?.(told as never), ...noted, ...rule.tell?.(told) };
  const key = keyOf(id, rule.say, values);
  return key === null ? null : { key, values: spoken(values) };
}

/** The one rule of a step that is told, and its sentence. */
function telling(
  table: RuleTable,
  step: Step,
  common?: Common,
): { readonly id: string; readonly phrase: Phrase } | null {
  const news = (id: string): number => table[id]?.news ?? 0;
  const applied = step.effects.flatMap((effect) => (effect.do === 'rule' ? [effect.id] : []));
  const ranked = applied.reverse().sort((a, b) => news(b) - news(a));
  for (const id of ranked) {
    const phrase = sentenceOf(table, id, step, common);
    if (phrase !== null) return { id, phrase };
  }
  return null;
}

/** What is said of a step: by one of its rules, and by the others nothing. */
export function sentencesOf(table: RuleTable, common?: Common): Face['sentences'] {
  const say = (id: string) => (step: Step) => {
    const told = telling(table, step, common);
    return told?.id === id ? told.phrase : null;
  };
  return Object.fromEntries(Object.keys(table).map((id) => [id, say(id)]));
}
