/** Names the cause of a syntax error where the parser's own message would mislead. */
import type { ProgramErrorDetails } from '../lib/programError';
import { findAncestor, isFunction } from './syntaxTree';
import type { SyntaxTree } from './syntaxTree';

type Explanation = readonly [message: string, hint: string];

const describeCharacter = (text: string): string =>
  `${/\p{C}/u.test(text) ? 'an invisible character' : text} (U+${(text.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')})`;

/** Text that is not code. The first pattern that matches applies. */
const FOREIGN_TEXT: readonly (readonly [RegExp, (text: string) => Explanation])[] = [
  [
    /[‘’‚“”„´«»]/gu,
    (text) => [
      `The code contains the typographic quote ${text}.`,
      `Replace each one with a straight quote, ' or ". Word processors and slides insert these "smart quotes".`,
    ],
  ],
  [
    /[^\p{ASCII}\p{ID_Continue}\s]/gu,
    (text) => [
      `The code contains ${describeCharacter(text)}, which is not valid in JavaScript.`,
      'Delete it, and type that part again. It may come from a copied document.',
    ],
  ],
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
  [
    /(?<=^\s*)@\w+/gm,
    (text) => [`Decorators such as ${text} are not supported.`, 'Call the function directly.'],
  ],
];

const createError = (
  tree: SyntaxTree,
  offset: number,
  [message, hint]: Explanation,
): ProgramErrorDetails => ({
  kind: 'syntax',
  message,
  hint,
  ...tree.getPosition(offset),
});

/** A string without its closing quote counts as code. */
function isCode(tree: SyntaxTree, offset: number): boolean {
  const node = tree.root.resolve(offset, 1);
  const text = tree.getText(node);
  if (node.name === 'String') return !text.slice(1).endsWith(text.charAt(0));
  return !/Comment|TemplateString|RegExp/.test(node.name);
}

/** A fence can even parse, as a tagged template. */
export function findCodeFence(tree: SyntaxTree): ProgramErrorDetails | null {
  const fence = [...tree.source.matchAll(/^[ \t]*(```|~~~)\w*\s*$/gm)].find(
    ({ index }) => !tree.root.resolve(index, 1).name.endsWith('Comment'),
  );
  if (fence === undefined) return null;
  return createError(tree, fence.index, [
    'This line is a Markdown code fence, which is not part of the program.',
    'Delete the lines of backticks around the code, and any text outside them.',
  ]);
}

export function findMisplacedAwait(tree: SyntaxTree): ProgramErrorDetails | null {
  const misplaced = tree
    .list('await')
    .find((node) => !findAncestor(node, isFunction)?.getChild('async'));
  if (misplaced === undefined) return null;
  return createError(tree, misplaced.from, [
    'A program cannot use `await`, because a handler must return before anything else happens.',
    'Remove `await`. A reply arrives in onMessage. To wait, call node.setTimer() and continue in onTimer.',
  ]);
}

export function explainSyntaxError(
  tree: SyntaxTree,
  error: ProgramErrorDetails,
): ProgramErrorDetails {
  const foreign = FOREIGN_TEXT.map(([pattern, explain]) => {
    const match = [...tree.source.matchAll(pattern)].find(({ index }) => isCode(tree, index));
    return match && createError(tree, match.index, explain(match[0]));
  });
  // After an earlier mistake, the tree may no longer tell code from strings.
  const isCause = (cause: ProgramErrorDetails | null | undefined): boolean =>
    cause?.line !== undefined && cause.line <= (error.line ?? Infinity);
  return findCodeFence(tree) ?? [...foreign, findMisplacedAwait(tree)].find(isCause) ?? error;
}
