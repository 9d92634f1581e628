/** Strips a program's types, and converts its imports and exports. Loaded only when needed. */
import { transform } from 'sucrase';
import { ProgramError } from '../../lib/programs/programError';
import { SYNTAX_HINT } from './describeFailure';

export function transpileProgram(source: string): string {
  try {
    const { code } = transform(source, {
      transforms: ['typescript', 'imports'],
      disableESTransforms: true,
      keepUnusedImports: true,
      preserveDynamicImport: true,
    });
    // Imports have become calls of `require`, which otherwise does not exist in the sandbox.
    return /\brequire\(['"]/.test(code) ? `var require=__importModule;${code}` : code;
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number; column: number } };
    throw new ProgramError({
      kind: 'syntax',
      message: `SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, '').replace(/\.?$/, '.')}`,
      hint: SYNTAX_HINT,
      ...(loc !== undefined && { line: loc.line, column: loc.column }),
    });
  }
}

/** True if the source is valid TypeScript, but not valid JavaScript. */
export function needsTypeScript(source: string): boolean {
  const parses = (transforms: 'typescript'[]): boolean => {
    try {
      transform(source, { transforms, disableESTransforms: true });
      return true;
    } catch {
      return false;
    }
  };
  return !parses([]) && parses(['typescript']);
}
