/**
 * Loads the input of a subcommand from a file, a library ID, stdin (`-`) or a share link. A file
 * may also contain a share link within other text.
 */
import type { LoadedLesson } from '../lessons/index';
import { readLessonLink, readLessonText, shelf } from '../lessons/index';
import { looksLikeLessonLink } from '../lessons/link';
import { findEntry, library } from '../scenario/library';
import { nearest } from '../scenario/nearest';
import type { Loaded } from '../scenario/load';
import type { Result } from '../scenario/types';
import { textIn } from '../scenario/bytes';
import { FILE_BYTES_MAX } from '../scenario/limits';
import { loadLink, loadText, looksLikeLink } from '../scenario/load';
import { findVersionWarning } from '../scenario/versionWarning';
import type { Io } from './io';
import { calledAs } from './called';
import { EXIT, Ended, problemLine, refused, usage } from './exit';

/** Returns the name that messages use for a source. */
function nameOf(source: string): string {
  if (looksLikeLink(source) || looksLikeLessonLink(source)) return 'The link';
  return source === '-' ? 'The input on stdin' : source;
}

/** There is no file with this name, so the name may be a library ID. */
class MissingFile extends Ended {}

function toReadError(source: string, error: unknown): Ended {
  const code: unknown = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'ENOENT' || code === 'ENOTDIR')
    return new MissingFile(EXIT.usage, [`File not found: ${source}`]);
  if (code === 'EISDIR')
    return new MissingFile(EXIT.usage, [`${source} is a directory, not a file.`]);
  if (code === 'EACCES' || code === 'EPERM')
    return usage(`Cannot read ${source}: permission denied.`);
  return usage(`Cannot read ${source}: ${error instanceof Error ? error.message : String(error)}.`);
}

/** Reads at most `bytesMax` bytes from a file or stdin. An unreadable file is a usage error. */
export async function bytesOf(source: string, bytesMax: number, io: Io): Promise<Uint8Array> {
  try {
    return await io.read(source, bytesMax);
  } catch (error) {
    throw toReadError(source, error);
  }
}

/**
 * Reads a file that the CLI wrote. The encoding is not validated, because invalid text fails JSON
 * parsing anyway.
 */
export async function readText(source: string, bytesMax: number, io: Io): Promise<string> {
  return new TextDecoder().decode(await bytesOf(source, bytesMax, io));
}

/**
 * Reads and decodes a file or stdin. Reads one byte past the limit, so that the parser can reject
 * oversized input.
 */
export async function textOf(
  source: string,
  io: Io,
  bytesMax: number = FILE_BYTES_MAX,
): Promise<string> {
  const bytes = await bytesOf(source, bytesMax + 1, io);
  // An oversized file may be truncated inside a character. Return spaces, so that it is reported as
  // too large rather than as corrupt.
  if (bytes.length > bytesMax) return ' '.repeat(bytes.length);
  const text = textIn(bytes);
  if (text.ok) return text.value;
  throw refused(nameOf(source), text.problems);
}

/** Null if there is no such file. */
export async function readIfExists(source: string, io: Io): Promise<string | null> {
  try {
    return await textOf(source, io);
  } catch (error) {
    if (error instanceof MissingFile) return null;
    throw error;
  }
}

/** Also finds the ID when only one half of it was typed, as in `split-vote` or `raft`. */
function findSimilarId(source: string, ids: readonly string[]): string | null {
  const typed = source.toLowerCase().replace(/\.json$/, '');
  const byName = ids.find((id) => id.endsWith(`/${typed}`));
  return byName ?? nearest(typed, ids) ?? ids.find((id) => id.startsWith(source)) ?? null;
}

/** The error for a name that is neither a file nor one of the library's IDs. */
export function createNotFoundError(
  source: string,
  kind: string,
  items: readonly { readonly id: string }[],
): Ended {
  const similar = findSimilarId(
    source,
    items.map(({ id }) => id),
  );
  return new Ended(EXIT.usage, [
    `No file or built-in ${kind} is named '${source}'.${similar === null ? '' : ` Did you mean '${similar}'?`}`,
    `Run '${calledAs()} list --format text' to see the library IDs.`,
  ]);
}

async function load(source: string, io: Io): Promise<Result<Loaded>> {
  if (looksLikeLink(source)) return loadLink(source);
  const text = await readIfExists(source, io);
  if (text !== null) return loadText(text);
  const entry = await findEntry(source);
  if (entry === null) throw createNotFoundError(source, 'scenario', await library());
  const loaded = entry.load();
  return loaded.ok ? { ok: true, value: { ...loaded.value, made: null } } : loaded;
}

async function loadLesson(source: string, io: Io): Promise<Result<LoadedLesson>> {
  const text = looksLikeLessonLink(source) ? source : await readIfExists(source, io);
  if (text !== null) return looksLikeLessonLink(text) ? readLessonLink(text) : readLessonText(text);
  const lessons = await shelf();
  const entry = lessons.find(({ id }) => id === source);
  if (entry === undefined) throw createNotFoundError(source, 'lesson', lessons);
  return { ok: true, value: await entry.load() };
}

/** Loads a lesson and prints its notes to stderr. Throws `CliError` if it cannot be loaded. */
export async function openLesson(source: string, io: Io): Promise<LoadedLesson> {
  const loaded = await loadLesson(source, io);
  if (!loaded.ok)
    throw refused(source === '-' ? 'The lesson on stdin' : nameOf(source), loaded.problems);
  for (const note of loaded.notes ?? []) io.say(`Note: ${problemLine(note)}`);
  return loaded.value;
}

/** Loads a scenario and prints its notes to stderr. Throws `CliError` if it cannot be loaded. */
export async function openSource(source: string, io: Io): Promise<Loaded> {
  const loaded = await load(source, io);
  if (!loaded.ok) throw refused(nameOf(source), loaded.problems);
  const warning = findVersionWarning(loaded.value);
  if (warning !== null) io.say(`Warning: ${nameOf(source)}: ${problemLine(warning)}`);
  for (const note of loaded.notes ?? []) io.say(`Note: ${problemLine(note)}`);
  const others = loaded.value.beside?.map(({ algorithm }) => algorithm.id) ?? [];
  if (others.length > 0) {
    const all = [loaded.value.algorithm.id, ...others].join(' and ');
    io.say(`Note: The link compares ${all}. Only the first scenario is used.`);
  }
  return loaded.value;
}
