/**
 * The public library API. `import { run } from 'conclave'` runs a scenario and returns its summary,
 * without the CLI.
 */
import { ASSIGNMENT_IDS, findAssignment } from '../assignments/assignmentCatalog';
import { readAssignment, readAssignmentText } from '../assignments/readAssignment';
import type { AssignmentReport, TestResult } from '../assignments/types';
import { testUnderWatchdog } from './workers/testUnderWatchdog';
import type { Problem, Scenario } from '../scenario/types';
import type { RunReport as Summary } from './output/runReport';
import { allowAllPrograms } from '../programs/allowPrograms';
import { findCounterexample } from '../fuzz/search/findCounterexample';
import type { SearchFault } from '../fuzz/search/searchFaults';
import { loadSearchTarget } from '../fuzz/search/searchTarget';
import type { SearchOptions } from '../fuzz/search/types';
import { buildFuzzReport } from './output/fuzzReport';
import type { FuzzReport as FuzzResult } from './output/fuzzReport';
import {
  instantiateLesson as drawLesson,
  readLesson,
  readLessonLink,
  readLessonText,
} from '../lessons/index';
import type { LoadedLesson } from '../lessons/index';
import { createLessonCheckReport } from '../lessons/lessonCheckReport';
import type { LessonReport } from '../lessons/reportTypes';
import type { Lesson } from '../lessons/types';
import { looksLikeLessonLink } from '../lessons/lessonLinkEncoding';
import { loadProperties } from '../properties/registry';
import {
  loadScenarioDocument,
  loadScenarioLink,
  loadScenarioText,
  looksLikeScenarioLink,
} from '../scenario/loadScenario';
import type { LoadedScenario } from '../scenario/loadScenario';
import { validateScenario } from '../scenario/validation/validateScenario';
import { runToEnd } from '../session/runToEnd';
import { PROGRAM_LANGUAGES } from '../lib/programs/programLanguage';
import type { ProgramLanguage } from '../lib/programs/programLanguage';
import { renderBareFigureSvg } from '../export/solution/bareFigure';
import { renderSolutionHtml } from '../export/solution/solutionDocument';
import { runExercise, solveExercise } from '../export/solution/workedSolution';
import { buildRunReport } from './output/runReport';
import { formatValidationProblem } from './exitCodesAndErrors';
import type { TraceEvent } from '../session/traceJsonExport';
import { iterateTraceEvents } from '../session/traceJsonExport';

export type { Id, Json, Node, Program, State } from '../programs/api';
export type { ProgramErrorDetails } from '../lib/programs/programError';
export type { AssignmentReport, ProgramLanguage, TestResult };
export type { Lesson, LessonReport };
export type { FuzzResult, SearchFault, SearchOptions };
export type { Problem, Scenario, Summary, TraceEvent };

export interface RunOptions {
  /** Overrides the scenario's seed. */
  readonly seed?: string;
  /**
   * The end of the run, in virtual milliseconds. Defaults to the scenario's value, or else 10,000.
   */
  readonly untilMs?: number;
  /** Called for every event of the run, in order. */
  readonly onEvent?: (event: TraceEvent) => void;
}

/** The input is not a valid scenario, lesson or assignment. `problems` gives the path and description of each error. */
export class Refused extends Error {
  constructor(
    readonly problems: readonly Problem[],
    what = 'scenario',
  ) {
    super([`The ${what} is invalid:`, ...problems.map(formatValidationProblem)].join('\n'));
    this.name = 'Refused';
  }
}

async function open(source: Scenario | string): Promise<LoadedScenario> {
  allowAllPrograms();
  const readText = (text: string) =>
    looksLikeScenarioLink(text) ? loadScenarioLink(text) : loadScenarioText(text);
  const loaded = await (typeof source === 'string'
    ? readText(source)
    : loadScenarioDocument(source, 'file'));
  if (!loaded.ok) throw new Refused(loaded.problems);
  return loaded.value;
}

/**
 * Runs a scenario to its end. Equal scenarios give the same `traceHash` on every platform.
 * @param source A scenario object, its JSON text, or a share link.
 * @returns The summary that `conclave run` prints. Rejects with `Refused` if the source or an
 * option is invalid.
 */
export async function run(
  source: Scenario | string,
  { seed, untilMs, onEvent }: RunOptions = {},
): Promise<Summary> {
  const { scenario, algorithm } = await open(source);
  const withOverrides = {
    ...scenario,
    ...(seed !== undefined && { seed }),
    ...(untilMs !== undefined && { untilMs }),
  };
  const checked = validateScenario(withOverrides, algorithm, 'link');
  if (!checked.ok) throw new Refused(checked.problems);
  await loadProperties(algorithm);
  const session = runToEnd(checked.value, algorithm);
  if (onEvent !== undefined) for (const event of iterateTraceEvents(session)) onEvent(event);
  return buildRunReport(session);
}

