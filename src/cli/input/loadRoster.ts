/** Reads the file that `--roster` names, and reports on stderr what was read. */
import type { Roster } from '../../grading/rosters/roster';
import { openRosterFile } from '../../grading/rosters/rosterFile';
import { MAX_ANSWERS_FILE_BYTES } from '../../lessons/limits';
import {
  createInvalidInputError,
  createUsageError,
  formatValidationProblem,
} from '../exitCodesAndErrors';
import { readInputBytes } from './loadInput';
import type { CliArgs } from '../options/optionParsing';
import type { CliIo } from '../stdioAndFileAccess';
import { formatCountWithNoun } from '../output/terminalFormatting';

/** Returns null if there is no `--roster`. */
export async function loadRoster(options: CliArgs['options'], io: CliIo): Promise<Roster | null> {
  const { roster: path, 'id-column': idColumn } = options;
  if (path === undefined && idColumn !== undefined)
    throw createUsageError('--id-column needs --roster.');
  if (path === undefined) return null;
  const roster = await openRosterFile(
    await readInputBytes(path, MAX_ANSWERS_FILE_BYTES + 1, io),
    idColumn,
  );
  if (!roster.ok) throw createInvalidInputError(path, roster.problems);
  const { students, idSource } = roster.value;
  const ids = students.length === 1 ? 'the ID' : 'IDs';
  io.log(
    `${path}: ${formatCountWithNoun(students.length, 'student')}, with ${ids} from ${idSource}.`,
  );
  for (const note of roster.notes ?? []) io.log(`Note: ${path}: ${formatValidationProblem(note)}`);
  return roster.value;
}
