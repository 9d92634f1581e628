/** The languages of users' programs, and how to tell them apart. */

export const PROGRAM_LANGUAGES = ['javascript', 'python'] as const;

/** `javascript` includes TypeScript. */
export type ProgramLanguage = (typeof PROGRAM_LANGUAGES)[number];

export const LANGUAGE_NAMES = { javascript: 'JavaScript', python: 'Python' } as const;
export const LANGUAGE_EXTENSIONS = { javascript: '.js', python: '.py' } as const;

export const PROGRAM_EXTENSION = /\.([cm]?[jt]s|py)$/i;

/** Every working JavaScript program has one of these. */
const JAVASCRIPT =
  /^[^#\n]*\bexport\s*(default\b|\{)|^[^#\n]*\bexports\s*[.[=]|^[^#\n]*['"`/].*\bexport default\b/m;
const PYTHON = /^from [\w.]+ import |^class \w+(\(.*\))?:|^[ \t]*def \w+ ?\(/m;
/** These decide if a comment or a name looks like the other language. */
const JAVASCRIPT_START = /^[ \t]*(export\s+default\b|module\.exports\b)/m;
const PYTHON_START = /^(from conclave import|import conclave\b)/m;

/** Returns null if the text does not show its language, as when it is empty. */
export function recognizeLanguage(source: string): ProgramLanguage | null {
  if (PYTHON_START.test(source) && !JAVASCRIPT_START.test(source)) return 'python';
  if (JAVASCRIPT.test(source)) return 'javascript';
  return PYTHON.test(source) ? 'python' : null;
}

/** The text decides, because students paste code into a file of the other language. */
export function findLanguage(source: string, fileName = ''): ProgramLanguage {
  return recognizeLanguage(source) ?? (/\.py$/i.test(fileName) ? 'python' : 'javascript');
}
