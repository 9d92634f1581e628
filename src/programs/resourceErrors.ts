/** The errors of a program that an interpreter had to stop. */
import type { ProgramErrorDetails } from '../lib/programs/programError';
import { PROGRAM_LIMITS } from './limits';

export const RESOURCE_ERRORS = {
  stepLimit: {
    kind: 'stepLimit',
    message: `The program did not finish within ${PROGRAM_LIMITS.operations / 1_000_000} million steps, which is ${PROGRAM_LIMITS.operations / 2_000_000} million iterations of a simple loop.`,
    hint: 'Look for an endless loop. A handler cannot wait: it must return before any message arrives or time passes.',
  },
  recursion: {
    kind: 'recursion',
    message: 'The call stack overflowed.',
    hint: 'Look for functions that call themselves or each other without end.',
  },
  memory: {
    kind: 'memory',
    message: `The program used more than ${PROGRAM_LIMITS.memoryMiB} MiB of memory.`,
    hint: 'Look for an array or a string that keeps growing.',
  },
  async: {
    kind: 'async',
    message: 'The program uses a promise or import(), which would never continue.',
    hint: 'Remove async, await and then(). To wait, call node.setTimer() and continue in onTimer.',
  },
} as const satisfies Record<string, ProgramErrorDetails>;
