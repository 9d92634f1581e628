/**
 * An algorithm's rules in plain words, which it lists in `plainRules.ts`. Steps, lessons, labs and
 * Quiz me all show these texts. `P` is the type of the resolved parameters.
 */

export interface PlainRule<P = object> {
  /** It starts with its trigger in `**bold**`. */
  readonly text: string;
  /** The IDs of the pseudocode rules that it describes. */
  readonly ids: readonly string[];
  /** Rules that other triggers share, so that it describes them only in an event that also applied one of `ids`. */
  readonly leadsTo?: readonly string[];
  /** True if the parameters make the text false. The pseudocode is shown instead. */
  isChanged?(params: P): boolean;
}

export interface PlainRuleSet<P = object> {
  /** Replaces "Rule" before the number. The sets that share a label are numbered together. */
  readonly label?: string;
  /** Defaults to all variants. */
  readonly variants?: readonly string[];
  isOn?(params: P): boolean;
  readonly rules: readonly PlainRule<P>[];
}

export interface PlainRules<P = object> {
  /** A built-in lesson shows a set with `"rules": "<algorithm>/<name>"`. That set comes first, so its numbers are the lesson's. */
  readonly sets: { readonly [name: string]: PlainRuleSet<P> };
  /** The pseudocode rules that cannot apply while an option is off. */
  readonly options?: readonly { readonly ids: readonly string[]; isOn(params: P): boolean }[];
}
