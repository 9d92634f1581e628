/** Decodes a program file, in the same way for the page and for every subcommand. */
import { decodeByLine, decodeBytesWithCharset } from '../lessons/decodeAnswersFile';
import { decodeTextFile } from '../scenario/parsing/decodeTextFile';
import type { Result } from '../scenario/types';

/** A comment such as `# -*- coding: cp1250 -*-` in the first two lines (PEP 263). */
const DECLARATION = /^(?:.*\r?\n)??\s*(?:#|\/[/*]).*?coding[:=][ \t]*([\w.-]+)/;

/** Python's names that the Encoding Standard lacks. */
const CHARSETS = new Map([
  ['cp874', 'windows-874'],
  ['cp932', 'shift-jis'],
  ['cp936', 'gbk'],
  ['cp949', 'euc-kr'],
  ['cp950', 'big5'],
  ['mac-roman', 'macintosh'],
]);

/** Without a usable declaration, Windows-1252 is a guess that typically affects only comments. */
function decodeLegacyText(bytes: Uint8Array): string {
  const guessed = decodeByLine(bytes).replace(/^ï»¿/, '');
  const [, declared = 'utf-8'] = DECLARATION.exec(guessed) ?? [];
  const name = declared.toLowerCase().replaceAll('_', '-').replace('latin-', 'latin');
  return name.startsWith('utf')
    ? guessed
    : decodeBytesWithCharset(bytes, CHARSETS.get(name) ?? name);
}

/** Windows's `copy` ends a file with Ctrl+Z. */
const END_OF_FILE = '\u001a';

export function decodeProgramFile(bytes: Uint8Array): Result<string> {
  const decoded = decodeTextFile(bytes);
  if (!decoded.ok && bytes.includes(0)) return decoded;
  const text = decoded.ok ? decoded.value : decodeLegacyText(bytes);
  return { ok: true, value: text.endsWith(END_OF_FILE) ? text.slice(0, -1) : text };
}
