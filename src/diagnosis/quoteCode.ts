/** Quotes the functions that ran in some calls. A missing line is a common bug, so functions are quoted whole. */
import { nameHandler } from '../lib/programs/programApiNames';
import type { ProgramLanguage } from '../lib/programs/programLanguage';
import { findHandlerLines } from './describeCall';
import { escapeInvisible, shorten } from './formatValues';
import type { HandlerCall } from './handlerCall';
import type { RecordedRun } from './recordRun';
import type { Explanation, LineRange } from './types';

const MAX_LINES = 45;
/** Of a longer function, only the lines that are known to have run are quoted, with their neighbors. */
const MAX_FUNCTION_LINES = 22;
const MAX_MENTIONED_LINES = 4;
const MAX_LINE_LENGTH = 160;

const listLines = ({ from, to }: LineRange): number[] =>
  Array.from({ length: to - from + 1 }, (_, offset) => from + offset);

const getIndent = (text = ''): number => (text.trim() === '' ? Infinity : text.search(/\S/));

/** Finds the Python function around a line, or else the statement that starts there. */
function findPythonDeclaration(source: readonly string[], line: number): LineRange {
  let [from, to] = [line, line];
  const isFunction = (at: number): boolean => /^\s*def /.test(source[at - 1] ?? '');
  for (let at = line, indent = Infinity; at >= 1 && !isFunction(from); at--) {
    if (getIndent(source[at - 1]) >= indent) continue;
    indent = getIndent(source[at - 1]);
    if (isFunction(at)) from = at;
  }
  for (
    let at = line;
    at < source.length && getIndent(source[at]) > getIndent(source[from - 1]);
    at++
  )
    if (source[at]?.trim() !== '') to = at + 1;
  return { from, to };
}

/** Finds the top-level declaration around a line by its indentation. */
function findJavaScriptDeclaration(source: readonly string[], line: number): LineRange {
  const isInside = (at: number): boolean => /^(\s|$)/.test(source[at - 1] ?? '.');
  let [from, to] = [line, line];
  while (from > 1 && isInside(from)) from--;
  while (
    /^\s+\S/.test(source[to] ?? '') ||
    (source[to] === '' && /^\s+\S/.test(source[to + 1] ?? ''))
  )
    to++;
  return { from, to: /^[}\])]/.test(source[to] ?? '') ? to + 1 : to };
}

/** `mention` matches a use of a name, and `declaration` the line that declares one. */
const SYNTAX = {
  javascript: {
    findDeclaration: findJavaScriptDeclaration,
    mention: /(?<![.\w$])[\w$]+/g,
    declaration: /(?<=^(?:const|let|var|function) )[\w$]+/,
  },
  python: {
    findDeclaration: findPythonDeclaration,
    mention: /(?<![.\w])\w+|(?<=\bself\.)\w+/g,
    declaration: /(?<=^\s*def )\w+|^\w+(?= *[:=])|(?<=^\s+)[A-Z_]+(?= *[:=])/,
  },
} as const;

/** Finds the short declarations that these lines mention, such as constants and helpers that use no state. */
function listMentioned(
  source: readonly string[],
  lines: readonly number[],
  { findDeclaration, mention, declaration }: (typeof SYNTAX)[ProgramLanguage],
): readonly LineRange[] {
  const words = new Set(lines.flatMap((line) => source[line - 1]?.match(mention) ?? []));
  return source
    .flatMap((text, index) => {
      const [name = ''] = declaration.exec(text) ?? [];
      return words.has(name) ? findDeclaration(source, index + 1) : [];
    })
    .filter(({ from, to }) => to - from < MAX_MENTIONED_LINES);
}

/** The calls are in order of importance. */
export function quoteCode(run: RecordedRun, calls: readonly HandlerCall[]): Explanation['code'] {
  const source = (run.algorithm.program ?? '').split(/\r?\n/);
  const handlers = run.algorithm.rules.flatMap(({ sourceLines }) => sourceLines ?? []);
  const quoted = new Set<number>();
  for (const call of calls) {
    const syntax = SYNTAX[call.language];
    const ran = call.accesses?.flatMap(({ lines }) => lines) ?? [];
    const own = [
      call.handler,
      ...(call.isStart ? [nameHandler(call.language, 'init')] : []),
    ].flatMap((name) => findHandlerLines(run, name) ?? []);
    const functions = ran.map(
      (line) =>
        handlers.find(({ from, to }) => from <= line && line <= to) ??
        syntax.findDeclaration(source, line),
    );
    const lines = [...own, ...functions].flatMap((range) =>
      listLines(range).filter(
        (line) =>
          range.to - range.from < MAX_FUNCTION_LINES ||
          ran.some((one) => Math.abs(one - line) <= 1),
      ),
    );
    const added = [
      ...new Set([...lines, ...listMentioned(source, lines, syntax).flatMap(listLines)]),
    ].filter((line) => !quoted.has(line));
    if (quoted.size > 0 && quoted.size + added.length > MAX_LINES) continue;
    for (const line of added.slice(0, MAX_LINES)) quoted.add(line);
  }
  return [...quoted]
    .sort((a, b) => a - b)
    .map((line) => ({ line, text: (source[line - 1] ?? '').replaceAll('\t', '  ').trimEnd() }))
    .map(({ line, text }) => ({ line, text: shorten(escapeInvisible(text), MAX_LINE_LENGTH) }));
}
