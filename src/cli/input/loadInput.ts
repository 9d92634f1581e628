/**
 * Loads the input of a subcommand from a file, a library ID, stdin (`-`) or a share link. A file
 * may also contain a share link within other text.
 */
import type { LoadedLesson } from '../../lessons/index';
import { readLessonLink, readLessonText, loadLessonCatalog } from '../../lessons/index';
import { requireAuthorsFile } from '../../lessons/studentsCopy';
import { looksLikeLessonLink } from '../../lessons/lessonLinkEncoding';
import {
  findScenarioLibraryEntry,
  loadScenarioLibrary,
} from '../../scenario/library/scenarioLibrary';
import { findClosestWord } from '../../scenario/validation/fuzzyMatch';
import type { LoadedScenario } from '../../scenario/loadScenario';
import type { Result } from '../../scenario/types';
import { decodeTextFile } from '../../scenario/parsing/decodeTextFile';
import { MAX_SCENARIO_FILE_BYTES } from '../../scenario/limits';
import {
  loadScenarioLink,
  loadScenarioText,
  looksLikeScenarioLink,
} from '../../scenario/loadScenario';
import { findVersionWarning } from '../../scenario/versions/versionWarning';
import { decodeProgramFile } from '../../assignments/decodeProgramFile';
import { ProgramError } from '../../lib/programs/programError';
import { PROGRAM_EXTENSION, findLanguage } from '../../lib/programs/programLanguage';
import { PROGRAM_EXAMPLES } from '../../programs/examples';
import { PROGRAM_ALGORITHM_ID } from '../../scenario/programPolicy';
import { applyTopologyOption } from '../options/applyTopologyOption';
import { loadProgramScenario } from './loadProgramScenario';
import type { CliArgs } from '../options/optionParsing';
import type { CliIo } from '../stdioAndFileAccess';
import { getProgramName } from '../programName';
import {
  EXIT_CODES,
  CliError,
  formatValidationProblem,
  createInvalidInputError,
  createUsageError,
} from '../exitCodesAndErrors';

/** Returns the name that messages use for a source. */
function getSourceLabel(source: string): string {
  if (looksLikeScenarioLink(source) || looksLikeLessonLink(source)) return 'The link';
  return source === '-' ? 'The input on stdin' : source;
}

/** There is no file with this name, so the name may be a library ID. */
class MissingFileError extends CliError {}

function toReadError(source: string, error: unknown): CliError {
  const code: unknown = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'ENOENT' || code === 'ENOTDIR')
    return new MissingFileError(EXIT_CODES.usage, [`File not found: ${source}`]);
  if (code === 'EISDIR')
    return new MissingFileError(EXIT_CODES.usage, [`${source} is a directory, not a file.`]);
  if (code === 'EACCES' || code === 'EPERM')
    return createUsageError(`Cannot read ${source}: permission denied.`);
  return createUsageError(
    `Cannot read ${source}: ${error instanceof Error ? error.message : String(error)}.`,
  );
}

/** Reads at most `bytesMax` bytes from a file or stdin. An unreadable file is a usage error. */
export async function readInputBytes(
  source: string,
  bytesMax: number,
  io: CliIo,
): Promise<Uint8Array> {
  try {
    return await io.read(source, bytesMax);
  } catch (error) {
    throw toReadError(source, error);
  }
}

/**
 * Reads a JSON file that the CLI wrote earlier. The encoding is not validated, because invalid text
 * fails JSON parsing anyway.
 */
export async function readInputText(source: string, bytesMax: number, io: CliIo): Promise<string> {
  return new TextDecoder().decode(await readInputBytes(source, bytesMax, io));
}

/**
 * Reads and decodes a file or stdin. Reads one byte past the limit, so that the parser can reject
 * oversized input.
 */
export async function readValidatedInputText(
  source: string,
  io: CliIo,
  bytesMax: number = MAX_SCENARIO_FILE_BYTES,
  decode = decodeTextFile,
): Promise<string> {
  const bytes = await readInputBytes(source, bytesMax + 1, io);
  // An oversized file may be truncated inside a character. Return spaces, so that it is reported as
  // too large rather than as corrupt.
  if (bytes.length > bytesMax) return ' '.repeat(bytes.length);
  const text = decode(bytes);
  if (text.ok) return text.value;
  throw createInvalidInputError(getSourceLabel(source), text.problems);
}

/** Reads a text file, or returns null if it does not exist. */
export async function readFileIfExists(source: string, io: CliIo): Promise<string | null> {
  try {
    return await readValidatedInputText(source, io);
  } catch (error) {
    if (error instanceof MissingFileError) return null;
    throw error;
  }
}

/**
 * Finds the built-in ID closest to the input. The input may be just one half of an ID such as
 * `raft/split-vote`.
 */
