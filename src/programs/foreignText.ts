/** Finds pasted text that is not code in any language, because the parser's own message about it would mislead. */
import type { ProgramErrorDetails } from '../lib/programs/programError';

export type Explanation = readonly [message: string, hint: string];

/** Lines and columns start at 1. */
export function getPosition(source: string, offset: number): { line: number; column: number } {
  const lines = source.slice(0, offset).split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

export const createSyntaxError = (
  source: string,
  offset: number,
  [message, hint]: Explanation,
): ProgramErrorDetails => ({ kind: 'syntax', message, hint, ...getPosition(source, offset) });

const describeCharacter = (text: string): string =>
  `${/[\p{C}\p{Z}]/u.test(text) ? 'an invisible character' : text} (U+${(text.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')})`;

export const explainCharacter = (text: string): Explanation => [
  `The code contains ${describeCharacter(text)}, which is not valid there.`,
  'Delete it, and type that part again. It may come from a copied document.',
];

export type TextPattern = readonly [RegExp, (text: string) => Explanation];

const FOREIGN_TEXT: readonly TextPattern[] = [
  [
    /[‘’‚“”„´«»]/gu,
    (text) => [
      `The code contains the typographic quote ${text}.`,
      `Replace each one with a straight quote, ' or ". Word processors and slides insert these "smart quotes".`,
    ],
  ],
  [/[^\p{ASCII}\p{ID_Continue}\s]|[^\P{Cc}\s]/gu, explainCharacter],
  [
    /&(gt|lt|amp|quot|#39);/g,
    (text) => [
      `The code contains the HTML entity ${text}`,
      'Replace it with the character that it stands for.',
    ],
  ],
  [
    /^(<{7}|>{7})/gm,
    () => ['The code contains a merge conflict.', 'Keep one version, and delete the marker lines.'],
  ],
];

/** Lists the first match of each pattern, the most likely cause first. `ownPatterns` are those of the language. */
export function listForeignText(
  source: string,
  isCode: (offset: number) => boolean,
  ownPatterns: readonly TextPattern[],
): readonly ProgramErrorDetails[] {
  return [...FOREIGN_TEXT, ...ownPatterns].flatMap(([pattern, explain]) => {
    const match = [...source.matchAll(pattern)].find(({ index }) => isCode(index));
    return match ? createSyntaxError(source, match.index, explain(match[0])) : [];
  });
}

export function findMarkdownFence(
  source: string,
  isCode: (offset: number) => boolean,
): ProgramErrorDetails | null {
  const fence = [...source.matchAll(/^[ \t]*(```|~~~)\w*\s*$/gm)].find(({ index }) =>
    isCode(index),
  );
  if (fence === undefined) return null;
  return createSyntaxError(source, fence.index, [
    'This line is a Markdown code fence, which is not part of the program.',
    'Delete the lines of backticks around the code, and any text outside them.',
  ]);
}