/**
 * Searches for a run that violates a property, and shrinks it. Runs in the calling thread.
 * @param source A scenario object, its JSON text, or a share link.
 * @returns The report that `conclave fuzz` prints. Rejects with `Refused` if the source is invalid,
 * and with a `RangeError` if an option is.
 */
export async function fuzz(
  source: Scenario | string,
  options: SearchOptions = {},
): Promise<FuzzResult> {
  const { scenario, algorithm } = await open(source);
  const target = await loadSearchTarget(scenario, algorithm);
  return buildFuzzReport(await findCounterexample(target, options), algorithm);
}

export interface TestOptions {
  /** The ID of a built-in assignment, an assignment object, or its JSON text. */
  readonly assignment: string | object;
  /** By default, the source shows its language. */
  readonly language?: ProgramLanguage;
  /** Called as soon as each test has finished. */
  readonly onResult?: (result: TestResult) => void;
}

/**
 * Runs an assignment's tests on a program, in a worker thread that is stopped if the program hangs.
 * @param program The source code.
 * @param options The options, or just the ID of a built-in assignment.
 * @returns The report that `conclave test` prints. An error in the program is a failed test. Rejects with `Refused` if
 * the assignment is invalid, and with a `RangeError` if its ID or the language is unknown.
 */
export async function testProgram(
  program: string,
  options: TestOptions | string,
): Promise<AssignmentReport> {
  if (typeof program !== 'string')
    throw new TypeError("Pass the program's source code as a string.");
  const {
    assignment: source,
    language,
    onResult,
  }: TestOptions = typeof options === 'string' ? { assignment: options } : options;
  if (language !== undefined && !PROGRAM_LANGUAGES.includes(language))
    throw new RangeError(`Unknown language '${language}'. Use ${PROGRAM_LANGUAGES.join(' or ')}.`);
  const isText = typeof source === 'string' && source.includes('{');
  const document = typeof source === 'string' && !isText ? findAssignment(source) : source;
  if (document === null)
    throw new RangeError(
      `Unknown assignment '${String(source)}'. Use ${ASSIGNMENT_IDS.join(', ')}.`,
    );
  const read = isText ? readAssignmentText(source) : readAssignment(document);
  if (!read.ok) throw new Refused(read.problems, 'assignment');
  return testUnderWatchdog({ assignment: read.value, program, language }, onResult && { onResult });
}

/**
 * Returns the worked solution of an exercise as a self-contained HTML document, like `conclave
 * solution`. Rejects with `Refused` if the source is invalid, is not an exercise or is too long.
 */
export async function renderSolution(source: Scenario | string): Promise<string> {
  const { scenario, algorithm } = await open(source);
  const result = await solveExercise(scenario, algorithm);
  if (!result.ok) throw new Refused([{ path: '', problem: result.reason, hint: '' }]);
  return renderSolutionHtml(result.solution);
}

/**
 * Returns the initial state of a scenario as an SVG document, like `conclave picture --bare`.
 * Rejects with `Refused` if the source is invalid.
 */
export async function renderBareFigure(source: Scenario | string): Promise<string> {
  const { scenario, algorithm } = await open(source);
  return renderBareFigureSvg(runExercise(scenario, algorithm));
}

async function openLesson(source: object | string, studentId?: string): Promise<LoadedLesson> {
  if (studentId !== undefined && typeof studentId !== 'string')
    throw new TypeError("Pass the student's ID as a string.");
  allowAllPrograms();
  const readText = (text: string) =>
    looksLikeLessonLink(text) ? readLessonLink(text) : readLessonText(text);
  let loaded = await (typeof source === 'string' ? readText(source) : readLesson(source));
  if (loaded.ok && studentId !== undefined) loaded = await drawLesson(loaded.value, studentId);
  if (!loaded.ok) throw new Refused(loaded.problems, 'lesson');
  return loaded.value;
}

/**
 * Plays every scene of a lesson, or of one student's instance, and computes the correct answers.
 * @param source A lesson object, its JSON text, or a lesson link.
 * @returns The report that `conclave lesson` prints. Rejects with `Refused` if the source is invalid.
 */
export async function checkLesson(
  source: object | string,
  { studentId }: { readonly studentId?: string } = {},
): Promise<LessonReport> {
  return createLessonCheckReport(await openLesson(source, studentId), { studentId });
}

/**
 * Returns the ordinary lesson that a student gets from a lesson with pools and templates. Rejects
 * with `Refused` if the source is invalid or a template has no usable instance.
 */
export async function instantiateLesson(
  source: object | string,
  studentId: string,
): Promise<Lesson> {
  if (studentId === undefined) throw new TypeError("Pass the student's ID as a string.");
  return (await openLesson(source, studentId)).lesson;
}
