/** Finds indentation whose meaning depends on the width of a tab. Python refuses it, but MicroPython would run other blocks than the author saw. */
import type { ProgramErrorDetails } from '../../lib/programs/programError';

const STRING_OR_COMMENT = /("""|''')(?:\\[^]|[^\\])*?\1|(["'])(?:\\[^]|[^\\\n])*?\2|#[^\n]*/g;
const TAB_WIDTH = 8;

const measure = (indent: string): number =>
  [...indent].reduce((at, char) => at + (char === '\t' ? TAB_WIDTH - (at % TAB_WIDTH) : 1), 0);

/** Yields the number and the indentation of each line that starts a statement. */
function* listIndents(text: string): Generator<readonly [number, string]> {
  // The further lines of a string become lines inside brackets.
  const code = text.replaceAll(STRING_OR_COMMENT, (one) =>
    one.startsWith('#') ? '' : `(${one.replaceAll(/[^\n]/g, '')})`,
  );
  let [depth, isContinued] = [0, false];
  for (const [at, line] of code.split('\n').entries()) {
    const start = line.search(/[^ \t]/);
    if (depth === 0 && !isContinued && start >= 0) yield [at + 1, line.slice(0, start)];
    depth += line.split(/[([{]/).length - line.split(/[)\]}]/).length;
    isContinued = line.endsWith('\\');
  }
}

export function findTabError(text: string): ProgramErrorDetails | null {
  const blocks: string[] = [];
  for (const [line, indent] of listIndents(text)) {
    while (measure(indent) < measure(blocks.at(-1) ?? '')) blocks.pop();
    const outer = blocks.at(-1) ?? '';
    const step = Math.sign(measure(indent) - measure(outer));
    if (step !== Math.sign(indent.length - outer.length)) {
      const message = 'TabError: the indentation mixes tabs and spaces.';
      return { kind: 'syntax', message, hint: 'Indent every line with spaces only.', line };
    }
    if (step > 0) blocks.push(indent);
  }
  return null;
}
