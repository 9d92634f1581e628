/** Reads emails: an mbox, .eml files one after another, or messages copied from an email client. */
import type { PastedLink } from '../../scenario/links/findPastedLinks';
import { containsHtml, convertHtmlToText } from './htmlToText';
import {
  collapseSpaces,
  findSubmittedLinks,
  containsShareLink,
  restoreLinksRewrittenByEmailGateway,
} from './findLinks';
import type { MimePart } from './mimeParser';
import {
  decodeMimeBody,
  decodeMimeHeader,
  getContentTypeParameter,
  parseMimeHeaders,
  parseMimePart,
} from './mimeParser';
import type { LinkScanGenerator, ParsedSubmissions } from './types';

const HEADER_LINE = /^[A-Za-z][\w-]* ?:(?!\/\/)/;
const MBOX_LINE = /^From \S+ .*\d\d:\d\d/;
/**
 * Names of the From header in several languages, because email clients translate the headers that
 * they display.
 */
const FROM = ['from', 'von', 'de', 'van', 'da'];
const SUBJECT = ['subject', 'betreff', 'objet', 'asunto', 'onderwerp', 'oggetto'];
const NESTING_MAX = 10;

const getHeader = (headers: MimePart['headers'], names: readonly string[]): string =>
  decodeMimeHeader(names.map((name) => headers.get(name)).find(Boolean) ?? '');

/** Returns the index of the first line after the header block that begins at `start`. */
function findHeadersEnd(lines: readonly string[], start: number): number {
  let end = start;
  let hasSender = false;
  for (; end < lines.length; end++) {
    const line = lines[end] ?? '';
    const name = HEADER_LINE.test(line) ? (line.split(/ ?:/, 1)[0] ?? '').toLowerCase() : '';
    const isFolded = end > start && /^[ \t]+\S/.test(line);
    // Pasted emails may have no blank lines, so a link or a second sender also ends the headers.
    if (name === '' && !isFolded) break;
    if (containsShareLink(line) && !SUBJECT.includes(name)) break;
    if (hasSender && FROM.includes(name)) break;
    hasSender ||= FROM.includes(name);
  }
  return end;
}

/** Splits a text at each block of headers that names a sender. */
export function splitEmails(text: string): { preamble: string; mails: MimePart[] } {
  const lines = text.split('\n');
  const preamble: string[] = [];
  const mails: { headers: MimePart['headers']; body: string[] }[] = [];
  for (let at = 0; at < lines.length;) {
    const start = MBOX_LINE.test(lines[at] ?? '') ? at + 1 : at;
    const end = findHeadersEnd(lines, start);
    const headers = parseMimeHeaders(lines.slice(start, end).join('\n'));
    const isMail =
      headers.has('from') || (getHeader(headers, FROM) && getHeader(headers, SUBJECT)) !== '';
    if (!isMail) {
      const body = mails.at(-1)?.body ?? preamble;
      for (const next = Math.max(end, at + 1); at < next; at++) body.push(lines[at] ?? '');
      continue;
    }
    // Headers inside a multipart body belong to a quoted or attached message.
    const boundary = getContentTypeParameter(headers, 'boundary');
    const closing = boundary === '' ? -1 : lines.indexOf(`--${boundary}--`, end);
    at = Math.max(end, closing);
    mails.push({ headers, body: lines.slice(end, at) });
  }
  return {
    preamble: preamble.join('\n'),
    mails: mails.map(({ headers, body }) => ({ headers, body: body.join('\n') })),
  };
}

function parseSender(from: string): { readonly name: string; readonly address: string } {
  const text = collapseSpaces(from).slice(0, 500);
  const [address = ''] = /[^\s<>()[\]:"]+@[^\s<>()[\]"]+/.exec(text) ?? [];
  const name = text
    .replace(/<[^<>]*>|\[mailto:[^\]]*\]/g, '')
    .replace(address, '')
    .trim()
    .replace(/^"(.*)"$|^\((.*)\)$/, '$1$2')
    .replace(/\\(.)/g, '$1');
  return { name: name || address, address };
}

const countIntact = (links: readonly PastedLink[]): number =>
  new Set(links.filter(({ isIntact }) => isIntact).map(({ fragment }) => fragment)).size;

/**
 * Finds the links in a MIME part and its subparts. Attached emails have their own sender and are
 * added to `attached` instead.
 */
function* findPartLinks(
  part: MimePart,
  attached: MimePart[],
  depth: number,
): LinkScanGenerator<PastedLink[]> {
  const type = part.headers.get('content-type')?.toLowerCase() ?? '';
  if (/^(?:image|audio|video)\//.test(type)) return [];
  if (type.startsWith('message/rfc822')) {
    attached.push(parseMimePart(decodeMimeBody(part).trimStart()));
    return [];
  }
  const boundary = getContentTypeParameter(part.headers, 'boundary');
  const sections = boundary === '' ? [] : `\n${part.body}`.split(`\n--${boundary}`).slice(1);
  if (sections.length === 0 || depth === NESTING_MAX) {
    const body = decodeMimeBody(part);
    const isHtml = type.startsWith('text/html');
    const text = isHtml || containsHtml(body) ? convertHtmlToText(body, !isHtml) : body;
    return yield* findSubmittedLinks(restoreLinksRewrittenByEmailGateway(text));
  }
  let links: PastedLink[] = [];
  for (const section of sections) {
    const subpart = parseMimePart(section.slice(section.indexOf('\n') + 1));
    const more = yield* findPartLinks(subpart, attached, depth + 1);
    if (!type.startsWith('multipart/alternative')) links = links.concat(more);
    else if (links.length === 0 || countIntact(more) > countIntact(links)) links = more;
  }
  return links;
}

export function* readEmailSubmissions(
  mail: MimePart,
  found: ParsedSubmissions,
  depth = 0,
): LinkScanGenerator<void> {
  const { name, address } = parseSender(getHeader(mail.headers, FROM));
  const subject = getHeader(mail.headers, SUBJECT);
  const attached: MimePart[] = [];
  const all = [
    ...(yield* findPartLinks(mail, attached, 0)),
    ...(yield* findSubmittedLinks(subject)),
  ];
  // A repeated link counts again only if it has a different label, as when one student submits for
  // a whole team.
  const seen = new Set<string>();
  const links = all.filter(({ fragment, note }) => {
    const isRepeat = seen.has(fragment + (note && ` ${note}`));
    seen.add(fragment).add(`${fragment} ${note}`);
    return !isRepeat;
  });
  const columns = {
    Email: address,
    Subject: containsShareLink(subject) ? '' : collapseSpaces(subject),
  };
  for (const { fragment, note } of links) {
    const label = links.length > 1 && note !== '' && { Label: note };
    found.submissions.push({ note: name, fragment, columns: { ...columns, ...label } });
  }
  const forwarded = depth < NESTING_MAX ? attached : [];
  if (links.length + forwarded.length === 0) {
    found.submissions.push({ note: name, fragment: '', columns });
  }
  for (const inner of forwarded) yield* readEmailSubmissions(inner, found, depth + 1);
}
