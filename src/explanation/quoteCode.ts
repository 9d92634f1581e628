/** Quotes the functions that ran in some calls. A missing line is a common bug, so functions are quoted whole. */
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

/** Finds the top-level declaration around a line by its indentation. */
function findDeclaration(source: readonly string[], line: number): LineRange {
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

/** Finds the short top-level declarations that these lines mention, such as constants and helpers that use no state. */
function listMentioned(source: readonly string[], lines: readonly number[]): readonly LineRange[] {
  const words = new Set(
    lines.flatMap((line) => source[line - 1]?.match(/(?<![.\w$])[\w$]+/g) ?? []),
  );
  return source
    .flatMap((text, index) => {
      const [, name = ''] = /^(?:const|let|var|function) ([\w$]+)/.exec(text) ?? [];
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
    const ran = call.accesses?.flatMap(({ lines }) => lines) ?? [];
    const own = [call.handler, ...(call.isStart ? ['init'] : [])].flatMap(
      (name) => findHandlerLines(run, name) ?? [],
    );
    const functions = ran.map(
      (line) =>
        handlers.find(({ from, to }) => from <= line && line <= to) ??
        findDeclaration(source, line),
    );
    const lines = [...own, ...functions].flatMap((range) =>
      listLines(range).filter(
        (line) =>
          range.to - range.from < MAX_FUNCTION_LINES ||
          ran.some((one) => Math.abs(one - line) <= 1),
      ),
    );
    const added = [
      ...new Set([...lines, ...listMentioned(source, lines).flatMap(listLines)]),
    ].filter((line) => !quoted.has(line));
    if (quoted.size > 0 && quoted.size + added.length > MAX_LINES) continue;
    for (const line of added.slice(0, MAX_LINES)) quoted.add(line);
  }
  return [...quoted]
    .sort((a, b) => a - b)
    .map((line) => ({ line, text: (source[line - 1] ?? '').replaceAll('\t', '  ').trimEnd() }))
    .map(({ line, text }) => ({ line, text: shorten(escapeInvisible(text), MAX_LINE_LENGTH) }));
}
