/**
 * The `picture`, `solution` and `events` subcommands: export a run for slides, papers and other
 * programs. The same run always gives identical bytes.
 */
import type { EventLogFormat, ExportTimeRange } from '../../export/eventLogExport';
import {
  EVENT_FORMAT_EXTENSIONS,
  formatEventLog,
  getDefaultExportTimeRange,
} from '../../export/eventLogExport';
import { createExportTextFormatter } from '../../export/exportTextFormatter';
import { formatNarratedLog } from '../../export/narratedLog';
import { stripControlCharacters } from '../output/terminalFormatting';
import { EXPORTABLE_VIEWS, renderRunSvg } from '../../export/renderRunSvg';
import type { ImageExportOptions } from '../../export/renderRunSvg';
import { renderBareFigureSvg } from '../../export/solution/bareFigure';
import { renderSolutionHtml } from '../../export/solution/solutionDocument';
import { solveExercise } from '../../export/solution/workedSolution';
import { findElectionEnd, selectSteps } from '../../export/steps/selectSteps';
import type { StepsRequest } from '../../export/steps/selectSteps';
import { formatStepLog, listStepLogRows } from '../../export/steps/stepLog';
import { formatLimitNote } from '../../export/steps/stepsImage';
import type { RunStoryboards } from '../../export/storyboard/storyboardImage';
import { planRunStoryboards, renderStoryboardSvg } from '../../export/storyboard/storyboardImage';
import { MERMAID_MAX_CHARACTERS } from '../../export/mermaidSequenceDiagram';
import { formatProgramWarning } from '../../lib/programs/programWarnings';
import { enableScenarioHighlights } from '../../narration/key-events/scenarioHighlight';
import { isStep } from '../../narration/steps/stepRows';
import { getRestingPosition } from '../../narration/steps/stepList';
import { loadProperties } from '../../properties/registry';
import { MAX_TIME_MS } from '../../scenario/limits';
import type { LoadedScenario } from '../../scenario/loadScenario';
import { findHighlightEvent } from '../../session/goals/findHighlightEvent';
import { runToEnd } from '../../session/runToEnd';
import { seekSessionToPosition } from '../../session/seekSessionToPosition';
import type { Session } from '../../session/types';
import type { CliArgs } from '../options/optionParsing';
import { parseDurationOption, parseChoiceOption } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import {
  EXIT_CODES,
  CliError,
  createUsageError,
  formatProgramErrorLines,
} from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { verifyLinkReproducesRun } from '../verifyLinkReproducesRun';
import { describeRunEndReason } from '../../session/runEndReasonAndTime';
import { applySeedAndEndTimeOptions } from './runSubcommand';
import { loadScenarioInput } from '../input/loadInput';
import { requireHtmlOutput, writeDocument, writeLinesToFile } from '../output/outputFiles';

type Options = CliArgs['options'];

/**
 * Converts a time option to microseconds, or returns null if it is absent. The time must be within
 * the run.
 */
function parseTimeOption(
  name: string,
  options: Options,
  { frontier, ended }: Session,
): number | null {
  const text = options[name];
  if (text === undefined) return null;
  const us = Math.round(parseDurationOption(name, text, 0, MAX_TIME_MS) * 1000);
  if (us <= frontier.us) return us;
  const hint =
    ended === null || ended.reason === 'until'
      ? 'Use --until to extend the run.'
      : `It ended because ${describeRunEndReason(ended.reason)}. Give an earlier time.`;
  throw createUsageError(
    `--${name} ${text} is after the end of the run (${frontier.us / 1000} ms). ${hint}`,
  );
}

/**
 * Seeks to the position to export. In order of preference, that is `--at`, the position saved in
 * the link or scenario, the scenario's highlighted event, or the end of the run.
 */
