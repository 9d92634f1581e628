/**
 * `lab`: one scenario under many seeds, on worker threads, and how its elections spread. The figures
 * are the same however many workers there are; only the time differs.
 */
import type { ClaimReport } from '../lab/claims';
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
import type { ManyRuns } from './manyRuns';
import { EXIT, usage } from './exit';
import { electionOption, manyRuns, poolOf, reportOutcomes, sayStopped } from './manyRuns';
import { printWithRows } from './rows';
import { withOptions } from './run';
import { openSource } from './source';
import { openOutput } from './written';

/** `--shard i/n`: the i-th of n ranges of the seeds, which differ by one run at most. */
function shardOf(all: ManyRuns, text: string | undefined): ManyRuns {
  if (text === undefined) return all;
  const [, index = '', count = ''] = /^([0-9]{1,6})\/([0-9]{1,6})$/.exec(text) ?? [];
  const [part, parts] = [Number(index), Number(count)];
  if (part < 1 || part > parts) {
    throw usage(`--shard must be which part of how many, from 1/${parts || 40} on, not ${text}.`);
  }
  if (parts > all.runs) {
    throw usage(`--shard ${text}: there are only ${all.runs} runs, fewer than parts.`);
  }
  const before = Math.floor((all.runs * (part - 1)) / parts);
  const runs = Math.floor((all.runs * part) / parts) - before;
  return { ...all, firstSeed: all.firstSeed + before, runs };
}

/** Prints a report as `lab` and `merge` do. */
export function printReport(file: LabFile, io: Io): void {
  const { runs, unfinished, outcomes, election, scenario, made, perRun, ...rest } = file;
  printWithRows(
    { runs, unfinished, outcomes, election, scenario, made, ...rest },
    'perRun',
    perRun,
    io,
  );
  io.out('\n');
}

/** Says which claims broke though they should hold, and returns how the command ends for it. */
export function sayBroken(claims: readonly ClaimReport[], runs: number, io: Io): ExitCode {
  const wrong = claims.filter(({ bugs, stalled }) => bugs + stalled > 0);
  for (const { id, bugs, stalled, firstSeed } of wrong) {
    io.say(`${id}: broken in ${bugs + stalled} of ${runs} runs, first with seed ${firstSeed}.`);
  }
  if (wrong.some(({ bugs }) => bugs > 0)) return EXIT.safety;
  return wrong.length > 0 ? EXIT.liveness : EXIT.fine;
}

/** `lab FILE-or-LINK --runs N ...`: prints measures and one row for each election that was asked for. */
export async function lab({ given, options, flags }: Args, io: Io): Promise<ExitCode> {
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
  const { report, stopped } = await runLab(order, poolOf(workers, io));
  if (sink !== null) {
    for (const line of csvLines(report.perRun)) await sink.line(line);
    await sink.close();
  }
  const file = { ...report, election, scenario, made: versionsNow(algorithm) };
  printReport(file, io);
  reportOutcomes(file, io);
  sayStopped(stopped, io);
  const judged = sayBroken(report.claims ?? [], runs, io);
  return judged === EXIT.fine && stopped.length > 0 ? EXIT.budget : judged;
}
