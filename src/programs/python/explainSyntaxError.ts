/** Adds a hint to Python's syntax errors, and recognizes the habits of other languages and pasted text. */
import type { ProgramErrorDetails } from '../../lib/programs/programError';
import { recognizeLanguage } from '../../lib/programs/programLanguage';
import { explainCharacter, findMarkdownFence, listForeignText } from '../foreignText';
import type { Explanation } from '../foreignText';
import type { PythonSource } from './pythonSource';

const notPython = (what: string, hint: string): Explanation => [`Python has no ${what}.`, hint];

/** The patterns apply to the line without its strings and its comment. The first that matches explains the error. */
const CAUSES: readonly (readonly [RegExp, Explanation])[] = [
  [/&&|\|\||!(?!=)/, notPython('`&&`, `||` or `!`', 'Write and, or and not.')],
  [/[=!]==/, notPython('`===` or `!==`', 'Write == or !=.')],
  [/\+\+|--\s*;?\s*$/, notPython('`++` or `--`', 'Write += 1 or -= 1.')],
  [/^\s*\/[/*]/, notPython('`//` comments', 'Start a comment with #.')],
  [/^\s*else\s+if\b/, notPython('`else if`', 'Write elif.')],
  [/^\s*(let|const|var) \w/, notPython('`let`, `const` or `var`', 'Assign the variable directly.')],
  [/^\s*print\s+[^\s(=]/, ['`print` is a function.', 'Put its arguments in parentheses.']],
  [
    /[(,]\s*(from|class|in|is|lambda|global|pass)\s*[,)=:]/,
    ['A keyword such as `from` cannot be a name.', 'Use another name, such as sender.'],
  ],
  [
    /^\s*(if|elif|while)\b[^(=]*[^=!<>:]=(?!=)/,
    ['A condition cannot contain `=`.', 'To compare, write ==.'],
  ],
];

/** By Python's own message. */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [/^TabError/, 'Indent every line with spaces only.'],
  [
    /^IndentationError/,
    'Indent the lines of a block by the same number of spaces, and use no tabs.',
  ],
  [/never closed/, 'Add the closing bracket.'],
  [/unterminated/, 'Add the closing quote.'],
  [/expected ':'/, 'Add a colon at the end of the line, before any comment.'],
];

const stripStrings = (line: string): string =>
  line.replaceAll(/(['"])(\\.|(?!\1).)*\1|#.*/g, (text) => (text.startsWith('#') ? '' : 'x'));

function explainLine(source: PythonSource, line: number, text: string): [Explanation, number] {
  const header = /expected an indented block.* on line (\d+)/.exec(text)?.[1];
  if (header !== undefined) {
    const hint = 'Indent the next line. If the block has only a comment so far, add `pass`.';
    return [['The block after this line is empty.', hint], Number(header)];
  }
  const code = stripStrings(source.getLineText(line));
  const cause = /Indentation|Tab|unterminated/.test(text)
    ? undefined
    : CAUSES.find(([pattern]) => pattern.test(code))?.[1];
  const hint =
    HINTS.find(([pattern]) => pattern.test(text))?.[1] ??
    'Look for a typo, or a missing bracket or comma, on or before this line.';
  return [cause ?? [text.replace(/(?<![.?])$/, '.'), hint], line];
}

/** After the line of an error, the tree may no longer tell code from strings. */
function findPastedText(source: PythonSource, lastLine: number): ProgramErrorDetails | null {
  const isCode = (offset: number): boolean => {
    const node = source.root.resolve(offset, 1);
    const isString =
      /String$|^Format(Spec|Conversion)/.test(node.name) && node.getChild('⚠') === null;
    return node.name !== 'Comment' && !isString;
  };
  const foreign = listForeignText(source.text, isCode, [
    [/[^\S \t\r\n\f]|\p{Cf}/gu, explainCharacter],
  ]);
  return (
    findMarkdownFence(source.text, isCode) ??
    foreign.find(({ line = 0 }) => line <= lastLine) ??
    null
  );
}

/** `text` is the exception's name and message. */
export function explainSyntaxError(
  source: PythonSource,
  reported: number,
  text: string,
): ProgramErrorDetails {
  if (recognizeLanguage(source.text) === 'javascript') {
    const hint = 'Set "language" to "javascript", or remove that key.';
    return { kind: 'syntax', message: 'This is JavaScript, not Python.', hint, line: reported };
  }
  const [[message, hint], line] = explainLine(source, reported, text);
  return findPastedText(source, reported) ?? { kind: 'syntax', message, hint, line };
}
