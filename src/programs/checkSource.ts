/** Checks a program without running it, so that an editor can do so while the user types. */
import { ProgramError } from '../lib/programError';
import type { ProgramErrorDetails } from '../lib/programError';
import type { ProgramWarning } from '../lib/programWarnings';
import { explainSyntaxError, findCodeFence, findMisplacedAwait } from './explainSyntaxError';
import { findSourceWarnings } from './findSourceWarnings';
import { SyntaxTree } from './syntaxTree';
import { transpileProgram } from './transpileProgram';

export interface SourceCheck {
  readonly error: ProgramErrorDetails | null;
  /** Empty if there is an error. */
  readonly warnings: readonly ProgramWarning[];
}

export function checkSource(source: string): SourceCheck {
  const tree = new SyntaxTree(source);
  try {
    transpileProgram(source);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    return { error: explainSyntaxError(tree, error.details), warnings: [] };
  }
  // The transpiler accepts both.
  const error = findCodeFence(tree) ?? findMisplacedAwait(tree);
  return { error, warnings: error === null ? findSourceWarnings(tree) : [] };
}
