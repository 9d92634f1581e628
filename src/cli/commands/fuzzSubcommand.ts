/** The `fuzz` subcommand: searches for a counterexample to a property, and shrinks it. */
import { createExportTextFormatter } from '../../export/exportTextFormatter';
import { NOT_A_PROOF, describeSystematicSearch } from '../../fuzz/search/describeSearch';
import { findCounterexample } from '../../fuzz/search/findCounterexample';
import type { SearchHost } from '../../fuzz/search/findCounterexample';
import { ERROR_PROPERTY } from '../../fuzz/search/judgedRun';
import { SEARCH_FAULTS, allowsDriftWithoutLoss } from '../../fuzz/search/searchFaults';
import type { SearchFault } from '../../fuzz/search/searchFaults';
import {
  ANY_PROPERTY,
  MAX_SEARCH_RUNS,
  listSearchableProperties,
} from '../../fuzz/search/searchOptions';
import { DEFAULT_SEARCH_RUNS } from '../../fuzz/search/searchLimits';
import { listSearchedNodeCounts } from '../../fuzz/search/searchSpace';
import { loadSearchTarget } from '../../fuzz/search/searchTarget';
import type { Counterexample, SearchResult, SearchTarget } from '../../fuzz/search/types';
import { listViolationSteps } from '../../narration/violations/violationSteps';
import { getLoadedProperties } from '../../properties/registry';
import { buildRunSummary } from '../../session/runSummary';
import { runToEnd } from '../../session/runToEnd';
import type { Session } from '../../session/types';
import { parseJobsOption } from '../options/batchOptions';
import { EXIT_CODES } from '../exitCodesAndErrors';
import type { ExitCode } from '../exitCodesAndErrors';
import { formatCause, formatExplanation } from '../output/formatExplanation';
import { buildFuzzReport } from '../output/fuzzReport';
import type { FuzzReport } from '../output/fuzzReport';
import { loadScenarioInput } from '../input/loadInput';
import { parseIntegerOption, parseName } from '../options/optionParsing';
import type { CliArgs } from '../options/optionParsing';
import { printSubcommandOutput } from '../output/printOutput';
import { getProgramName } from '../programName';
import { startProgressBar } from '../output/progressBar';
import { applySeedAndEndTimeOptions } from './runSubcommand';
import type { CliIo } from '../stdioAndFileAccess';
import { formatCountWithNoun } from '../output/terminalFormatting';
import { openWorkers } from '../workers/workerPool';
import { createNarrationPhrase } from '../../narration/phraseFormat';

const VERDICT_LABELS: Readonly<Record<Counterexample['verdict'], string>> = {
  bug: 'a safety violation',
  stalled: 'a liveness violation',
  lesson: 'an expected violation',
};

function parseFaults(text: string): readonly SearchFault[] {
  if (text === 'none') return [];
  if (text === 'all') return SEARCH_FAULTS;
  return text.split(',').map((name) => parseName('fault', name.trim(), SEARCH_FAULTS));
}

export function formatShrinking({
  before,
  after,
}: Pick<Counterexample, 'before' | 'after'>): string {
  const [from, to] = [before, after].map(
    ({ commands, nodes, events }) =>
      `${formatCountWithNoun(commands, 'command')}, ${formatCountWithNoun(nodes, 'node')} and ${formatCountWithNoun(events, 'event')}`,
  );
  return `Shrunk from ${from} to ${to}.`;
}

/** The steps of a built-in algorithm, in the words of its captions. */
function formatCaptionedSteps(run: Session, found: Counterexample): readonly string[] {
  const { say, instant } = createExportTextFormatter(run);
  const property = getLoadedProperties(run.algorithm).find(({ id }) => id === found.property);
  const steps = listViolationSteps(run, found, property);
  return [
    'How it happened:',
    ...steps.map(
      ({ us, phrase, note }, index) =>
        `  ${index + 1}. ${instant(us)}: ${say(phrase)}${note === undefined ? '' : ` ${say(note)}`}`,
    ),
    `  ${steps.length + 1}. ${instant(Math.round(found.atMs * 1000))}: Violation: ${found.explanation}.`,
  ];
}