function positionPlayhead(
  session: Session,
  { at, scenario }: LoadedScenario,
  options: Options,
): void {
  const us = parseTimeOption('at', options, session);
  if (us !== null) return session.seekUs(us);
  const highlight = findHighlightEvent(session);
  const saved = at?.event ?? scenario.view?.at;
  const event = saved ?? (highlight < 0 ? undefined : highlight + 1);
  if (event === undefined) return;
  session.seekEvent(Math.min(event, session.trace.length));
  // Steps that ended at a highlight within an election would not show who wins.
  if (saved !== undefined || options['what'] !== 'steps') return;
  seekSessionToPosition(session, findElectionEnd(session));
}

interface OpenedRun {
  readonly session: Session;
  /** The exit code, which signals nondeterminism if the share link's run was not reproduced. */
  readonly code: ExitCode;
}

/** Runs the scenario to its end and moves the playhead to the position to export. */
async function openRun({ given, options }: CliArgs, io: CliIo): Promise<OpenedRun> {
  const [source = ''] = given;
  const loaded = await loadScenarioInput(source, io, options);
  const scenario = applySeedAndEndTimeOptions(loaded, options);
  await loadProperties(loaded.algorithm);
  enableScenarioHighlights(findHighlightEvent);
  const session = runToEnd(scenario, loaded.algorithm);
  positionPlayhead(session, loaded, options);
  if (session.ended?.reason === 'error') {
    const { us, detail } = session.ended;
    throw new CliError(EXIT_CODES.crash, [`Internal error at ${us / 1000} ms: ${detail}`]);
  }
  const isSame = options['seed'] !== undefined || verifyLinkReproducesRun(loaded, io);
  for (const warning of session.algorithm.programWarnings?.all ?? [])
    io.log(stripControlCharacters(formatProgramWarning(warning)));
  const programError = session.ended?.programError;
  if (programError !== undefined) {
    // The events before the error are still exported.
    for (const line of formatProgramErrorLines(programError)) io.log(line);
    if (session.frontier.us === 0) throw new CliError(EXIT_CODES.program, []);
    return { session, code: EXIT_CODES.program };
  }
  return { session, code: isSame ? EXIT_CODES.fine : EXIT_CODES.nondeterminism };
}

/**
 * Parses `--from` and `--to`. A missing bound comes from `fallback`, which defaults to the time
 * range of the current election.
 */
function parseTimeRange(
  session: Session,
  options: Options,
  fallback = getDefaultExportTimeRange(session),
): ExportTimeRange {
  const { fromUs: usualFrom, toUs: usualTo } = fallback;
  const usual = { fromUs: usualFrom, toUs: Math.min(usualTo, session.frontier.us) };
  const from = parseTimeOption('from', options, session);
  const to = parseTimeOption('to', options, session);
  const fromUs = from ?? (usual.fromUs < (to ?? Infinity) ? usual.fromUs : 0);
  const toUs = to ?? (from === null || from < usual.toUs ? usual.toUs : session.frontier.us);
  if (fromUs < toUs) return { fromUs, toUs };
  throw createUsageError(
    `--from (${fromUs / 1000} ms) must be earlier than --to (${toUs / 1000} ms).`,
  );
}

/** Without `--from` and `--to`, the timeline chooses its range as it does on the page. */
function requestWindow(session: Session, options: Options): Pick<ImageExportOptions, 'window'> {
  if (options['from'] === undefined && options['to'] === undefined) return {};
  const { fromUs, toUs } = parseTimeRange(session, options);
  return { window: { fromUs, spanUs: toUs - fromUs } };
}

/** Rejects output formats other than SVG, and explains how to convert the file. */
function rejectRasterFormat(out: string): void {
  if (!/\.(png|jpe?g|gif|webp|webm|mp4|pdf)$/i.test(out)) return;
  const svg = out.replace(/\.\w+$/, '.svg');
  throw createUsageError(
    `Cannot write ${out}: the CLI exports only SVG. Use --out ${svg} and convert the file, for example with 'rsvg-convert ${svg} -o ${out}', or export the image from the web app.`,
  );
}

