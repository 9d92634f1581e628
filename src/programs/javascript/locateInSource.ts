/** Relates an error in the compiled script to the source. Compiling keeps each line's number, but not its columns. */
import type { ProgramErrorDetails } from '../../lib/programs/programError';

const MAX_CONTEXT = 20;
const MIN_CONTEXT = 3;

/** Finds the text at `offset` in the source line. Falls back on the start of the line's code. */
function mapOffset(compiled: string, source: string, offset: number): number {
  if (source.startsWith(compiled.slice(0, offset + 1))) return offset;
  if (source.endsWith(compiled.slice(offset))) return source.length - (compiled.length - offset);
  for (let length = MAX_CONTEXT; length >= MIN_CONTEXT; length--) {
    const found = source.indexOf(compiled.slice(offset, offset + length));
    if (found >= 0) return found;
  }
  return Math.max(0, source.search(/\S/));
}

/** QuickJS does not say what is not a function, and the transpiler drops namespaces. */
function nameCause(
  { message }: ProgramErrorDetails,
  before: string,
  source: string,
): Partial<ProgramErrorDetails> {
  const callee = /[\w$]+(\??\.[\w$]+)*$/.exec(before.slice(-100).trimEnd())?.[0];
  if (message === 'TypeError: not a function.' && callee !== undefined)
    return { message: `TypeError: \`${callee}\` is not a function.` };
  const name = /^ReferenceError: '?(\w+)'? is not defined/.exec(message)?.[1];
  if (name === undefined || !new RegExp(`\\b(namespace|module)\\s+${name}\\b`).test(source))
    return {};
  return {
    message: `\`${name}\` is a TypeScript namespace, and namespaces are removed along with the types.`,
    hint: `Use an object instead, as in const ${name} = { ... }.`,
  };
}

export function locateInSource(
  details: ProgramErrorDetails,
  compiled: string,
  source: string,
): ProgramErrorDetails {
  const { line, column } = details;
  if (line === undefined || column === undefined) return details;
  const [compiledLine = '', sourceLine = ''] = [compiled, source].map(
    (text) => text.split('\n')[line - 1],
  );
  const cause = nameCause(details, compiledLine.slice(0, column - 1), source);
  return { ...details, ...cause, column: mapOffset(compiledLine, sourceLine, column - 1) + 1 };
}
