/** Turns a Python exception, or a limit that stopped the program, into an error that says what to write instead. */
import type { ProgramErrorDetails } from '../../lib/programs/programError';
import { findClosestWord } from '../../scenario/validation/fuzzyMatch';
import { RESOURCE_ERRORS } from '../resourceErrors';
import { MODULES } from './describeMisuse';
import { explainSyntaxError, findPastedText } from './explainSyntaxError';
import type { StopReason } from './microPython';
import type { Method, PythonSource } from './pythonSource';

export interface Traceback {
  /** The program's lines, innermost first. */
  readonly lines: readonly number[];
  readonly name: string;
  readonly message: string;
}

export function parseTraceback(text: string): Traceback {
  const [, frames = '', name = '', message = ''] =
    /^(?:Traceback.*\n)?((?: {2}File .*\n)*)(\w*):? ?([^]*)/.exec(text) ?? [];
  const lines = [...frames.matchAll(/"program", line (\d+)/g)].map(([, line]) => Number(line));
  return { lines: lines.reverse(), name, message: message.trim().slice(0, 200) };
}

export const STOPS: Readonly<Record<StopReason, ProgramErrorDetails>> = {
  stepLimit: {
    ...RESOURCE_ERRORS.stepLimit,
    message:
      'The program did not finish within the step limit, which allows over a million iterations of a simple loop.',
  },
  recursion: RESOURCE_ERRORS.recursion,
  memory: {
    ...RESOURCE_ERRORS.memory,
    hint: 'Look for a list or a string that keeps growing, or for an endless loop. Memory is freed only between events.',
  },
};

const EXPORTS = ['Node', 'on_message', 'on_timer'];
const OTHER_SPELLINGS: Readonly<Record<string, string>> = {
  true: 'True',
  false: 'False',
  null: 'None',
  none: 'None',
  undefined: 'None',
  this: 'self',
  node: 'self',
  state: 'self',
  console: 'print()',
  format: 'an f-string',
  vars: 'self.__dict__',
  exit: 'return',
  quit: 'return',
};

const HINTS: readonly (readonly [RegExp, string])[] = [
  [
    /^unsupported types? for __or__: '(type|NoneType)'/,
    'In this Python, only annotations can join types with |. For an alias, use typing.Optional or typing.Union.',
  ],
  [
    /^unsupported types for __i?add__: 'str', '(int|float)'/,
    'To put a number into a text, use an f-string, as in f"node {self.id}".',
  ],
  [
    /^arg is an empty sequence/,
    'max() or min() was given nothing to compare. Add default=None, or check for an empty list first.',
  ],
  [
    /^unsupported types for .*'NoneType'/,
    'One of the values is None. Start it with a number, or handle None first, as in `best is None or value > best`.',
  ],
  [
    /^'NoneType' object isn't subscriptable|^'NoneType' object has no attribute 'get'/,
    'The value is None. At the first start, so is `saved`: write saved["term"] if saved else 0.',
  ],
  [
    /^'NoneType' object|^can't convert NoneType|'NoneType' has no len/,
    'The value is None. Check `is not None` first, or give the variable another initial value.',
  ],
  [/^unsupported types for .*'dict_view'/, 'In this Python, keys() is no set. Write set(my_dict).'],
  [
    /^'type' object isn't subscriptable/,
    'In this Python, only annotations can subscript a type. For an alias, use typing.List. For an enum such as Role, write getattr(Role, name).',
  ],
  [
    /^'type' object isn't iterable|'type' has no len/,
    'In this Python, an enum cannot be iterated. Add .__members__.values() to its name.',
  ],
  [
    /^__init__\(\) takes/,
    'Conclave creates the node without arguments. Write def __init__(self), and read self.id and self.peers.',
  ],
  [
    /^function doesn't take keyword arguments/,
    'In this Python, this built-in function takes its arguments only by position.',
  ],
  [
    /takes \d+ positional arguments but \d+ were given|^function missing|^unexpected keyword/,
    "Compare the call with the function's parameters. A method's first parameter is self, which the call does not pass.",
  ],
  [
    /^only slices with step=1/,
    'In this Python, only lists can be sliced with a step. Convert the value with list().',
  ],
  [/^'set' object has no attribute 'append'/, 'Call add().'],
  [/^'dict' object has no attribute 'add'/, '{} is an empty dict. For an empty set, write set().'],
  [/^'list' object has no attribute '(add|push)'/, 'Call append().'],
  [
    /^'(int|float|deque)' object has no attribute/,
    'Check the spelling and the type. This Python also lacks some methods, such as int.bit_count(), so you may have to write this one yourself.',
  ],
  [
    /^'str' object has no attribute/,
    'Check the spelling and the type. This Python also lacks some methods, such as str.title() and str.ljust(): use an f-string.',
  ],
  [
    /^'\w+' object isn't callable/,
    'Remove the parentheses, or check whether a variable has the same name as a method.',
  ],
];

const suggest = (name: string, names: readonly string[], prefix = ''): string | null => {
  const meant = findClosestWord(
    name,
    names.filter((other) => other !== name),
  );
  return meant && `Did you mean \`${prefix}${meant}\`?`;
};

function explainName(name: string, line: string, source: PythonSource): string {
  const members = source.listMemberNames();
  if (name === 'self')
    return 'Make self the first parameter of the method, and define the method inside the class.';
  if (EXPORTS.includes(name))
    return `Add it to the import: from conclave import ${EXPORTS.join(', ')}.`;
  if (MODULES.includes(name) && line.includes(`${name}.`)) return `Add the line import ${name}.`;
  if (members.includes(name)) return `Write self.${name}.`;
  if (/^(Enum|auto)$/.test(name)) return `Add the line from enum import ${name}.`;
  if (Object.hasOwn(OTHER_SPELLINGS, name)) return `Write ${OTHER_SPELLINGS[name]} instead.`;
  const variables = source.list('VariableName').map((node) => source.getText(node));
  return (
    suggest(name, [...EXPORTS, ...variables]) ??
    suggest(name, members, 'self.') ??
    "Check the spelling. A node's variables are attributes of self, and a message's fields are parameters of its handler."
  );
}

