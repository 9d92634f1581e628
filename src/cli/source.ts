/**
 * What a verb is given to open: a file, `-` for stdin, or a link; a file may hold a link too, in whatever text.
 */
import type { Loaded } from '../scenario/load';
import type { Result } from '../scenario/types';
import { textIn } from '../scenario/bytes';
import { FILE_BYTES_MAX } from '../scenario/limits';
import { loadLink, loadText, looksLikeLink } from '../scenario/load';
import { findVersionWarning } from '../scenario/versionWarning';
import type { Io } from './io';
import { problemLine, refused, usage } from './exit';

/** How a source is called in sentences. */
function nameOf(source: string): string {
  if (looksLikeLink(source)) return 'The link';
  return source === '-' ? 'The scenario on stdin' : source;
}

/** The one sentence for a file that cannot be read. */
function unreadable(source: string, error: unknown): string {
  const code: unknown = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'ENOENT') return `There is no file ${source}.`;
  if (code === 'EISDIR') return `${source} is a folder, not a file.`;
  if (code === 'EACCES' || code === 'EPERM') return `${source} may not be read.`;
  return `${source} could not be read (${error instanceof Error ? error.message : 'no reason'}).`;
}

/** The bytes of a file or of stdin, at most so many. A file that cannot be read is the caller's mistake. */
export async function bytesOf(source: string, bytesMax: number, io: Io): Promise<Uint8Array> {
  try {
    return await io.read(source, bytesMax);
  } catch (error) {
    throw usage(unreadable(source, error));
  }
}

/** The text of a file that this command wrote itself: what is no text in it will be no JSON either. */
export async function readText(source: string, bytesMax: number, io: Io): Promise<string> {
  return new TextDecoder().decode(await bytesOf(source, bytesMax, io));
}

/** The text of a file or of stdin. One byte more than allowed is read, so that its size is refused. */
export async function textOf(
  source: string,
  io: Io,
  bytesMax: number = FILE_BYTES_MAX,
): Promise<string> {
  const bytes = await bytesOf(source, bytesMax + 1, io);
  // Cut inside a character, a file that is too large would be called broken instead.
  if (bytes.length > bytesMax) return ' '.repeat(bytes.length);
  const text = textIn(bytes);
  if (text.ok) return text.value;
  throw refused(nameOf(source), text.problems);
}

async function load(source: string, io: Io): Promise<Result<Loaded>> {
  return looksLikeLink(source) ? loadLink(source) : loadText(await textOf(source, io));
}

/** Opens a source. Notes go to stderr; throws `Ended` where it cannot be opened. */
export async function openSource(source: string, io: Io): Promise<Loaded> {
  const loaded = await load(source, io);
  if (!loaded.ok) throw refused(nameOf(source), loaded.problems);
  const warning = findVersionWarning(loaded.value);
  if (warning !== null) io.say(`Warning: ${nameOf(source)}: ${problemLine(warning)}`);
  for (const note of loaded.notes ?? []) io.say(`Note: ${problemLine(note)}`);
  const others = loaded.value.beside?.map(({ algorithm }) => algorithm.id) ?? [];
  if (others.length > 0) {
    const all = [loaded.value.algorithm.id, ...others].join(' and ');
    io.say(`Note: The link compares ${all}; only the first run is taken.`);
  }
  return loaded.value;
}