/** `picture FILE-or-LINK --bare`: the initial state alone, for setting a question. */
async function runBareFigureCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { options, flags } = args;
  const conflict = ['what', 'at', 'step', 'from', 'to', 'theme', 'wide', 'all'].find(
    (name) => options[name] !== undefined || flags.has(name),
  );
  if (conflict !== undefined) {
    throw createUsageError(
      `--bare always draws the initial state in black and white. Remove --${conflict}.`,
    );
  }
  const { session, code } = await openRun(args, io);
  const svg = renderBareFigureSvg(session, { transparent: flags.has('transparent') });
  await writeDocument(svg, options['out'], io);
  return code;
}

/**
 * Reads which steps to draw, and says if they are too many. The playhead moves to the end of a given
 * range, so that the picture can tell the outcome.
 */
function requestSteps(session: Session, { options, flags }: CliArgs, io: CliIo): StepsRequest {
  const toUs = parseTimeOption('to', options, session);
  if (toUs !== null) session.seekUs(toUs);
  const upToPlayhead = { fromUs: 0, toUs: session.playhead.us };
  const range =
    options['from'] === undefined ? null : parseTimeRange(session, options, upToPlayhead);
  if (range !== null) session.seekUs(range.toUs);
  const request = { everyEvent: flags.has('all'), ...(range !== null && { range }) };
  const selection = selectSteps(session, request, flags.has('wide'));
  const note = formatLimitNote(selection, createExportTextFormatter(session));
  if (note !== '') io.log(`Note: ${note} Use --from and --to to select a shorter time range.`);
  return request;
}

/** Plans the chapters from `--from` to `--to`. Without them, it is the chapter at the playhead. */
function requestStoryboards(session: Session, { options }: CliArgs, io: CliIo): RunStoryboards {
  const range =
    options['from'] === undefined && options['to'] === undefined
      ? session.playhead
      : parseTimeRange(session, options, { fromUs: 0, toUs: session.frontier.us });
  const planned = planRunStoryboards(
    session,
    { positions: session.scenario.view?.seats ?? {}, seenBy: session.scenario.view?.seenBy },
    range,
  );
  if (planned.note !== '')
    io.log(`Note: ${planned.note} Use --from and --to to select a shorter time range.`);
  return planned;
}

/** Moves the playhead to the end of the step on a line of `events --format steps`. */
function seekToStepLine(session: Session, text: string, everyEvent: boolean): void {
  const lines = listStepLogRows(session, everyEvent);
  const step = /^\d+$/.test(text) ? lines[Number(text) - 1] : null;
  if (step && !isStep(step)) return session.seekUs(step.outcome.us);
  if (step && everyEvent) return session.seekEvent(step.until);
  if (step) return seekSessionToPosition(session, getRestingPosition(session, step.until));
  const first = lines.findIndex((one) => one !== null) + 1;
  const list = `'events --format steps${everyEvent ? ' --all' : ''}'`;
  throw createUsageError(
    first === 0
      ? `--step ${text} is out of range, because the run has no steps.`
      : `--step must be a whole number from ${first} to ${lines.length}, but is ${text}. These are the lines on which ${list} prints the run's steps.`,
  );
}

