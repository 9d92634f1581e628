/**
 * The `lab` subcommand: runs one scenario with many seeds on worker threads and reports election
 * statistics. The results do not depend on the number of workers.
 */
import type { Stopped } from '../lab/batch';
import type { LabFile } from '../lab/merge';
import { csvLines } from '../lab/csv';
import { runLab } from '../lab/lab';
import { usualSelection } from '../lab/selection';
import { periodsMs, varied } from '../lab/vary';
import { loadProperties } from '../properties/registry';
import { versionsNow } from '../scenario/versions';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { printOutput } from './output';
import { summarizeLab } from './summaries';
import type { ManyRuns } from './manyRuns';
import { EXIT, usage } from './exit';
import {
  electionOption,
  formatOutcomes,
  formatShare,
  formatStopped,
  manyRuns,
  poolOf,
} from './manyRuns';
import { printWithRows } from './rows';
import { withOptions } from './run';
import { openSource } from './source';
import { openOutput } from './written';

/**
 * `--shard i/n` selects the i-th of n seed ranges. The ranges differ in size by at most one run.
 */
function shardOf(all: ManyRuns, text: string | undefined): ManyRuns {
  if (text === undefined) return all;
  const [, index = '', count = ''] = /^([0-9]{1,6})\/([0-9]{1,6})$/.exec(text) ?? [];
  const [part, parts] = [Number(index), Number(count)];
  if (part < 1 || part > parts) {
    throw usage(`--shard must have the form i/n with i from 1 to n, such as 3/40, not '${text}'.`);
  }
  if (parts > all.runs) {
    throw usage(`--shard ${text} requires at least ${parts} runs, but --runs is ${all.runs}.`);
  }
  const before = Math.floor((all.runs * (part - 1)) / parts);
  const runs = Math.floor((all.runs * part) / parts) - before;
  return { ...all, firstSeed: all.firstSeed + before, runs };
}

function printJson(file: LabFile, io: Io): void {
  const { runs, unfinished, outcomes, election, scenario, made, perRun, ...rest } = file;
  printWithRows(
    { runs, unfinished, outcomes, election, scenario, made, ...rest },
    'perRun',
    perRun,
    io,
  );
  io.out('\n');
}

/** Prints the report of `lab` or `merge`, and returns the exit code for it. */
export function printReport(
  file: LabFile,
  stopped: readonly Stopped[],
  args: Args,
  io: Io,
): ExitCode {
  const violated = (file.claims ?? []).filter(({ bugs, stalled }) => bugs + stalled > 0);
  const violations = violated.map(
    ({ id, bugs, stalled, firstSeed }) =>
      `Property ${id} was violated in ${formatShare(bugs + stalled, file.runs)}. The first violation occurred with seed ${firstSeed}.`,
  );
  printOutput(args, io, {
    json: () => printJson(file, io),
    summarize: (width) => summarizeLab(file, width),
    findings: [...formatOutcomes(file), ...formatStopped(stopped), ...violations],
  });
  if (violated.some(({ bugs }) => bugs > 0)) return EXIT.safety;
  if (violated.length > 0) return EXIT.liveness;
  return stopped.length > 0 ? EXIT.budget : EXIT.fine;
}

/**
 * `lab FILE-or-LINK --runs N ...`: prints the statistics and one row for each selected election.
 */
export async function lab(args: Args, io: Io): Promise<ExitCode> {
  const { given, options, flags } = args;
  const [source = ''] = given;
  const { runs, firstSeed, workers } = shardOf(manyRuns('lab', options), options['shard']);
  const asked = electionOption(options['election']);
  const loaded = await openSource(source, io);
  const { algorithm } = loaded;
  const shifted = flags.has('vary')
    ? varied(loaded.scenario, periodsMs(loaded.scenario, algorithm).routineMs)
    : loaded.scenario;
  const { until } = options;
  const scenario = withOptions(
    { ...loaded, scenario: shifted },
    until === undefined ? {} : { until },
  );
  // Opened first, so that a file that cannot be written is reported before the runs.
  const sink = options['csv'] === undefined ? null : await openOutput(options['csv'], io);
  const election = asked ?? usualSelection(scenario);
  const properties = flags.has('claims') && {
    properties: await loadProperties(algorithm.id, algorithm.workload?.id),
  };
  const order = { scenario, runs, firstSeed, election, ...properties };
  const { report, stopped } = await runLab(order, poolOf(workers, runs, io));
  if (sink !== null) {
    for (const line of csvLines(report.perRun)) await sink.line(line);
    await sink.close();
  }
  const file = { ...report, election, scenario, made: versionsNow(algorithm) };
  return printReport(file, stopped, args, io);
}
