/**
 * Determines which student submitted which link, from a table, an HTML page, a mailbox or plain
 * text. Used by the web app and the CLI.
 */
import { parseDelimited } from './delimited';
import { containsHtml, convertHtmlToText, parseHtml, startsWithHtml } from './html';
import { readLines } from './lines';
import { collapseSpaces, findLinks, hasWords, restoreRewrittenLinks } from './links';
import { readMail, splitMails } from './mail';
import { readTable } from './table';
import type { Scan, Submissions } from './types';

function* readHtml(html: string, keepsLineBreaks: boolean, found: Submissions): Scan<void> {
  for (const block of parseHtml(html, keepsLineBreaks)) {
    if (typeof block !== 'string') {
      yield* readTable(block, found);
      continue;
    }
    const { preamble, mails } = splitMails(block.replace(/^ +/gm, ''));
    yield* readLines(preamble, found);
    for (const mail of mails) yield* readMail(mail, found);
  }
}

/** Reads submissions in any format except email. */
function* readDocument(text: string, found: Submissions): Scan<void> {
  const isPage = startsWithHtml(text);
  const rows = isPage && /<(?:html|body|tr)[\s>]/i.test(text) ? null : parseDelimited(text);
  if (rows !== null) {
    const toText = (cell: string): string =>
      containsHtml(cell) ? convertHtmlToText(cell, true).trim() : cell;
    const cells = rows.map((row) => row.map(toText));
    yield* readTable(cells, found);
  } else if (isPage || containsHtml(text)) {
    yield* readHtml(text, !/<(?:p|div|li|tr|br)[\s/>]/i.test(text) || !isPage, found);
  } else yield* readLines(text, found);
}

export function* readSubmissions(input: string): Scan<Submissions> {
  const raw = input.replaceAll('\ufeff', '').replace(/\r\n?|[\u2028\u2029]/g, '\n');
  const text = restoreRewrittenLinks(raw);
  const found: Submissions = { submissions: [], skippedLines: [] };
  const { preamble, mails } = splitMails(raw);
  // A "From:" line can also be a title above a table, or part of an email pasted into a cell or an HTML page.
  const mayBeTable =
    /[,;\t]"/.test(preamble) || !mails.some(({ headers }) => headers.get('from')?.includes('@'));
  const isMailbox =
    mails.length > 0 && !startsWithHtml(preamble) && !(mayBeTable && parseDelimited(text) !== null);
  yield* readDocument(isMailbox ? restoreRewrittenLinks(preamble) : text, found);
  if (isMailbox) for (const mail of mails) yield* readMail(mail, found);

  // Add any intact links that were missed, in case the format was detected incorrectly.
  const known = new Set(found.submissions.map(({ fragment }) => fragment));
  for (const { fragment, note, whole } of yield* findLinks(text)) {
    if (whole && !known.has(fragment)) found.submissions.push({ note, fragment });
  }
  return { ...found, skippedLines: found.skippedLines.filter(hasWords).map(collapseSpaces) };
}
