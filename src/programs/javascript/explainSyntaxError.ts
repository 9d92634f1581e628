/** Names the cause of a syntax error where the parser's own message would mislead. */
import type { ProgramErrorDetails } from '../../lib/programs/programError';
import { createSyntaxError, findMarkdownFence, listForeignText } from '../foreignText';
import type { TextPattern } from '../foreignText';
import { findAncestor, isFunction } from './syntaxTree';
import type { SyntaxTree } from './syntaxTree';

const DECORATOR: TextPattern = [
  /(?<=^\s*)@\w+/gm,
  (text) => [`Decorators such as ${text} are not supported.`, 'Call the function directly.'],
];

const PYTHON: TextPattern = [
  /^from [\w.]+ import |^class \w+(\(.*\))?:|(?<=^\s*)def \w+\(/gm,
  () => [
    'This line is Python, but the program is JavaScript.',
    'A program has one language. To write Python, delete the JavaScript, including `export default`.',
  ],
];

/** A string without its closing quote counts as code. */
function isCode(tree: SyntaxTree, offset: number): boolean {
  const node = tree.root.resolve(offset, 1);
  const text = tree.getText(node);
  if (node.name === 'String') return !text.slice(1).endsWith(text.charAt(0));
  return !/Comment|TemplateString|RegExp/.test(node.name);
}

/** A fence can even parse, as a tagged template. */
export const findCodeFence = ({ source, root }: SyntaxTree): ProgramErrorDetails | null =>
  findMarkdownFence(source, (offset) => !root.resolve(offset, 1).name.endsWith('Comment'));

export function findMisplacedAwait(tree: SyntaxTree): ProgramErrorDetails | null {
  const misplaced = tree
    .list('await')
    .find((node) => !findAncestor(node, isFunction)?.getChild('async'));
  if (misplaced === undefined) return null;
  return createSyntaxError(tree.source, misplaced.from, [
    'A program cannot use `await`, because a handler must return before anything else happens.',
    'Remove `await`. A reply arrives in onMessage. To wait, call node.setTimer() and continue in onTimer.',
  ]);
}

export function explainSyntaxError(
  tree: SyntaxTree,
  error: ProgramErrorDetails,
): ProgramErrorDetails {
  const foreign = listForeignText(tree.source, (offset) => isCode(tree, offset), [
    PYTHON,
    DECORATOR,
  ]);
  // After an earlier mistake, the tree may no longer tell code from strings.
  const isCause = (cause: ProgramErrorDetails | null): boolean =>
    cause?.line !== undefined && cause.line <= (error.line ?? Infinity);
  return findCodeFence(tree) ?? [...foreign, findMisplacedAwait(tree)].find(isCause) ?? error;
}
