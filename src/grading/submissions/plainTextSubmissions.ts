/**
 * Reads submissions from plain text, such as a list or a chat. A student's name can be before or
 * after the link, or on an adjacent line.
 */
import { isKnownColumnHeader } from './findHeaderAndNameColumns';
import { collapseSpaces, findSubmittedLinks, hasAlphanumeric } from './findLinks';
import type { LinkScanGenerator, ParsedSubmissions } from './types';

/** Matches a possible name: up to eight words, without sentence or URL punctuation. */
const NAME = /^(?:[\p{L}\p{M}\p{N}.,'’()<>@_-]{1,40}(?: |$)){1,8}$/u;
const CHAT_TIME = /\[?\d\d?:\d\d(?::\d\d)?(?: ?[AP]M)?\]?/i;
const LIST_ENTRY = /^([^:"]{1,80}):(?!\/\/|\d)/;
const URL_HOST = /https?:\/\/([^\s/#?]+)/;

/**
 * Returns the line without bullets and separators if it could be a name, and an empty string
 * otherwise.
 */
function parseName(line = ''): string {
  if (line.length > 200) return '';
  const name = collapseSpaces(line.replace(CHAT_TIME, ''))
    .replace(/^[ >*•#"'.,;:|)\]–—-]+|[ *"',;:|<([–—-]+$/g, '')
    .replace(/^\((.*)\)$/, '$1');
  return NAME.test(name) && hasAlphanumeric(name) && !isKnownColumnHeader(name) ? name : '';
}

export function* readPlainTextSubmissions(
  text: string,
  found: ParsedSubmissions,
): LinkScanGenerator<void> {
  const links = yield* findSubmittedLinks(text);
  // `gaps[i]` holds the lines between links i - 1 and i. Its first entry is the rest of the
  // previous link's line, and its last entry is the start of link i's line.
  const gaps = [...links, null].map((link, i) =>
    (i === 0 ? '\n' : '')
      .concat(text.slice(links[i - 1]?.to ?? 0, link?.from), link === null ? '\n' : '')
      .split('\n'),
  );
  const hasText = (gap: readonly string[] = []): boolean => gap.some(hasAlphanumeric);
  const namesFollow = !hasText(gaps[0]) && hasText(gaps.at(-1));
  // In a list of `Name: link` lines, any other `Name:` line is a student without a link.
  const isList =
    links.length > 0 &&
    gaps.slice(0, -1).every((gap) => gap.length === 1 || gap.at(-1)?.includes(':'));
  // If the list contains no blank lines, a separate paragraph above it is a title rather than a
  // name.
  const isCompact =
    gaps.length > 2 && gaps.slice(1, -1).every((gap) => gap.slice(1).every(hasAlphanumeric));
  const titleEnd = isCompact ? (gaps[0] ?? []).lastIndexOf('') : 0;
  const hosts = new Set(links.map(({ from, to }) => URL_HOST.exec(text.slice(from, to))?.[1]));

  /**
   * Removes a student name from the given line of the text between two links, and returns the name.
   */
  const takeName = (gap: string[], index: number): string => {
    const name = index > 0 && index < gap.length - 1 ? parseName(gap[index]) : '';
    if (name !== '') gap[index] = '';
    return name;
  };
  const takeHeading = (gap: string[], isFirst: boolean): string => {
    const index = gap.slice(0, -1).findLastIndex(hasAlphanumeric);
    const signsPreviousLink = !isFirst && index === 1 && gap.length > 3;
    if (signsPreviousLink) return '';
    // If the line above the link is a sentence such as "Here is my answer:", the name is the first
    // line of that paragraph.
    const isSentence = parseName(gap[index]) === '' || / \p{Ll}+ \p{Ll}/u.test(gap[index] ?? '');
    const blank = gap.slice(0, Math.max(0, index)).findLastIndex((line) => !hasAlphanumeric(line));
    const startsParagraph = isSentence && (blank > 0 || isFirst);
    return (startsParagraph && takeName(gap, blank + 1)) || takeName(gap, index);
  };
  const reportUnused = (gap: string[]): void => {
    for (const [index, line] of gap.entries()) {
      if (index === 0 || index === gap.length - 1 || !hasAlphanumeric(line)) continue;
      const url = URL_HOST.exec(line);
      const isCutOff = url !== null && hosts.has(url[1]);
      const isTitle = gap === gaps[0] && index < titleEnd;
      const entry = isList && !isTitle ? LIST_ENTRY.exec(line)?.[1] : undefined;
      const label = entry ?? (isCutOff ? line.slice(0, url.index) || gap[index - 1] : undefined);
      if (label === undefined) found.skippedLines.push(line);
      else found.submissions.push({ note: parseName(label) || collapseSpaces(line), fragment: '' });
    }
  };

  let previous = { note: '', isHeading: false };
  for (const [i, link] of links.entries()) {
    const [before = [], after = []] = [gaps[i], gaps[i + 1]];
    const sharesLine = before.length === 1;
    let note = sharesLine && /^(?:and|or)?$/.test(link.note) ? previous.note : link.note;
    let isHeading = sharesLine && previous.isHeading;
    if (note === '' && !namesFollow) {
      const continues = previous.isHeading && before.length === 2;
      note = continues ? previous.note : takeHeading(before, i === 0);
      isHeading = note !== '';
    }
    if (note === '' && after.length > 1) note = parseName(after[0]);
    if (note === '' && namesFollow) note = takeName(after, after.findIndex(hasAlphanumeric));
    reportUnused(before);
    found.submissions.push({ note, fragment: link.fragment });
    previous = { note, isHeading };
  }
  reportUnused(gaps.at(-1) ?? []);
}
