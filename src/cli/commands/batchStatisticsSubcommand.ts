/**
 * The `lab` subcommand: runs one scenario with many seeds on worker threads and reports election
 * statistics. The results do not depend on the number of workers.
 */
import { listDeviations } from '../../experiments/listDeviations';
import type { RunStoppedAtLimit } from '../../experiments/batchRunner';
import type { BatchReportFile } from '../../experiments/mergeShards';
import { formatBatchResultsCsv } from '../../experiments/resultsCsv';
import { runBatchExperiment } from '../../experiments/runBatchExperiment';
import { getDefaultElectionToMeasure } from '../../experiments/selectElectionsToMeasure';
import { getHeartbeatMs, withRandomFaultOffset } from '../../experiments/randomFaultOffset';
import { loadProperties } from '../../properties/registry';
import { getCurrentVersions } from '../../scenario/versions/simulatorVersions';
import type { CliArgs } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { printSubcommandOutput } from '../output/printOutput';
import { formatBatchReportSummary } from '../output/formatRunSummaries';
import type { BatchRunOptions } from '../options/batchOptions';
import { EXIT_CODES, createUsageError } from '../exitCodesAndErrors';
import {
  parseElectionOption,
  formatBatchOutcomeNotes,
  formatCountOfRuns,
  formatRunsStoppedAtLimit,
  parseBatchRunOptions,
  parseShardOption,
  createJobRunnerWithProgressBar,
} from '../options/batchOptions';
import { printJsonWithRows } from '../output/printJsonRows';
import { applySeedAndEndTimeOptions } from './runSubcommand';
import { loadScenarioInput } from '../input/loadInput';
import { openOutputFile } from '../output/outputFiles';

/**
 * `--shard i/n` selects the i-th of n seed ranges. The ranges differ in size by at most one run.
 */
function selectShard(all: BatchRunOptions, text: string | undefined): BatchRunOptions {
  if (text === undefined) return all;
  const { parts, from, to } = parseShardOption(text, all.runs);
  if (parts > all.runs) {
    throw createUsageError(
      `--shard ${text} requires at least ${parts} runs, but --runs is ${all.runs}.`,
    );
  }
  return { ...all, firstSeed: all.firstSeed + from, runs: to - from };
}

function printJson(file: BatchReportFile, io: CliIo): void {
  const { runs, unfinished, outcomes, election, scenario, made, perRun, ...rest } = file;
  printJsonWithRows(
    { runs, unfinished, outcomes, election, scenario, made, ...rest },
    'perRun',
    perRun,
    io,
  );
  io.out('\n');
}

/** Prints the report of `lab` or `merge`, and returns the exit code for it. */
export function printBatchReport(
  file: BatchReportFile,
  stopped: readonly RunStoppedAtLimit[],
  args: CliArgs,
  io: CliIo,
  notes: readonly string[] = [],
): ExitCode {
  const violated = (file.claims ?? []).filter(({ bugs, stalled }) => bugs + stalled > 0);
  const violations = violated.map(
    ({ id, bugs, stalled, lessons, firstSeed }) =>
      `Property ${id} was violated in ${formatCountOfRuns(bugs + stalled, file.runs)}. The first violation${lessons > 0 ? ', which may be an expected one,' : ''} occurred with seed ${firstSeed}.`,
  );
  printSubcommandOutput(args, io, {
    json: () => printJson(file, io),
    summarize: (width) => formatBatchReportSummary(file, width),
    findings: [
      ...formatBatchOutcomeNotes(file),
      ...formatRunsStoppedAtLimit(stopped),
      ...violations,
      ...notes,
    ],
  });
  if (violated.some(({ bugs }) => bugs > 0)) return EXIT_CODES.safety;
  if (violated.length > 0) return EXIT_CODES.liveness;
  return stopped.length > 0 ? EXIT_CODES.budget : EXIT_CODES.fine;
}

/**
 * `lab FILE-or-LINK --runs N ...`: prints the statistics and one row for each selected election.
 */
export async function runBatchStatisticsCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { given, options, flags } = args;
  const [source = ''] = given;
  const { runs, firstSeed, workers } = selectShard(
    parseBatchRunOptions('lab', options),
    options['shard'],
  );
  const requested = parseElectionOption(options['election']);
  const loaded = await loadScenarioInput(source, io, options);
  const { algorithm } = loaded;
  const shifted = flags.has('vary')
    ? withRandomFaultOffset(loaded.scenario, getHeartbeatMs(loaded.scenario, algorithm))
    : loaded.scenario;
  const { until } = options;
  const scenario = applySeedAndEndTimeOptions(
    { ...loaded, scenario: shifted },
    until === undefined ? {} : { until },
  );
  // Open the CSV file first, so that a write error is reported before any time is spent on
  // simulation.
  const sink = options['csv'] === undefined ? null : await openOutputFile(options['csv'], io);
  const election = requested ?? getDefaultElectionToMeasure(scenario);
  const properties = flags.has('claims') && {
    properties: await loadProperties(algorithm),
  };
  const order = { scenario, runs, firstSeed, election, ...properties };
  const { report, stopped } = await runBatchExperiment(
    order,
    createJobRunnerWithProgressBar(workers, runs, io),
  );
  if (sink !== null) {
    for (const line of formatBatchResultsCsv(report.perRun)) await sink.line(line);
    await sink.close();
  }
  const file = { ...report, election, scenario, made: getCurrentVersions(algorithm) };
  const deviations = listDeviations({ ...scenario, seed: String(firstSeed) }, algorithm);
  return printBatchReport(file, stopped, args, io, deviations);
}