function summarize(result: FuzzReport, target: SearchTarget, width: number): readonly string[] {
  const { algorithm } = target;
  const runs = formatCountWithNoun(result.runs, 'run');
  if (!result.found) {
    const { property, faults, incompleteRuns } = result;
    return [
      `No violation${property === null ? '' : ` of ${property}`} was found in ${runs}.`,
      `Number of nodes tried: ${listSearchedNodeCounts(target, faults).join(', ')}.`,
      `Faults tried: ${faults.length === 0 ? 'none' : faults.join(', ')}.`,
      ...(incompleteRuns > 0
        ? [`${formatCountWithNoun(incompleteRuns, 'run')} ended early at an error or a limit.`]
        : []),
      ...describeSystematicSearch(result.systematic),
      ...(allowsDriftWithoutLoss(faults)
        ? [
            'Drift usually breaks a lease only when renewals also fail. Add partition or loss to --faults.',
          ]
        : []),
      NOT_A_PROOF,
    ];
  }
  const { scenario, property, verdict, assumption, link } = result;
  const run = runToEnd(scenario, algorithm);
  const { commands } = buildRunSummary(run);
  const { say } = createExportTextFormatter(run);
  const what =
    property === ERROR_PROPERTY ? 'an error' : `${VERDICT_LABELS[verdict]} of ${property}`;
  return [
    `Found ${what} ${result.systematic?.found === true ? 'with the systematic search' : `after ${runs}`}.`,
    ...(result.cause === undefined ? [] : formatCause(result.cause, width)),
    `Property: ${result.claim}`,
    ...(assumption === null ? [] : [`Broken assumption: ${assumption}.`]),
    '',
    ...(scenario.initial?.leader === undefined
      ? []
      : [`  ${say(createNarrationPhrase('startsLed', { node: scenario.initial.leader }))}`]),
    ...commands.map(({ atMs, did, why }) => `  At ${atMs} ms: ${did || why}`),
    `  At ${result.atMs} ms: ${result.explanation}.`,
    '',
    ...(result.cause === undefined
      ? formatCaptionedSteps(run, result)
      : formatExplanation(result.cause, width)),
    ...(algorithm.bug === undefined
      ? []
      : ['', `With the correct rule: ${algorithm.bug.prevention}`]),
    '',
    formatShrinking(result),
    link === null
      ? 'The scenario is too large for a share link.'
      : `${getProgramName()} run '${link}'`,
  ];
}

/** As in `run` and `check`, an expected violation is not a failure. */
function getExitCode(result: SearchResult, { algorithm }: SearchTarget): ExitCode {
  if (!result.found || result.verdict === 'lesson') return EXIT_CODES.fine;
  if (result.property === ERROR_PROPERTY) {
    const { ended } = runToEnd(result.scenario, algorithm);
    return ended?.reason === 'programError' ? EXIT_CODES.program : EXIT_CODES.crash;
  }
  return result.verdict === 'bug' ? EXIT_CODES.safety : EXIT_CODES.liveness;
}

/** `fuzz SCENARIO [--property ID] [--faults LIST] [--runs N] [--seed S] [--jobs J]` */
export async function runFuzzCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { given, options } = args;
  const runs = parseIntegerOption(
    'runs',
    options['runs'] ?? String(DEFAULT_SEARCH_RUNS),
    1,
    MAX_SEARCH_RUNS,
  );
  const faults = parseFaults(options['faults'] ?? 'all');
  const workers = parseJobsOption(options);
  const loaded = await loadScenarioInput(given[0] ?? '', io, options);
  const target = await loadSearchTarget(
    applySeedAndEndTimeOptions(loaded, options),
    loaded.algorithm,
  );
  const ids = [ANY_PROPERTY, ...listSearchableProperties(target).map(({ id }) => id)];
  const named = options['property'];
  const property = named !== undefined && { property: parseName('property', named, ids) };

  const threads = openWorkers();
  const advance = startProgressBar(io, runs, 'runs');
  const host: SearchHost = {
    workers,
    ...(workers > 1 && { runJob: (job, worker) => threads.run('search', job, worker) }),
    onProgress: (progress) => advance(progress.runs),
  };
  let found: SearchResult;
  try {
    found = await findCounterexample(target, { ...property, faults, runs }, host);
  } finally {
    // Filling the bar erases it.
    advance(runs);
    await threads.close();
  }
  const result = buildFuzzReport(found, target.algorithm);
  printSubcommandOutput(args, io, {
    json: result,
    summarize: (width) => summarize(result, target, width),
  });
  return getExitCode(result, target);
}
