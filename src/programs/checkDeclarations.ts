/** Checks what a program declares. */
import { ProgramError } from '../lib/programs/programError';
import type { ProgramLanguage } from '../lib/programs/programLanguage';
import type { Program } from './api';
import { formatArgument } from './interpreter';
import type { Argument, Declarations } from './interpreter';
import { PROGRAM_LIMITS } from './limits';

export interface ProgramManifest extends Pick<
  Declarations,
  'messageTypes' | 'timerNames' | 'handlers'
> {
  readonly language: ProgramLanguage;
  readonly properties: NonNullable<Program['properties']>;
  readonly heartbeats: readonly string[];
  readonly isRing: boolean;
}

const PROPERTIES = ['oneLeaderPerTerm', 'highestIdWins', 'lowestIdWins'] as const;

/** The form of message types, timers and roles. */
export const isValidName = (name: string): boolean =>
  /^[A-Za-z][\w .-]{0,39}$/.test(name) && !(name in Object.prototype);

/** Throws `ProgramError`. */
export function checkDeclarations(
  declared: Declarations,
  language: ProgramLanguage,
  source: string,
): ProgramManifest {
  const { messageTypes, timerNames, handlers, topology } = declared;
  const isPython = language === 'python';
  const list = isPython ? 'a list' : 'an array';
  /** The error is at the first line that contains `text` outside a comment. */
  const fail = (message: string, hint: string, text: string): never => {
    const line =
      source.split(/\r?\n/).findIndex((one) => one.split(/#|\/\//)[0]?.includes(text)) + 1;
    throw new ProgramError({ kind: 'definition', message, hint, ...(line > 0 && { line }) });
  };
  const checkNames = (table: string, names: readonly string[]): void => {
    if (names.length > PROGRAM_LIMITS.handlers)
      fail(`${table} has more than ${PROGRAM_LIMITS.handlers} handlers.`, 'Remove some.', table);
    const hint = 'Start with a letter, and use up to 40 letters, digits, hyphens or underscores.';
    for (const name of names.filter((one) => !isValidName(one)))
      fail(`${formatArgument(name, language)} cannot be used as a name in ${table}.`, hint, name);
  };
  const readList = <T extends string>(
    key: 'properties' | 'heartbeats',
    allowed: readonly T[],
  ): T[] => {
    const hint = `Use ${list} with any of: ${allowed.join(', ')}.`;
    const items = declared[key] ?? fail(`${key} is not ${list}.`, hint, key);
    for (const item of items.filter((one) => !(allowed as readonly Argument[]).includes(one)))
      fail(`${key} cannot contain ${formatArgument(item, language)}.`, hint, key);
    return allowed.filter((item) => items.includes(item));
  };

  checkNames(isPython ? '@on_message' : 'onMessage', messageTypes);
  checkNames(isPython ? '@on_timer' : 'onTimer', timerNames);
  if (topology !== undefined && topology !== 'ring') {
    const message = `Unknown topology ${formatArgument(topology, language)}.`;
    fail(message, "Use 'ring', or remove it.", 'topology');
  }
  return {
    language,
    messageTypes,
    timerNames,
    handlers,
    properties: readList('properties', PROPERTIES),
    heartbeats: readList('heartbeats', messageTypes),
    isRing: topology === 'ring',
  };
}