function findHint({ name, message, lines: [at] }: Traceback, source: PythonSource): string {
  const line = source.getLineText(at);
  const quoted =
    /'([^' ]+)'( isn't defined)?$/.exec(message)?.[1] ?? message.split(' ').at(-1) ?? '';
  const members = source.listMemberNames();
  if (message.startsWith('local variable referenced')) {
    const words = line.match(/(?<![.\w])\w+/g) ?? [];
    const meant = words.find((word) => members.includes(word));
    return meant === undefined
      ? 'Assign the variable first. To keep a value between events, make it an attribute of self.'
      : `Write self.${meant}.`;
  }
  if (name === 'NameError') return explainName(quoted, line, source);
  if (message.startsWith('The node has no attribute'))
    return (
      (members.includes(quoted) ? null : suggest(quoted, members, 'self.')) ??
      `Set self.${quoted} in on_start, before anything reads it.`
    );
  if (message.startsWith('type object')) {
    const names = source.classAttributes.map((node) => source.getText(node));
    return suggest(quoted, names) ?? 'Check the spelling.';
  }
  if (name === 'TypeError' && line.includes('.__dict__'))
    return 'In this Python, __dict__ is read-only. Call setattr().';
  if (/\bdict\(/.test(line) && /isn't iterable|wrong length/.test(message))
    return 'In this Python, dict() cannot copy a defaultdict or a Counter directly. Pass its .items().';
  if (name === 'TypeError' && line.includes('namedtuple('))
    return 'In this Python, namedtuple takes only a name and its fields. Pass every field when you create one.';
  if (quoted === 'cached_property') return 'Write @property instead.';
  if (name === 'ImportError' || /^'?module/.test(message))
    return /\bconclave\b/.test(line)
      ? (suggest(quoted, EXPORTS) ?? `conclave has only ${EXPORTS.join(', ')}.`)
      : 'Check the spelling. The modules of this Python have only their most common functions, so you may have to write this one yourself.';
  if (name === 'KeyError')
    return 'The key is missing. Check it with `in` first, or call get() for a dict and discard() for a set.';
  return (
    HINTS.find(([pattern]) => pattern.test(message))?.[1] ??
    'Fix the cause of the exception, or catch it.'
  );
}

const OPERATORS: Readonly<Record<string, string>> = {
  lt: '<',
  le: '<=',
  gt: '>',
  ge: '>=',
  add: '+',
  sub: '-',
  iadd: '+=',
  isub: '-=',
  mul: '*',
  or: '|',
};

/** MicroPython names an operator by its method. */
const nameOperator = (message: string): string =>
  message.replace(
    /(?<=^unsupported types for )__(\w+)__/,
    (method, name: string) => OPERATORS[name] ?? method,
  );

export function describeException(
  traceback: Traceback,
  source: PythonSource,
  isLoading: boolean,
): ProgramErrorDetails {
  const { name, message, lines } = traceback;
  if (name === 'MemoryError') return STOPS.memory;
  if (name === 'RuntimeError' && /^(pystack exhausted|maximum recursion)/.test(message))
    return STOPS.recursion;
  if (isLoading && /^(Syntax|Indentation)Error$/.test(name))
    return explainSyntaxError(source, lines[0] ?? 1, message);
  // MicroPython accepts any character beyond ASCII in a name.
  const pasted = name === 'NameError' ? findPastedText(source, lines[0]) : null;
  if (pasted !== null) return pasted;
  return {
    kind: name === 'ImportError' ? 'import' : 'exception',
    message: message === '' ? `${name}.` : `${name}: ${nameOperator(message).replace(/\.?$/, '.')}`,
    hint: findHint(traceback, source),
  };
}

/** Explains why a handler's parameters do not fit a message. Returns null if they do. */
export function describeFieldMismatch(
  method: Method,
  type: string,
  fields: readonly string[],
): ProgramErrorDetails | null {
  const [, sender, ...parameters] = method.parameters;
  const missing = parameters.find(({ name, isRequired }) => isRequired && !fields.includes(name));
  const extra = fields.find((field) => !parameters.some(({ name }) => name === field));
  const has =
    fields.length === 0 ? 'no fields' : `only ${fields.map((one) => `\`${one}\``).join(', ')}`;
  const signature = `def ${method.name}(${['self', 'sender', ...fields].join(', ')})`;
  const fail = (message: string, hint: string): ProgramErrorDetails => ({
    kind: 'exception',
    message,
    hint,
    line: method.lines.from,
  });
  if (sender !== undefined && fields.includes(sender.name))
    return fail(
      `The parameter \`${sender.name}\` of ${method.name} receives the sender's ID, but the ${type} message also has a field with that name.`,
      sender.name === 'sender'
        ? 'Remove that field, or rename it. Every handler gets the sender.'
        : `Write ${signature}.`,
    );
  if (missing !== undefined)
    return fail(
      `${method.name} needs the field \`${missing.name}\`, but the ${type} message has ${has}.`,
      `Send it with ${missing.name}=..., or write ${signature}. Each field is a parameter of its own.`,
    );
  if (extra === undefined || method.takesAnyField) return null;
  return fail(
    `The ${type} message has the field \`${extra}\`, but ${method.name} has no such parameter.`,
    `Write ${signature}.`,
  );
}
