/** Finds programs that equal a built-in example or each other. A flag is a reason to look, and changes no mark. */
import { groupBy } from '../../lib/collections/groupBy';
import { PROGRAM_LANGUAGES, findLanguage } from '../../lib/programs/programLanguage';
import { EXAMPLES_BY_LANGUAGE } from '../../programs/examples';
import { getProgramStructure } from '../../programs/programStructure';
import { MAX_PROGRAM_CODE_POINTS } from '../../scenario/limits';
import { findStarter } from '../../assignments/assignmentLanguages';
import type { Assignment } from '../../assignments/types';

export interface NamedProgram {
  readonly name: string;
  readonly file: string;
  readonly program: string;
}

const MAX_NAMED_OTHERS = 5;

/** Returns a sentence for each flagged program, by its name. */
export function flagEqualPrograms(
  assignment: Assignment,
  programs: readonly NamedProgram[],
): ReadonlyMap<string, string> {
  // The members of a group share one submission.
  const distinct = [...new Map(programs.map((one) => [one.name, one])).values()];
  const parsable = distinct.filter(({ program }) => program.length <= MAX_PROGRAM_CODE_POINTS);
  const groups = new Map(
    groupBy(parsable, ({ program, file }) =>
      getProgramStructure(program, findLanguage(program, file)),
    ),
  );
  const examples = new Map<string, string>();
  for (const language of PROGRAM_LANGUAGES) {
    const { template, ...solutions } = EXAMPLES_BY_LANGUAGE[language];
    for (const [id, source] of Object.entries(solutions))
      examples.set(getProgramStructure(source, language), id);
    // Students who wrote nothing have not copied from each other.
    for (const given of ['', findStarter(assignment, language) ?? template])
      groups.delete(getProgramStructure(given, language));
  }
  const flags = new Map<string, string>();
  for (const [structure, group] of groups) {
    const example = examples.get(structure);
    if (example === undefined && group.length === 1) continue;
    for (const { name } of group) {
      const others = group.map((one) => one.name).filter((one) => one !== name);
      const more = others.length - MAX_NAMED_OTHERS;
      const match =
        example === undefined
          ? others.slice(0, MAX_NAMED_OTHERS).join(', ') + (more > 0 ? ` and ${more} more` : '')
          : `the built-in example "${example}"`;
      flags.set(name, `Apart from names, comments and layout, the program equals ${match}.`);
    }
  }
  return flags;
}
