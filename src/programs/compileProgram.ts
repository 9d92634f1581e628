/** Turns a program's source into a script that assigns its default export to `exports`. Every line keeps its number. */
import { ProgramError } from '../lib/programError';

/** The replacement has the same length, so that columns stay the same too. */
const [EXPORT_DEFAULT, ASSIGNMENT] = ['export default', 'exports.value='];

const isSyntaxError = (error: unknown): boolean =>
  error instanceof ProgramError && error.details.kind === 'syntax';

/**
 * Passes the script to `load` and returns its result. Plain JavaScript needs only `export default` replaced. If that
 * does not parse, the source has types, imports, other exports or a syntax error, and the transpiler is loaded.
 */
export async function compileProgram<T>(source: string, load: (script: string) => T): Promise<T> {
  // A shebang is valid only at the very start of a script, and the sandbox wraps the script in a function.
  const text = source.replace(/^#!/, '//');
  try {
    return load(text.replace(new RegExp(`(?<=^[ \\t]*)${EXPORT_DEFAULT}\\b`, 'm'), ASSIGNMENT));
  } catch (error) {
    if (!isSyntaxError(error)) throw error;
  }
  return load((await import('./transpileProgram')).transpileProgram(text));
}
