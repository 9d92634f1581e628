/**
 * The `sweep` subcommand: runs a scenario with many seeds for each value of an algorithm parameter,
 * the node count or the loss rate.
 */
import type { Json } from '../engine/protocol';
import type { Loaded } from '../scenario/load';
import type { Scenario } from '../scenario/types';
import { runLab } from '../lab/lab';
import { usualSelection } from '../lab/selection';
import { changed, valuesOf } from '../lab/sweep';
import { periodsMs, varied } from '../lab/vary';
import { TIME_MS_MAX, TIME_MS_MIN } from '../scenario/limits';
import { validate } from '../scenario/schema';
import { versionsNow } from '../scenario/versions';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { printOutput } from './output';
import { summarizeSweep } from './summaries';
import { numberOption } from './args';
import { EXIT, refused, usage } from './exit';
import { electionOption, formatOutcomes, formatStopped, manyRuns, poolOf } from './manyRuns';
import { openSource } from './source';

/** Each value is a full batch of runs, and a longer report would be unreadable. */
const VALUES_MAX = 100;

/** Parses `--over NAME=a,b,c`. */
function overOption(text: string | undefined): { name: string; values: readonly Json[] } {
  const example = 'For example: --over nodes=3,5,7';
  if (text === undefined) throw usage(`'sweep' requires --over <name=a,b,c>. ${example}`);
  const [, name = '', list = ''] = /^([A-Za-z.]+)=(.+)$/.exec(text) ?? [];
  const values = valuesOf(list);
  if (values.length === 0)
    throw usage(`--over must be a parameter name and a list of values. ${example}`);
  if (values.length > VALUES_MAX) throw usage(`--over accepts at most ${VALUES_MAX} values.`);
  return { name, values };
}

/** Throws if the swept value makes the scenario invalid. */
function valid(document: object, { algorithm }: Loaded, what: string): Scenario {
  const result = validate(document, algorithm, 'link');
  if (result.ok) return result.value;
  throw refused(`The scenario with ${what}`, result.problems, 'run');
}

/** `sweep FILE-or-LINK --over NAME=a,b,c --runs N ...`: prints the statistics for each value. */
export async function sweep(args: Args, io: Io): Promise<ExitCode> {
  const { given, options, flags } = args;
  const [source = ''] = given;
  const { workers, ...seeds } = manyRuns('sweep', options);
  const asked = electionOption(options['election']);
  const { name, values } = overOption(options['over']);
  const loaded = await openSource(source, io);
  const { until } = options;
  const untilMs = until && { untilMs: numberOption('until', until, TIME_MS_MIN, TIME_MS_MAX) };
  const scenarios = values.map((value) =>
    valid(
      { ...changed(loaded.scenario, name, value), ...untilMs },
      loaded,
      `${name}=${JSON.stringify(value)}`,
    ),
  );
  // All values share one fault offset range, so that the runs differ only in the swept value.
  const periods = scenarios.map((one) => periodsMs(one, loaded.algorithm).routineMs);
  const election = asked ?? usualSelection(loaded.scenario);
  const points = [];
  const stopped = [];
  const findings = [];
  const pool = poolOf(workers, values.length * seeds.runs, io);
  for (const [index, value] of values.entries()) {
    const plain = scenarios[index] as Scenario;
    const scenario = flags.has('vary') ? varied(plain, Math.max(...periods)) : plain;
    const outcome = await runLab({ scenario, election, ...seeds }, pool);
    const { unfinished, outcomes, measures } = outcome.report;
    points.push({ value, unfinished, outcomes, measures, scenario });
    findings.push(...formatOutcomes(outcome.report, `${name}=${JSON.stringify(value)}: `));
    stopped.push(...outcome.stopped);
  }
  const made = versionsNow(loaded.algorithm);
  const series = points.map(({ value, measures }) => ({ label: JSON.stringify(value), measures }));
  printOutput(args, io, {
    json: { over: name, runs: seeds.runs, election, made, points },
    summarize: () => summarizeSweep(name, series, seeds.runs),
    findings: [...findings, ...formatStopped(stopped)],
  });
  return stopped.length > 0 ? EXIT.budget : EXIT.fine;
}
