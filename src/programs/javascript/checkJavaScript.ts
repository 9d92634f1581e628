/** Checks a JavaScript or TypeScript program without running it. */
import { ProgramError } from '../../lib/programs/programError';
import type { SourceCheck } from '../interpreter';
import { explainSyntaxError, findCodeFence, findMisplacedAwait } from './explainSyntaxError';
import { findSourceWarnings } from './findSourceWarnings';
import { SyntaxTree } from './syntaxTree';
import { transpileProgram } from './transpileProgram';

export function checkJavaScript(source: string): SourceCheck {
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
