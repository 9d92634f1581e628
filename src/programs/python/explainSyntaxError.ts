/** MicroPython says only "invalid syntax" and the line, also for valid Python that it lacks. This names the cause. */
import type { ProgramErrorDetails } from '../../lib/programs/programError';
import { recognizeLanguage } from '../../lib/programs/programLanguage';
import { explainCharacter, findMarkdownFence, listForeignText } from '../foreignText';
import type { Explanation } from '../foreignText';
import type { PythonSource } from './pythonSource';

const lacks = (what: string, hint: string): Explanation => [`This Python has no ${what}.`, hint];
const notPython = (what: string, hint: string): Explanation => [`Python has no ${what}.`, hint];

/** The patterns apply to the line without its strings and its comment. The first that matches explains the error. */
const CAUSES: readonly (readonly [RegExp, Explanation])[] = [
  [/^\s*(match|case)\b[^=]*:\s*$/, lacks('`match` statement', 'Write if, elif and else instead.')],
  [
    /(\b(return|in)|=)\s*([^()]*,)?\s*\*[\w(]/,
    lacks('`*` in a tuple without parentheses', 'Put the tuple in parentheses.'),
  ],
  [/^\s*def .*[(,]\s*\/\s*[,)]/, lacks('positional-only parameters', 'Remove the `/`.')],
  [/^\s*with\s*\(/, lacks('parentheses around the items of `with`', 'Remove them.')],
  [/^\s*except\s*\*/, lacks('`except*`', 'Write except.')],
  [
    /^\s*(type \w+.*=|(def|class) \w+\[)/,
    lacks('`type` statement or type parameters', 'Remove it. Annotations are ignored.'),
  ],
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
  [
    /^\s*(def|class|if|elif|else|for|while|try|except|finally|with)\b(?!.*:(\s*$|[^\])}]*$)).*[^\s(,[{\\]\s*$|^\s*(else|try|finally)\s*$/,
    ['This line does not end with a colon.', 'Add `:` at its end, before any comment.'],
  ],
  [/['"]/, ['A string has no closing quote.', 'Add it on the same line.']],
];

const stripStrings = (line: string): string =>
  line.replaceAll(/(['"])(\\.|(?!\1).)*\1|#.*/g, (text) => (text.startsWith('#') ? '' : 'x'));
const getIndent = (line: string): number => line.search(/\S/);

/** Returns the line of the innermost bracket that is still open at the start of `line`. */
function findOpenBracket(code: readonly string[], line: number): number | undefined {
  const open: number[] = [];
  for (const [index, text] of code.slice(0, line - 1).entries()) {
    for (const [bracket] of text.matchAll(/[([{)\]}]/g))
      if ('([{'.includes(bracket)) open.push(index + 1);
      else open.pop();
  }
  return open.at(-1);
}

/** MicroPython reports the statement before the line whose indentation matches no outer block. */
function findUnmatchedIndent(code: readonly string[], reported: number): number {
  const indents = code.map(getIndent);
  const index = indents.findIndex((indent, at) => {
    if (at < reported - 1 || indent < 0 || findOpenBracket(code, at + 1) !== undefined)
      return false;
    const earlier = indents.slice(0, at).filter((one) => one >= 0);
    return indent < (earlier.at(-1) ?? 0) && earlier.findLast((one) => one <= indent) !== indent;
  });
  return index < 0 ? reported : index + 1;
}

function explainLine(source: PythonSource, line: number, text: string): [Explanation, number] {
  const code = source.text
    .replaceAll(/("""|''')[^]*?\1/g, (string) => `x${string.replaceAll(/[^\n]/g, '')}`)
    .split(/\r?\n/)
    .map(stripStrings);
  const own = code[line - 1] ?? '';
  const before = code.slice(0, line - 1).findLastIndex((one) => one.trim() !== '');
  const previous = code[before] ?? '';
  const open = findOpenBracket(code, line);
  if (/indent/i.test(text)) {
    const hint = 'Indent the lines of a block by the same number of spaces, and use no tabs.';
    const at = text.startsWith('unindent') ? findUnmatchedIndent(code, line) : line;
    return [[`IndentationError: ${text}.`, hint], at];
  }
  if (/:\s*$/.test(previous) && open === undefined && getIndent(own) <= getIndent(previous)) {
    const hint = 'Indent the next line. If the block has only a comment so far, add `pass`.';
    return [['The block after this line is empty.', hint], before + 1];
  }
  const cause = CAUSES.find(([pattern]) => pattern.test(own))?.[1];
  const startsStatement = /^\s*(def |class |@|if |for |return\b|self\.|$)/.test(own);
  if (open !== undefined && (cause === undefined ? startsStatement : /colon/.test(cause[0])))
    return [['A bracket on this line is never closed.', 'Add the closing bracket.'], open];
  if (cause !== undefined) return [cause, line];
  const hint = 'Look for a typo, or a missing bracket or comma, on or before this line.';
  return [[`SyntaxError: ${text}.`, hint], line];
}

/** After the line of an error, the tree may no longer tell code from strings. */
export function findPastedText(
  source: PythonSource,
  lastLine = Infinity,
): ProgramErrorDetails | null {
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

/** `text` is MicroPython's message. */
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
