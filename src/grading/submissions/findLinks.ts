/** Finds share links in submitted text, including links that an email gateway has rewritten. */
import type { PastedLink } from '../../scenario/links/findPastedLinks';
import { findPastedLinks } from '../../scenario/links/findPastedLinks';
import type { LinkScanGenerator } from './types';

/** A line break that an email client may insert anywhere in a URL. */
const WRAP = String.raw`(?:=?\n[> ]*)?`;
const allowWraps = (text: string): string =>
  [...text].map((char) => (char === '*' ? '\\*' : char)).join(WRAP);
const anyOf = (...texts: string[]): string => `(?:${texts.map(allowWraps).join('|')})${WRAP}`;

/**
 * Matches the start of a link rewritten by Proofpoint v3, which replaces `#` and `%` with `*`.
 * Outlook Safe Links may also have percent-encoded it.
 */
const V3_PREFIX = new RegExp(
  `${anyOf('*', '%2A', '*23')}([sh])${WRAP}${anyOf('=', '%3D', '*3D')}`,
  'g',
);
const V3_SUFFIX = new RegExp(
  String.raw`${anyOf('__;', '__%3B')}(?:[\w!%-]${WRAP}){1,300}?(?:\$|%24)`,
  'g',
);
/** Proofpoint v2 is percent-encoding with `-` in place of `%`. The next query parameter ends the link. */
const V2_LINK = new RegExp(
  String.raw`${anyOf('-23', '-2523')}([sh])${WRAP}${anyOf('-3D', '-253D')}([\w-]*(?:(?:=?\n[> ]*[\w-]+){0,200}${WRAP}(?=&))?)`,
  'g',
);
const V2_ESCAPES: { readonly [code: string]: string } = { '-2D': '-', '-5F': '_', '-26': '&' };
const PROOFPOINT_HOST = new RegExp(allowWraps('urldefense'), 'i');
/**
 * Outlook Safe Links percent-encodes the URL. `findPastedLinks` handles that, unless a line break
 * splits an escape sequence.
 */
const ENCODED_PREFIX = new RegExp(`${anyOf('%23')}([sh])${WRAP}${allowWraps('%3D')}`, 'g');

/** Restores the `#s=...` or `#h=...` part of URLs rewritten by an email gateway. Makes no network requests. */
export function restoreLinksRewrittenByEmailGateway(input: string): string {
  const text = input.replace(ENCODED_PREFIX, '%23$1%3D');
  if (!PROOFPOINT_HOST.test(text)) return text;
  return text
    .replace(V3_PREFIX, '#$1=')
    .replace(V3_SUFFIX, '')
    .replace(V2_LINK, (_, kind: string, data: string) => {
      const joined = data.replace(/=?\n[> ]*/g, '');
      return `#${kind}=${joined.replace(/-[\dA-F]{2}/g, (code) => V2_ESCAPES[code] ?? code)}`;
    });
}

/**
 * True if the text appears to contain a share link. A fast check that does not decompress the link.
 */
export const containsShareLink = (text: string): boolean =>
  /(?:#|%(?:25)*23|&#35;|&#x23;)[sh][=%&]/i.test(text);

export const hasAlphanumeric = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);

export const collapseSpaces = (text: string): string => text.replace(/[\p{Cc}\s]+/gu, ' ').trim();

/** Other sites also use `#h=`, as in a URL in an email signature. A submission is much longer. */
const UNRELATED_ANCHOR = /^#h=.{0,20}$/;

/** Matches the text between the two copies of a URL in `URL <URL>` and `[URL](URL)`. */
const BETWEEN_COPIES = /^(?:[^\p{L}\p{N}\n]*| *\n[ >]*[<[(])$/u;

/**
 * Finds the share links in `text`. A link repeated on a separate line counts again, because two
 * students can submit the same run.
 */
export function* findSubmittedLinks(text: string): LinkScanGenerator<PastedLink[]> {
  const links: PastedLink[] = [];
  for (const link of findPastedLinks(text, 'sh')) {
    if (UNRELATED_ANCHOR.test(link.fragment)) continue;
    const last = links.at(-1);
    if (last?.fragment === link.fragment && BETWEEN_COPIES.test(text.slice(last.to, link.from))) {
      links[links.length - 1] = { ...last, to: link.to };
    } else links.push(link);
    yield link.fragment;
  }
  return links;
}