function findSimilarId(source: string, ids: readonly string[]): string | null {
  const typed = source.toLowerCase().replace(/\.json$/, '');
  const byName = ids.find((id) => id.endsWith(`/${typed}`));
  return byName ?? findClosestWord(typed, ids) ?? ids.find((id) => id.startsWith(source)) ?? null;
}

/** The error for a name that is neither a file nor one of the library's IDs. */
export function createInputNotFoundError(
  source: string,
  kind: string,
  items: readonly { readonly id: string }[],
): CliError {
  const similar = findSimilarId(
    source,
    items.map(({ id }) => id),
  );
  return new CliError(EXIT_CODES.usage, [
    `No file or built-in ${kind} is named '${source}'.${similar === null ? '' : ` Did you mean '${similar}'?`}`,
    `Run '${getProgramName()} list --format text' to see the library IDs.`,
  ]);
}

/** Reads a program file, or an example such as `custom/bully`. Returns null if `source` names neither. */
export async function readProgramSource(source: string, io: CliIo): Promise<string | null> {
  if (looksLikeScenarioLink(source)) return null;
  if (PROGRAM_EXTENSION.test(source))
    return readValidatedInputText(source, io, MAX_SCENARIO_FILE_BYTES, decodeProgramFile);
  const example = Object.entries(PROGRAM_EXAMPLES).find(
    ([name]) => source === `${PROGRAM_ALGORITHM_ID}/${name}`,
  );
  return example?.[1] ?? null;
}

async function load(source: string, io: CliIo, nodes?: string): Promise<Result<LoadedScenario>> {
  const program = await readProgramSource(source, io);
  if (program !== null) return loadProgramScenario(program, findLanguage(program, source), nodes);
  if (nodes !== undefined)
    io.log(
      `Note: --nodes applies only to programs. ${getSourceLabel(source)} keeps its own nodes.`,
    );
  if (looksLikeScenarioLink(source)) return loadScenarioLink(source);
  const text = await readFileIfExists(source, io);
  if (text !== null) return loadScenarioText(text);
  const entry = await findScenarioLibraryEntry(source);
  if (entry === null)
    throw createInputNotFoundError(source, 'scenario', await loadScenarioLibrary());
  const loaded = entry.load();
  return loaded.ok ? { ok: true, value: { ...loaded.value, made: null } } : loaded;
}

async function loadLesson(source: string, io: CliIo): Promise<Result<LoadedLesson>> {
  const text = looksLikeLessonLink(source) ? source : await readFileIfExists(source, io);
  if (text !== null) return looksLikeLessonLink(text) ? readLessonLink(text) : readLessonText(text);
  const lessons = await loadLessonCatalog();
  const entry = lessons.find(({ id }) => id === source);
  if (entry === undefined) throw createInputNotFoundError(source, 'lesson', lessons);
  return { ok: true, value: await entry.load() };
}

/** Loads a lesson and prints its notes to stderr. Throws `CliError` if it cannot be loaded. */
export async function loadLessonInput(
  source: string,
  io: CliIo,
  { needsAnswers = true } = {},
): Promise<LoadedLesson> {
  const read = await loadLesson(source, io);
  const loaded = needsAnswers ? requireAuthorsFile(read) : read;
  if (!loaded.ok)
    throw createInvalidInputError(
      source === '-' ? 'The lesson on stdin' : getSourceLabel(source),
      loaded.problems,
    );
  for (const note of loaded.notes ?? []) io.log(`Note: ${formatValidationProblem(note)}`);
  return loaded.value;
}

/** Loads a scenario and prints its notes to stderr. Throws `CliError` if it cannot be loaded. */
export async function loadScenarioInput(
  source: string,
  io: CliIo,
  { nodes, topology }: CliArgs['options'] = {},
): Promise<LoadedScenario> {
  const given = await load(source, io, nodes);
  const loaded =
    given.ok && topology !== undefined ? applyTopologyOption(given.value, topology) : given;
  const programError = loaded.ok ? undefined : loaded.problems[0]?.programError;
  if (programError !== undefined) throw new ProgramError(programError);
  if (!loaded.ok) throw createInvalidInputError(getSourceLabel(source), loaded.problems);
  const warning = findVersionWarning(loaded.value);
  if (warning !== null)
    io.log(`Warning: ${getSourceLabel(source)}: ${formatValidationProblem(warning)}`);
  for (const note of loaded.notes ?? []) io.log(`Note: ${formatValidationProblem(note)}`);
  if (loaded.value.scenario.comments !== undefined)
    await (await import('./warnAboutComments')).warnAboutComments(loaded.value, io);
  const others = loaded.value.beside?.map(({ algorithm }) => algorithm.id) ?? [];
  if (others.length > 0) {
    const all = [loaded.value.algorithm.id, ...others].join(' and ');
    io.log(`Note: The link compares ${all}. Only the first scenario is used.`);
  }
  return loaded.value;
}
