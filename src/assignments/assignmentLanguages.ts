/** What an assignment offers in each language. Loading this file does not load the sandbox. */
import { PROGRAM_LANGUAGES, recognizeLanguage } from '../lib/programs/programLanguage';
import type { ProgramLanguage } from '../lib/programs/programLanguage';
import type { Assignment } from './types';

export const listLanguages = ({ language }: Assignment): readonly ProgramLanguage[] =>
  language === undefined ? PROGRAM_LANGUAGES : [language];

export const getStarterLanguage = ({ starter, language }: Assignment): ProgramLanguage =>
  recognizeLanguage(starter) ?? language ?? 'javascript';

/** Returns null if the assignment has no starter in this language. */
export function findStarter(assignment: Assignment, language: ProgramLanguage): string | null {
  const { starter, pythonStarter } = assignment;
  if (language === 'python' && pythonStarter !== undefined) return pythonStarter;
  return getStarterLanguage(assignment) === language ? starter : null;
}

/** Returns the language in which to start: the preferred one if it is allowed and has a starter. */
export function chooseLanguage(
  assignment: Assignment,
  preferred: ProgramLanguage,
): ProgramLanguage {
  if (assignment.language !== undefined) return assignment.language;
  return findStarter(assignment, preferred) === null ? getStarterLanguage(assignment) : preferred;
}
