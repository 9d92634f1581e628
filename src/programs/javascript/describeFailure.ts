/** Turns an exception in the sandbox into an error with a position and a hint. */
import type { ProgramErrorDetails, ProgramErrorKind } from '../../lib/programs/programError';
import type { CallSite } from '../callMonitor';
import type { RequestedEffect } from '../interpreter';
import { RESOURCE_ERRORS } from '../resourceErrors';

/** A misuse of the API, which has a `kind` and a `hint`, or an exception, which has a `name`. */
export interface GuestFailure {
  readonly kind?: ProgramErrorKind;
  readonly hint?: string;
  /** Empty if the thrown value was not an `Error`. */
  readonly name?: string;
  readonly message: string;
  readonly stack: string;
  readonly line?: number;
  /** Set while a node starts, to tell `init` from `onStart`. */
  readonly handler: string;
  readonly logs: readonly string[];
  readonly effects: readonly RequestedEffect[];
}

export const SYNTAX_HINT =
  'Look for a typo, or a missing bracket or comma, at or before this position.';

const EXCEPTION_HINTS: readonly (readonly [RegExp, string])[] = [
  [/^'?module'? is not defined/, 'Write export default { ... } instead of module.exports.'],
  [/^'?require'? is not defined/, 'A program cannot load modules. Keep it in one file.'],
  [/^'?clear(Timeout|Interval)'? is not defined/, 'Call node.cancelTimer() instead.'],
  [/^'?Intl'? is not defined/, 'A program has no locales. Build the text yourself.'],
  [
    /^'?(setImmediate|queueMicrotask|sleep)'? is not defined/,
    'Call node.setTimer() and continue in onTimer.',
  ],
  [/^'?crypto'? is not defined/, 'Call node.random() or Math.random(), which follow the seed.'],
  [
    /^'?(state|node|message|from)'? is not defined/,
    'Handlers receive (state, node, message, from). Name the parameter, and pass it on to helpers.',
  ],
  [
    /^'?(fetch|window|self|document|process|localStorage|XMLHttpRequest|WebSocket)'? is not defined/,
    'A program has no access to the network, the page or files. Use the methods of `node`.',
  ],
  [
    /is not defined/,
    "Check the spelling, or declare the variable. A node's variables belong in `state`.",
  ],
  [
    /read-only|not extensible|no setter/,
    '`node` and the globals are read-only. Keep your variables in `state`.',
  ],
  [
    /^not a function/,
    'Check the name of the function. Handlers receive (state, node, message, from), in that order. Define helpers at the top level, and call them without `this`.',
  ],
  [
    /of (undefined|null)$/,
    'Check that init() sets this variable, or that the sender includes this field.',
  ],
];

interface Circumstances {
  readonly isInterrupted: boolean;
  readonly isMemoryFull: boolean;
}

function classify(
  failure: GuestFailure | null,
  { isInterrupted, isMemoryFull }: Circumstances,
): ProgramErrorDetails {
  const { kind, hint = '', name = '', message = 'null', stack = '' } = failure ?? {};
  if (kind !== undefined) return { kind, message, hint };
  if (isInterrupted) return RESOURCE_ERRORS.stepLimit;
  if (message === 'stack overflow') return RESOURCE_ERRORS.recursion;
  // QuickJS throws null if there is no memory left for an error object.
  if (/^(out of memory|string too long)$/.test(message) || (isMemoryFull && message === 'null'))
    return RESOURCE_ERRORS.memory;
  const text = `${name === '' ? 'The program threw' : `${name}:`} ${message.replace(/\.?$/, '.')}`;
  // An error from the parser has a position but no function.
  if (name === 'SyntaxError' && /^\s*at program:/.test(stack))
    return { kind: 'syntax', message: text, hint: SYNTAX_HINT };
  const known = EXCEPTION_HINTS.find(([pattern]) => pattern.test(message))?.[1];
  return {
    kind: 'exception',
    message: text,
    hint: known ?? 'Fix the cause of the exception, or catch it.',
  };
}

/** `failure` is null if the exception could not be read. Without a position in the stack, the site's line is used. */
export function describeFailure(
  failure: GuestFailure | null,
  site: CallSite,
  circumstances: Circumstances,
): ProgramErrorDetails {
  const { stack = '', handler = '', logs = [], line: ownLine } = failure ?? {};
  const [, line, column] = /\bprogram:(\d+):(\d+)/.exec(stack) ?? [];
  return {
    ...classify(failure, circumstances),
    ...site,
    ...(handler !== '' && { handler }),
    ...(typeof ownLine === 'number' && { line: ownLine }),
    ...(line !== undefined && { line: Number(line), column: Number(column) }),
    ...(logs.length > 0 && { logs }),
  };
}
