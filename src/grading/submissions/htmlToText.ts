/** Converts HTML to plain text and tables. Share links in `href` attributes become part of the text. */
import { Parser } from 'htmlparser2';
import {
  containsShareLink,
  hasAlphanumeric,
  restoreLinksRewrittenByEmailGateway,
} from './findLinks';
import type { TableRows } from './types';

export type HtmlTextOrTable = string | TableRows;

const BLOCK_TAGS = /^(?:p|div|li|dt|dd|h[1-6]|ul|ol|pre|blockquote|section|article|caption|hr)$/;
const HIDDEN_TAGS = /^(?:script|style|title)$/;
/**
 * Matches the `<` of `<https://...>` or `<ada@example.org>`, which the HTML parser would mistake
 * for a tag and drop.
 */
const NOT_A_TAG = /<(?![!?]|\/?[a-z][a-z0-9-]*(?::[a-z]+)?(?:\s|\/?>))/gi;
const SPAN_MAX = 100;

export const startsWithHtml = (text: string): boolean =>
  /^\s*<(?:[!?]|[a-z][a-z0-9]*(?:\s|\/?>))/i.test(text);

export const containsHtml = (text: string): boolean =>
  /<(?:\/[a-z][a-z0-9]*>|br\s*\/?>|a\s+href)|&(?:[a-z]+|#\d+|#x[\da-f]+);/i.test(text);

const flatten = (blocks: readonly HtmlTextOrTable[]): string =>
  blocks
    .map((block) =>
      typeof block === 'string' ? block : `\n${block.map((row) => row.join(' ')).join('\n')}\n`,
    )
    .join('');

interface Cell {
  readonly blocks: HtmlTextOrTable[];
  readonly columnSpan: number;
  readonly rowSpan: number;
}

const parseSpan = (value = ''): number =>
  Math.min(Math.max(Math.trunc(Number(value)) || 1, 1), SPAN_MAX);

/**
 * Assigns each cell to its column. A cell that spans rows, such as a name next to two answers, is
 * repeated in each row.
 */
function layOut(table: readonly Cell[][]): TableRows {
  const rows = table.map((): (string | undefined)[] => []);
  for (const [y, cells] of table.entries()) {
    let x = 0;
    for (const { blocks, columnSpan, rowSpan } of cells) {
      while (rows[y]?.[x] !== undefined) x++;
      const text = flatten(blocks).trim();
      for (const row of rows.slice(y, y + rowSpan)) {
        for (let offset = 0; offset < columnSpan; offset++) row[x + offset] = offset ? '' : text;
      }
    }
  }
  return rows.map((row) => Array.from(row, (cell) => cell ?? ''));
}

type RowTest = (row: readonly string[]) => boolean;

const hasLinkBesideText: RowTest = (row) =>
  row.some(containsShareLink) && row.filter(hasAlphanumeric).length > 1;

/** A table without a row of data is treated as page layout and flattened. */
function convertTable(table: readonly Cell[][], isData: RowTest): HtmlTextOrTable[] {
  const isOuter = table.flat().some(({ blocks }) => blocks.some(Array.isArray));
  const rows = isOuter ? [] : layOut(table);
  if (rows.some(isData)) return [rows];
  return table.flatMap((cells) => [...cells.flatMap(({ blocks }) => [...blocks, ' ']), '\n']);
}

/**
 * Converts HTML to blocks of text and tables. Set `keepsLineBreaks` for plain text that only
 * contains some HTML.
 */
export function parseHtmlToTextAndTables(
  html: string,
  keepsLineBreaks: boolean,
  isData: RowTest = hasLinkBesideText,
): HtmlTextOrTable[] {
  const root: HtmlTextOrTable[] = [];
  const tables: Cell[][][] = [];
  const cells: HtmlTextOrTable[][] = [];
  let anchor: { readonly href: string; text: string } | null = null;
  let isHidden = false;
  let isPreformatted = false;

  const append = (block: HtmlTextOrTable): void => {
    const blocks = cells.at(-1) ?? root;
    const last = blocks.at(-1);
    if (typeof block === 'string' && typeof last === 'string') blocks[blocks.length - 1] += block;
    else blocks.push(block);
  };
  const closeAnchor = (): void => {
    if (anchor === null) return;
    // An anchor's visible text often repeats the URL, possibly shortened.
    const isUrl = containsShareLink(anchor.text) || anchor.text.includes('://');
    append(` ${anchor.href} ${isUrl ? '' : `(${anchor.text})`} `);
    anchor = null;
  };

  const parser = new Parser({
    onopentag(name, { href = '', value = '', colspan, rowspan }) {
      if (/^(?:a|table|tr|td|th)$/.test(name)) closeAnchor();
      if (name === 'table') tables.push([]);
      else if (name === 'tr') tables.at(-1)?.push([]);
      else if (name === 'td' || name === 'th') {
        const blocks: HtmlTextOrTable[] = [];
        const row = tables.at(-1)?.at(-1);
        row?.push({ blocks, columnSpan: parseSpan(colspan), rowSpan: parseSpan(rowspan) });
        cells.push(row === undefined ? (cells.at(-1) ?? root) : blocks);
      } else if (name === 'br' || BLOCK_TAGS.test(name)) append('\n');
      const url = restoreLinksRewrittenByEmailGateway(href || value);
      if (containsShareLink(url) && name === 'a') anchor = { href: url, text: '' };
      else if (containsShareLink(url)) append(` ${url} `);
      isHidden ||= HIDDEN_TAGS.test(name);
      isPreformatted ||= name === 'pre';
    },
    ontext(text) {
      if (isHidden) return;
      if (anchor !== null) anchor.text += text;
      else append(keepsLineBreaks || isPreformatted ? text : text.replace(/\s+/g, ' '));
    },
    onclosetag(name) {
      if (name === 'a') closeAnchor();
      else if (name === 'td' || name === 'th') cells.pop();
      else if (name === 'table') convertTable(tables.pop() ?? [], isData).forEach(append);
      else if (name === 'tr' ? tables.length === 0 : BLOCK_TAGS.test(name)) append('\n');
      if (HIDDEN_TAGS.test(name)) isHidden = false;
      if (name === 'pre') isPreformatted = false;
    },
  });
  // Rows copied from a web page lack the enclosing `<table>` tag.
  const isBareRows = /^\s*<(?:tr|tbody|thead)[\s>]/i.test(html);
  parser.end((isBareRows ? '<table>' : '') + html.replace(NOT_A_TAG, '&lt;'));
  return root;
}

export const convertHtmlToText = (html: string, keepsLineBreaks: boolean): string =>
  flatten(parseHtmlToTextAndTables(html, keepsLineBreaks));