/** `picture FILE-or-LINK`: writes a standalone SVG to `--out` or stdout. */
export async function runSvgExportCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { options, flags } = args;
  const { out } = options;
  const subject = parseChoiceOption('what', options['what'] ?? 'stage', [
    ...EXPORTABLE_VIEWS,
    'storyboard',
  ]);
  const look = parseChoiceOption('theme', options['theme'] ?? 'paper', ['paper', 'night']);
  if (out !== undefined) rejectRasterFormat(out);
  if (flags.has('bare')) return runBareFigureCommand(args, io);
  const { step } = options;
  const everyEvent = flags.has('all');
  if (everyEvent && subject !== 'steps' && step === undefined)
    throw createUsageError('--all makes each event a step, so it needs --what steps or --step.');
  const conflict = ['at', 'from', 'to'].find((name) => options[name] !== undefined);
  if (step !== undefined && conflict !== undefined)
    throw createUsageError(
      `--step and --${conflict} both choose what to draw. Remove one of them.`,
    );
  const { session, code } = await openRun(args, io);
  if (step !== undefined) seekToStepLine(session, step, everyEvent);
  const { view } = session.scenario;
  const style = { look, transparent: flags.has('transparent') };
  if (subject === 'storyboard') {
    await writeDocument(renderStoryboardSvg(requestStoryboards(session, args, io), style), out, io);
    return code;
  }
  const svg = renderRunSvg(session, {
    ...style,
    subject,
    wide: flags.has('wide'),
    stage: {
      messages: view?.messages ?? 'focus',
      positions: view?.seats ?? {},
      seenBy: view?.seenBy,
      resting: { of: everyEvent ? 'event' : 'step' },
    },
    ...(subject === 'steps'
      ? { steps: requestSteps(session, args, io) }
      : requestWindow(session, options)),
  });
  await writeDocument(svg, out, io);
  return code;
}

/** `solution FILE-or-LINK`: writes a worked solution as HTML to `--out` or stdout. */
export async function runSolutionCommand(
  { given: [source = ''], options: { out } }: CliArgs,
  io: CliIo,
): Promise<ExitCode> {
  requireHtmlOutput(out, 'a worked solution');
  const loaded = await loadScenarioInput(source, io);
  const result = await solveExercise(loaded.scenario, loaded.algorithm);
  if (!result.ok) throw createUsageError(result.reason);
  await loadProperties(loaded.algorithm.id);
  const isSame = verifyLinkReproducesRun(loaded, io);
  await writeDocument(renderSolutionHtml(result.solution), out, io);
  return isSame ? EXIT_CODES.fine : EXIT_CODES.nondeterminism;
}

/** Uses `--format`, or else infers the format from the extension of `--out`. */
function parseEventFormat(options: Options): EventLogFormat | 'text' | 'steps' {
  const all = Object.keys(EVENT_FORMAT_EXTENSIONS) as readonly EventLogFormat[];
  const named = all.find((format) =>
    options['out']?.endsWith(`.${EVENT_FORMAT_EXTENSIONS[format]}`),
  );
  return parseChoiceOption('format', options['format'] ?? named ?? 'mermaid', [
    ...all,
    'text',
    'steps',
  ]);
}

/**
 * Returns the run's captions or steps as lines of text, for the entire run unless the options select a time
 * range.
 */
function narrate(
  session: Session,
  format: 'text' | 'steps',
  { options, flags }: CliArgs,
): readonly string[] {
  const entireRun = { fromUs: 0, toUs: session.frontier.us };
  const isEntireRun = ['at', 'from', 'to'].every((name) => options[name] === undefined);
  const fallback = options['at'] === undefined ? entireRun : getDefaultExportTimeRange(session);
  const range = isEntireRun ? entireRun : parseTimeRange(session, options, fallback);
  const formatLog = format === 'text' ? formatNarratedLog : formatStepLog;
  return formatLog(session, range, flags.has('all')).map(stripControlCharacters);
}

/** `events FILE-or-LINK`: writes the events of a time range as text to `--out` or stdout. */
export async function runEventLogExportCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { options, flags } = args;
  const format = parseEventFormat(options);
  const { session, code } = await openRun(args, io);
  const lines =
    format === 'text' || format === 'steps'
      ? narrate(session, format, args)
      : formatEventLog(session, {
          format,
          range: parseTimeRange(session, options),
          all: flags.has('all'),
        });
  const text = `${lines.join('\n')}\n`;
  if (format === 'mermaid' && text.length > MERMAID_MAX_CHARACTERS) {
    io.log(
      `Note: This diagram has ${text.length} characters, but Mermaid renders at most ${MERMAID_MAX_CHARACTERS}. Use --from and --to to select a shorter time range.`,
    );
  }
  if (options['out'] === undefined) io.out(text);
  else await writeLinesToFile(options['out'], lines, io, { replacesStdout: true });
  return code;
}
