/**
 * Determines which student submitted which link, from a table, an HTML page, a mailbox or plain
 * text. Used by the web app and the CLI.
 */
import { parseDelimitedTable } from './parseDelimitedTable';
import {
  containsHtml,
  convertHtmlToText,
  parseHtmlToTextAndTables,
  startsWithHtml,
} from './htmlToText';
import { readPlainTextSubmissions } from './plainTextSubmissions';
import {
  collapseSpaces,
  findSubmittedLinks,
  hasAlphanumeric,
  restoreLinksRewrittenByEmailGateway,
} from './findLinks';
import { readEmailSubmissions, splitEmails } from './emailSubmissions';
import { readTableSubmissions } from './tableSubmissions';
import type { LinkScanGenerator, ParsedSubmissions } from './types';

function* readHtml(
  html: string,
  keepsLineBreaks: boolean,
  found: ParsedSubmissions,
): LinkScanGenerator<void> {
  for (const block of parseHtmlToTextAndTables(html, keepsLineBreaks)) {
    if (typeof block !== 'string') {
      yield* readTableSubmissions(block, found);
      continue;
    }
    const { preamble, mails } = splitEmails(block.replace(/^ +/gm, ''));
    yield* readPlainTextSubmissions(preamble, found);
    for (const mail of mails) yield* readEmailSubmissions(mail, found);
  }
}

/** Reads submissions in any format except email. */
function* readDocument(text: string, found: ParsedSubmissions): LinkScanGenerator<void> {
  const isPage = startsWithHtml(text);
  const rows = isPage && /<(?:html|body|tr)[\s>]/i.test(text) ? null : parseDelimitedTable(text);
  if (rows !== null) {
    const toText = (cell: string): string =>
      containsHtml(cell) ? convertHtmlToText(cell, true).trim() : cell;
    const cells = rows.map((row) => row.map(toText));
    yield* readTableSubmissions(cells, found);
  } else if (isPage || containsHtml(text)) {
    yield* readHtml(text, !/<(?:p|div|li|tr|br)[\s/>]/i.test(text) || !isPage, found);
  } else yield* readPlainTextSubmissions(text, found);
}

export function* readStudentSubmissions(input: string): LinkScanGenerator<ParsedSubmissions> {
  const raw = input.replaceAll('\ufeff', '').replace(/\r\n?|[\u2028\u2029]/g, '\n');
  const text = restoreLinksRewrittenByEmailGateway(raw);
  const found: ParsedSubmissions = { submissions: [], skippedLines: [] };
  const { preamble, mails } = splitEmails(raw);
  // A "From:" line can also be a title above a table, or part of an email pasted into a cell or an HTML page.
  const mayBeTable =
    /[,;\t]"/.test(preamble) || !mails.some(({ headers }) => headers.get('from')?.includes('@'));
  const isMailbox =
    mails.length > 0 &&
    !startsWithHtml(preamble) &&
    !(mayBeTable && parseDelimitedTable(text) !== null);
  yield* readDocument(isMailbox ? restoreLinksRewrittenByEmailGateway(preamble) : text, found);
  if (isMailbox) for (const mail of mails) yield* readEmailSubmissions(mail, found);

  // Add any intact links that were missed, in case the format was detected incorrectly.
  const known = new Set(found.submissions.map(({ fragment }) => fragment));
  for (const { fragment, note, isIntact } of yield* findSubmittedLinks(text)) {
    if (isIntact && !known.has(fragment)) found.submissions.push({ note, fragment });
  }
  return { ...found, skippedLines: found.skippedLines.filter(hasAlphanumeric).map(collapseSpaces) };
}
