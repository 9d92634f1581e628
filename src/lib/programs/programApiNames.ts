/** What each language calls the parts of the program API. */
import type { ProgramLanguage } from './programLanguage';

export type HandlerKind = 'init' | 'onStart' | 'onMessage' | 'onTimer';

/** Names a handler as it appears in the code, such as `onMessage.Vote` or `@on_message("Vote")`. */
export function nameHandler(language: ProgramLanguage, kind: HandlerKind, name?: string): string {
  if (language === 'javascript') return name === undefined ? kind : `${kind}.${name}`;
  if (kind === 'init') return '__init__';
  return name === undefined ? toSnakeCase(kind) : `@${toSnakeCase(kind)}("${name}")`;
}

const toSnakeCase = (name: string): string =>
  name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

const PYTHON_WORDS: Readonly<Record<string, string>> = {
  '`init`': '`on_start`',
  '`onStart`': '`on_start`',
  '`onMessage`': '`@on_message`',
  '`onTimer`': '`@on_timer`',
  '`state`': '`self`',
  '`null`': '`None`',
  '`undefined`': '`None`',
  'console.log': 'print',
};

/** Rewrites the JavaScript API's names in a text, such as `node.setTimer`, so that one text serves both languages. */
export function translateApiNames(text: string, language: ProgramLanguage): string {
  if (language === 'javascript') return text;
  return text
    .replaceAll(/\b(node\.\w+)\.length\b/g, 'len($1)')
    .replaceAll(
      /(?<![\w./])(?:node|state)\.([a-z]\w*)|`\w+`|\bconsole\.log\b/g,
      (match, member: string | undefined) =>
        member === undefined ? (PYTHON_WORDS[match] ?? match) : `self.${toSnakeCase(member)}`,
    );
}
