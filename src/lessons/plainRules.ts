/** Finds the algorithms' plain rules by their path. */
import type { PlainRules } from '../engine/protocol';
import { findModuleByFolderId } from '../lib/findGlobbedModule';

const getFiles = () =>
  import.meta.glob<{ readonly plainRules: PlainRules }>('../algorithms/*/plainRules.ts', {
    eager: true,
  });

export const findPlainRules = (algorithm: string): PlainRules | undefined =>
  findModuleByFolderId(getFiles(), algorithm)?.plainRules;

/** `name` is an algorithm and one of its sets, such as `raft/election`. */
export function getPlainRuleTexts(name: string): readonly string[] {
  const [algorithm = '', set = ''] = name.split('/');
  const rules = findPlainRules(algorithm)?.sets[set]?.rules;
  if (rules === undefined) throw new Error(`There are no plain rules named ${name}`);
  return rules.map(({ text }) => text);
}
